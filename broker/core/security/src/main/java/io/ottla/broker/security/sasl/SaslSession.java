package io.ottla.broker.security.sasl;

import io.ottla.broker.net.session.Principal;
import io.ottla.broker.net.session.Session;
import io.ottla.broker.security.sasl.SaslServer.Step;
import io.ottla.broker.security.sasl.ScramConnections.StoredPassword;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The state of one client's login. Owned by its {@link SaslLogin}.
 *
 * <pre>
 *   Unknown ─handshake─► Running ─right credentials─► Known ─handshake─► Running
 *                           │                            │
 *                           └─wrong─► Over               └─too old: only a handshake is allowed
 * </pre>
 *
 * <p>A client may log in again only if its session has a time limit, and only as the same user with the same mechanism.
 */
final class SaslSession {
    /** The shortest time between two repeated logins. */
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    /** A running login keeps its messages in up to three texts, each of which may take two bytes for a character. */
    private static final int COPIES_WHILE_RUNNING = 6;

    private final SaslSettings settings;
    private final Function<SaslMechanism, SaslServer> servers;
    private State state = new State.Unknown();
    private OptionalLong lastAgainNs = OptionalLong.empty();

    /** The size of the client's messages in the latest login. */
    private long messageBytes;

    private sealed interface State {
        record Unknown() implements State {}

        /** @param before the session that this login prolongs; empty for the first login of the connection */
        record Running(SaslMechanism mechanism, SaslServer server, boolean isBare, Optional<Known> before)
                implements State {}

        /** @param lifeMs the time after which the client must log in again; 0 for never */
        record Known(
                SaslMechanism mechanism, Session client, Optional<StoredPassword> password, long beganNs, long lifeMs)
                implements State {}

        record Over() implements State {}
    }

    /** @param servers begins a login with a mechanism */
    SaslSession(SaslSettings settings, Function<SaslMechanism, SaslServer> servers) {
        this.settings = settings;
        this.servers = servers;
    }

    /** True if the client has not said yet how it logs in. */
    boolean isUnknown() {
        return state instanceof State.Unknown;
    }

    boolean isRunning() {
        return state instanceof State.Running;
    }

    /** True while the client logs in by this mechanism. */
    boolean isRunningBy(SaslMechanism mechanism) {
        return state instanceof State.Running running && running.mechanism() == mechanism;
    }

    /** True if the next frame is a message of the mechanism, without the header of a request. */
    boolean isBare() {
        return state instanceof State.Running running && running.isBare();
    }

    /** The mechanism of the login. Called while it {@link #isRunning}. */
    SaslMechanism mechanism() {
        return ((State.Running) state).mechanism();
    }

    /** True if the next step may block. */
    boolean mayWait() {
        return state instanceof State.Running running
                && (running.mechanism().mayWait() || settings.hosted().contains(running.mechanism()));
    }

    /** The time after which the client must log in again; 0 for never. */
    long lifeMs() {
        return state instanceof State.Known known ? known.lifeMs() : 0;
    }

    /** True if the client has logged in, and need not do it again yet. */
    boolean isKnown(long nowNs) {
        return state instanceof State.Known known && !hasEnded(known, nowNs);
    }

    /** True if the client may begin a login now. */
    boolean mayBegin(long nowNs) {
        return switch (state) {
            case State.Unknown unknown -> true;
            case State.Known known ->
                known.lifeMs() > 0 && (lastAgainNs.isEmpty() || nowNs - lastAgainNs.getAsLong() >= PAUSE_NS);
            case State.Running running -> false;
            case State.Over over -> false;
        };
    }

    /**
     * Begins a login. Returns false if the client may not use this mechanism; the connection then allows no further
     * login.
     *
     * @param isBare whether messages come without the header of a request
     */
    boolean begin(String mechanismName, boolean isBare, long nowNs) {
        Optional<State.Known> before = Optional.empty();
        if (state instanceof State.Known known) {
            before = Optional.of(known);
            lastAgainNs = OptionalLong.of(nowNs);
        }
        messageBytes = 0;
        Optional<State.Known> same = before;
        Optional<SaslMechanism> chosen = SaslMechanism.named(mechanismName)
                .filter(settings.mechanisms()::contains)
                .filter(mechanism -> same.isEmpty() || same.get().mechanism() == mechanism);
        state = chosen.isPresent()
                ? new State.Running(chosen.get(), servers.apply(chosen.get()), isBare, before)
                : new State.Over();
        return chosen.isPresent();
    }

    /** Ends the login without success. The connection then allows no further one. */
    void end() {
        state = new State.Over();
    }

    /** Takes a message of the mechanism. Called while the login {@link #isRunning}. */
    Step step(byte[] message, long nowNs) {
        State.Running running = (State.Running) state;
        messageBytes += message.length;
        Step step = running.server().step(message);
        if (step instanceof Step.LoggedIn done && isOther(running.before(), done.user())) {
            step = new Step.Refused("Authentication failed: a connection cannot change its user");
        }
        switch (step) {
            case Step.Challenge next -> {}
            case Step.LoggedIn done ->
                state = new State.Known(
                        running.mechanism(),
                        clientOf(running, done),
                        running.server().storedPassword(),
                        nowNs,
                        shorter(running.mechanism(), done.lifeMs()));
            case Step.Refused refused -> state = new State.Over();
        }
        return step;
    }

    /** The heap that the client's messages still take. Only the login of a plug-in or of Kerberos keeps them after its end. */
    long heapBytes() {
        if (state instanceof State.Known known) {
            return known.client().login().orElseThrow() instanceof FinishedLogin ? 0 : 2 * messageBytes;
        }
        return isRunning() ? COPIES_WHILE_RUNNING * messageBytes : 0;
    }

    /** The session that the last login has begun. Called after {@link Step.LoggedIn}. */
    Session client() {
        return ((State.Known) state).client();
    }

    /** The password in the cluster's metadata that the last login has used. Called after {@link Step.LoggedIn}. */
    Optional<StoredPassword> storedPassword() {
        return ((State.Known) state).password();
    }

    private static Session clientOf(State.Running running, Step.LoggedIn done) {
        return new Session(
                new Principal("User", done.user(), done.byToken(), Optional.empty(), done.groups()),
                Optional.of(running.server().finished(running.mechanism(), done)));
    }

    private static boolean isOther(Optional<State.Known> before, String user) {
        return before.isPresent() && !before.get().client().principal().name().equals(user);
    }

    private long shorter(SaslMechanism mechanism, long lifeMs) {
        long maxMs = settings.maxSessionMs().getOrDefault(mechanism, 0L);
        return lifeMs == 0 || maxMs == 0 ? Math.max(lifeMs, maxMs) : Math.min(lifeMs, maxMs);
    }

    private static boolean hasEnded(State.Known known, long nowNs) {
        return known.lifeMs() > 0 && nowNs - known.beganNs() >= TimeUnit.MILLISECONDS.toNanos(known.lifeMs());
    }
}
