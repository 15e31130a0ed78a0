package io.ottla.broker.peer;

import io.ottla.broker.peer.ResponseFrames.BadSizeException;
import io.ottla.broker.security.sasl.ClientLogin;
import io.ottla.broker.security.sasl.SaslClient.LoginException;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.ResponseHeader;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.UnsupportedVersion;
import io.ottla.wire.io.WireReader;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * The state of the connection to one other node, and the calls to that node. This class uses no socket. Its methods
 * return the {@link PeerWork} to do, such as frames to send. Owned by a {@link PeerLink}.
 *
 * <pre>
 *   Idle ─call─► Connecting ─connected─► Greeted ─versions─► LoggingIn ─logged in─► Open
 *
 *   Connecting, Greeted, LoggingIn ─failed─► Paused ─call after the pause─► Connecting
 *   Greeted ─failed at another cluster─► Connecting, for a greeting in the oldest version
 *   Open ─lost with calls─► Paused
 *   Open ─lost without calls─► Idle
 *   Open ─login ends soon, key is worn, host has moved, or a version was missing─► Connecting, or Idle without calls
 *   any ─close─► Closed
 * </pre>
 *
 * <p>If the settings have no login, Greeted leads directly to Open.
 *
 * <p>Calls wait while a connection is being made. During a pause, they are refused at once, with the reason for the
 * pause.
 */
final class PeerConnection {
    /** The list of versions takes a few kilobytes. A node whose answer exceeds this limit speaks another protocol. */
    private static final int GREETING_BYTES_MAX = 1 << 20;

    /**
     * If a node owes answers and sends nothing for this long, the connection is probably lost. It is then closed as
     * soon as a sent call times out, even if earlier calls still have time.
     */
    private static final int SILENCE_MS = 2_000;

    /** After a call was refused for its version, a new connection asks again. The network may have changed the list. */
    static final int DOUBTED_VERSIONS_MS = 5_000;

    /**
     * Describes two timeouts: that of the connection, and that of a call that waits for the connection. They share one
     * text, because callers log a problem again when its text changes.
     */
    static final String NO_CONNECTION = "no connection in time";

    private static final String NO_GREETING = "it accepted the connection, but did not respond in time";
    private static final String NO_LOGIN = "it did not respond to the login of this node in time";
    private static final String NO_ANSWER = "no response in time";

    private final PeerAddress node;
    private final PeerSettings settings;
    private final RandomGenerator random;
    private final ReconnectPause pause;
    private final CallQueue calls;
    private final ResponseFrames responses;
    private State state = new State.Idle();
    private int lastCorrelation;

    /** The time since which the node has sent nothing, although it owes answers. */
    private long silentSinceMs;

    private PeerWork work = new PeerWork();

    private sealed interface State {
        record Idle() implements State {}

        record Connecting(int greetingVersion, long untilMs) implements State {}

        record Greeted(Greeting greeting, long untilMs) implements State {}

        record LoggingIn(Greeting.Versions versions, PeerLogin login, long untilMs) implements State {}

        /** @param renewMs when to replace the connection, for example before its login ends */
        record Open(Greeting.Versions versions, long renewMs) implements State {}

        record Paused(Refusal.Cause cause, String detail, long untilMs) implements State {}

        record Closed() implements State {}
    }

    PeerConnection(PeerAddress node, PeerSettings settings, RandomGenerator random) {
        this.node = node;
        this.settings = settings;
        this.random = random;
        this.pause = new ReconnectPause(settings.times(), random);
        this.calls = new CallQueue(settings.limits());
        this.responses = new ResponseFrames(settings.buffers());
    }

    /** @param bytes the size of the request */
    <R> PeerWork call(PeerCall<R> call, int bytes, Consumer<Outcome<R>> then, long nowMs) {
        lastCorrelation++;
        PendingCall<R> pending = new PendingCall<>(lastCorrelation, call, bytes, nowMs + call.timeoutMs(), then);
        switch (state) {
            case State.Closed closed -> work.finished.add(pending.closed());
            case State.Paused paused -> {
                if (nowMs < paused.untilMs()) {
                    refuse(pending, paused.cause(), paused.detail(), paused.untilMs() - nowMs);
                } else {
                    connectFor(pending, nowMs);
                }
            }
            case State.Idle idle -> connectFor(pending, nowMs);
            case State.Connecting connecting -> add(pending);
            case State.Greeted greeted -> add(pending);
            case State.LoggingIn loggingIn -> add(pending);
            case State.Open open -> {
                silentSinceMs = calls.hasSent() ? silentSinceMs : nowMs;
                add(pending);
                sendOrRenew(open, nowMs);
            }
        }
        return workUntilNext();
    }

    PeerWork connected(long nowMs) {
        if (state instanceof State.Connecting connecting) {
            lastCorrelation++;
            greet(
                    new Greeting(lastCorrelation, connecting.greetingVersion()),
                    nowMs + settings.times().greetingMs());
        }
        return workUntilNext();
    }

    PeerWork connectFailed(Refusal.Cause cause, String detail, long nowMs) {
        if (state instanceof State.Connecting) {
            giveUp(cause, detail, nowMs);
        }
        return workUntilNext();
    }

    /** Processes bytes from the node. They are used up, and not referred to afterwards. */
    PeerWork received(ByteBuffer bytes, long nowMs) {
        silentSinceMs = nowMs;
        try {
            while (bytes.hasRemaining() && isConnected()) {
                int bytesMax = state instanceof State.Open ? settings.limits().responseBytes() : GREETING_BYTES_MAX;
                ByteBuffer frame = responses.next(bytes, bytesMax);
                if (frame != null) {
                    if (settings.probe().isPresent()) {
                        settings.probe().get().answered();
                    }
                    received(state, frame, nowMs);
                }
            }
        } catch (BadSizeException e) {
            broken(state instanceof State.Greeted ? Stranger.describe(e.size()) : e.getMessage(), nowMs);
        } catch (MalformedMessage e) {
            broken("it sent an invalid response: " + e.getMessage(), nowMs);
        }
        return workUntilNext();
    }

    private boolean isConnected() {
        return state instanceof State.Open || state instanceof State.Greeted || state instanceof State.LoggingIn;
    }

    /** See {@link ResponseFrames#awaitedBytes}. */
    ByteBuffer awaitedBytes() {
        return responses.awaitedBytes();
    }

    /** Replaces the connection as soon as the calls that were sent are answered. */
    PeerWork renew(long nowMs) {
        if (state instanceof State.Open open) {
            State.Open ending = new State.Open(open.versions(), nowMs);
            state = ending;
            sendOrRenew(ending, nowMs);
        }
        return workUntilNext();
    }

    /** Processes the end of the connection. */
    PeerWork lost(String why, long nowMs) {
        switch (state) {
            case State.Greeted greeted ->
                giveUp(
                        Refusal.Cause.NO_GREETING,
                        "it accepted the connection, but not the first request: " + why,
                        nowMs);
            case State.LoggingIn loggingIn ->
                giveUp(Refusal.Cause.NO_LOGIN, "it did not complete the login of this node: " + why, nowMs);
            case State.Open open -> disconnect(why, nowMs);
            case State.Idle other -> {}
            case State.Connecting other -> {}
            case State.Paused other -> {}
            case State.Closed other -> {}
        }
        return workUntilNext();
    }

    /** Ends calls, logins and attempts to connect that have taken too long. */
    PeerWork tick(long nowMs) {
        if (state instanceof State.Connecting connecting && nowMs >= connecting.untilMs()) {
            giveUp(Refusal.Cause.UNREACHABLE, NO_CONNECTION, nowMs);
        } else if (state instanceof State.Greeted greeted && nowMs >= greeted.untilMs()) {
            giveUp(Refusal.Cause.NO_GREETING, NO_GREETING, nowMs);
        } else if (state instanceof State.LoggingIn loggingIn && nowMs >= loggingIn.untilMs()) {
            giveUp(Refusal.Cause.NO_LOGIN, NO_LOGIN, nowMs);
        }
        boolean isStuck = calls.isStuck(nowMs);
        for (PendingCall<?> call = calls.nextOverdue(nowMs); call != null; call = calls.nextOverdue(nowMs)) {
            isStuck |= endOverdue(call) && nowMs - silentSinceMs >= SILENCE_MS;
        }
        if (isStuck) {
            disconnect(NO_ANSWER, nowMs);
        }
        return workUntilNext();
    }

    PeerWork close(long nowMs) {
        endSent(PendingCall::closed);
        for (PendingCall<?> call = calls.nextUnsent(); call != null; call = calls.nextUnsent()) {
            calls.close(call);
            work.finished.add(call.closed());
        }
        work.isOver = true;
        state = new State.Closed();
        return workUntilNext();
    }

    // Calls.

    private void refuse(PendingCall<?> call, Refusal.Cause cause, String detail, long retryMs) {
        work.finished.add(call.refused(new Refusal(cause, detail, retryMs)));
    }

    private void refuseAll(Refusal.Cause cause, String detail, long retryMs) {
        for (PendingCall<?> call = calls.nextUnsent(); call != null; call = calls.nextUnsent()) {
            calls.close(call);
            refuse(call, cause, detail, retryMs);
        }
    }

    /** Returns whether the call was sent. */
    private boolean endOverdue(PendingCall<?> call) {
        if (!calls.takeBack(call)) {
            work.finished.add(call.timedOut());
            return true;
        }
        if (state instanceof State.Greeted) {
            refuse(call, Refusal.Cause.NO_GREETING, NO_GREETING, 0);
        } else if (state instanceof State.LoggingIn) {
            refuse(call, Refusal.Cause.NO_LOGIN, NO_LOGIN, 0);
        } else {
            refuse(call, Refusal.Cause.UNREACHABLE, NO_CONNECTION, 0);
        }
        return false;
    }

    private void add(PendingCall<?> call) {
        if (calls.hasRoomFor(call)) {
            calls.add(call);
        } else {
            refuse(call, Refusal.Cause.TOO_MUCH_WAITS, "too many requests wait for it", 0);
        }
    }

    private void connectFor(PendingCall<?> call, long nowMs) {
        add(call);
        state = connect(Greeting.NEWEST, nowMs);
    }

    private State connect(int greetingVersion, long nowMs) {
        work.connects = true;
        return new State.Connecting(greetingVersion, nowMs + settings.times().connectMs());
    }

    private void sendAll(State.Open open, long nowMs) {
        for (PendingCall<?> call = calls.nextUnsent(); call != null; call = calls.nextUnsent()) {
            VersionRange known = open.versions().of(call.call().api());
            VersionRange common = call.commonVersions(known);
            if (common.isEmpty()) {
                calls.close(call);
                String detail = "it knows versions " + known + " of "
                        + call.call().api().apiName() + ", and this node sends "
                        + call.call().versions();
                refuse(call, Refusal.Cause.UNSUPPORTED_VERSION, detail, 0);
                state = new State.Open(open.versions(), Math.min(open.renewMs(), nowMs + DOUBTED_VERSIONS_MS));
            } else {
                send(call, common.highest());
            }
        }
    }

    private void send(PendingCall<?> call, int version) {
        try {
            work.frames.add(call.frame(settings.clientId(), version));
            calls.sent(call);
        } catch (UnsupportedVersion | IllegalStateException e) {
            // An older version of the request may lack a field that is set, or need a field that is null.
            calls.close(call);
            refuse(call, Refusal.Cause.UNSUPPORTED_VERSION, e.getMessage(), 0);
        }
    }

    // Responses.

    private void received(State now, ByteBuffer frame, long nowMs) {
        if (now instanceof State.Greeted greeted) {
            versionsReceived(greeted, frame, nowMs);
        } else if (now instanceof State.Open open) {
            answerReceived(open, frame);
            if (nowMs >= open.renewMs()) {
                sendOrRenew(open, nowMs);
            }
        } else if (now instanceof State.LoggingIn loggingIn) {
            loginAnswered(loggingIn, frame, nowMs);
        }
    }

    private void versionsReceived(State.Greeted greeted, ByteBuffer frame, long nowMs) {
        Greeting.Versions versions = greeted.greeting().read(frame);
        Greeting next = greeted.greeting().inKnownVersion(versions, lastCorrelation + 1);
        if (versions.error() == ErrorCode.NONE) {
            if (settings.login().isPresent()) {
                logIn(settings.login().get(), versions, nowMs);
            } else {
                open(versions, Long.MAX_VALUE, nowMs);
            }
        } else if (versions.error() == ErrorCode.UNSUPPORTED_VERSION
                && next.version() < greeted.greeting().version()) {
            lastCorrelation = next.correlation();
            greet(next, greeted.untilMs());
        } else if (versions.error() == ErrorCode.REBOOTSTRAP_REQUIRED) {
            String detail = "it is not node " + node.nodeId() + " of cluster " + node.clusterId()
                    + ". If this lasts, check the address, and node.id and cluster.id in its meta.properties";
            giveUp(Refusal.Cause.WRONG_NODE, detail, nowMs);
        } else {
            giveUp(
                    Refusal.Cause.UNSUPPORTED_VERSION,
                    "it responded with " + versions.error() + " to ApiVersions",
                    nowMs);
        }
    }

    private void open(Greeting.Versions versions, long renewMs, long nowMs) {
        State.Open open = new State.Open(versions, renewMs);
        state = open;
        sendAll(open, nowMs);
    }

    private void logIn(ClientLogin own, Greeting.Versions versions, long nowMs) {
        try {
            PeerLogin login = new PeerLogin(own.mechanism(), own.client(random), settings.clientId(), versions);
            lastCorrelation++;
            work.frames.add(login.begin(lastCorrelation));
            state = new State.LoggingIn(
                    versions, login, nowMs + settings.times().greetingMs());
        } catch (LoginException e) {
            giveUp(Refusal.Cause.NO_LOGIN, e.getMessage(), nowMs);
        }
    }

    private void loginAnswered(State.LoggingIn loggingIn, ByteBuffer frame, long nowMs) {
        try {
            lastCorrelation++;
            ByteBuffer next = loggingIn.login().answered(frame, lastCorrelation);
            if (next != null) {
                work.frames.add(next);
            } else {
                long sessionMs = loggingIn.login().sessionMs();
                open(loggingIn.versions(), sessionMs <= 0 ? Long.MAX_VALUE : nowMs + sessionMs / 2, nowMs);
            }
        } catch (LoginException e) {
            giveUp(Refusal.Cause.NO_LOGIN, e.getMessage(), nowMs);
        }
    }

    /**
     * Sends all calls. If the connection is to be replaced, the calls wait for the next one instead. The old connection
     * ends when all earlier calls are answered.
     */
    private void sendOrRenew(State.Open open, long nowMs) {
        if (nowMs < open.renewMs()) {
            sendAll(open, nowMs);
        } else if (!calls.hasSent()) {
            over(calls.hasUnsent() ? connect(Greeting.NEWEST, nowMs) : new State.Idle());
        }
    }

    private void greet(Greeting greeting, long untilMs) {
        work.frames.add(greeting.frame(settings.clientId(), node));
        state = new State.Greeted(greeting, untilMs);
    }

    private void answerReceived(State.Open open, ByteBuffer frame) {
        PendingCall<?> call = calls.firstSent();
        if (call == null) {
            throw new MalformedMessage("nothing was asked");
        }
        int version = call.commonVersions(open.versions().of(call.call().api())).highest();
        WireReader in = ResponseReaders.of(frame);
        ResponseHeader header =
                ResponseHeader.read(in, HeaderVersions.response(call.call().api(), version));
        if (header.correlationId() != call.correlation()) {
            throw new MalformedMessage(
                    "not the response to " + call.call().api().apiName());
        }
        PendingCall.Finished<?> answered = call.answered(in, version, responses.freeing(frame));
        calls.nextSent();
        pause.reset();
        if (calls.close(call)) {
            work.finished.add(answered);
        }
    }

    // The end of a connection.

    private void broken(String why, long nowMs) {
        if (state instanceof State.Open) {
            disconnect(why, nowMs);
        } else {
            giveUp(Refusal.Cause.NOT_A_BROKER, why, nowMs);
        }
    }

    /** Ends the connection or the attempt to make one, and refuses the calls that wait for it. */
    private void giveUp(Refusal.Cause cause, String detail, long nowMs) {
        work.avoidsAddress = state instanceof State.Greeted;
        if (mayTakeOlderGreeting() && cause != Refusal.Cause.WRONG_NODE) {
            over(connect(Greeting.OLDEST, nowMs));
            return;
        }
        long pauseMs = pause.nextMs();
        refuseAll(cause, detail, pauseMs);
        over(new State.Paused(cause, detail, nowMs + pauseMs));
    }

    /**
     * Some services, such as Azure's Event Hubs, end the connection at a version that they lack. A node of the own
     * cluster never does, and must get the greeting that names it.
     */
    private boolean mayTakeOlderGreeting() {
        return settings.isOtherCluster()
                && state instanceof State.Greeted greeted
                && greeted.greeting().version() > Greeting.OLDEST;
    }

    /**
     * Ends an open connection. If answers are missing, a pause begins. Otherwise the node has probably closed an idle
     * connection, and can be called again at once.
     */
    private void disconnect(String why, long nowMs) {
        if (!calls.hasSent()) {
            over(new State.Idle());
            return;
        }
        endSent(call -> call.disconnected(why));
        giveUp(Refusal.Cause.UNREACHABLE, why, nowMs);
    }

    private void endSent(Function<PendingCall<?>, PendingCall.Finished<?>> end) {
        for (PendingCall<?> call = calls.nextSent(); call != null; call = calls.nextSent()) {
            if (calls.close(call)) {
                work.finished.add(end.apply(call));
            }
        }
    }

    private void over(State next) {
        work.isOver = true;
        responses.end();
        state = next;
    }

    private PeerWork workUntilNext() {
        PeerWork done = work;
        long ownMs = Long.MAX_VALUE;
        if (state instanceof State.Connecting connecting) {
            ownMs = connecting.untilMs();
        } else if (state instanceof State.Greeted greeted) {
            ownMs = greeted.untilMs();
        } else if (state instanceof State.LoggingIn loggingIn) {
            ownMs = loggingIn.untilMs();
        }
        done.deadlineMs = Math.min(ownMs, calls.deadlineMs());
        work = new PeerWork();
        return done;
    }
}
