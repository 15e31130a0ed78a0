package io.ottla.broker.data.follow.lane;

import io.ottla.broker.peer.FetchShares;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerLoop;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries the fetches of several shards to one leader, in one request at a time. Any thread may call it; its loop owns
 * all state.
 *
 * <p>After an answer, the next request waits for the shards that got a part, since it confirms their records. It leaves
 * without a shard that takes longer than {@link #PATIENCE_MS}.
 */
final class Lane {
    static final int PATIENCE_MS = 20;

    private static final Logger LOG = LoggerFactory.getLogger(Lane.class);

    private final int leader;
    private final PeerLoop loop;
    private final LeaderCalls calls;
    private final FetchShares.Account memory;
    private final LaneCount.Meter meter;
    private final IdleWait idle;
    private final BooleanSupplier expectsHandOver;
    private final MergedSession session = new MergedSession();
    /** The receivers of the open fetches, by shard. */
    private final Map<Integer, Consumer<Outcome<FetchResponse>>> receivers = new LinkedHashMap<>();

    private final HeldResponses held = new HeldResponses();

    private enum State {
        READY,
        OPEN,
        HURRIED
    }

    private State state = State.READY;
    private long answeredMs;
    /** The last time at which a request or an answer had news. */
    private long newsMs;

    private boolean hasTimer;

    /** @param expectsHandOver true while replicas catch up with this leader on other lanes */
    Lane(
            int leader,
            Lanes.Connections connections,
            FetchShares budget,
            LaneCount count,
            IdleWait idle,
            BooleanSupplier expectsHandOver) {
        this.expectsHandOver = expectsHandOver;
        this.idle = idle;
        this.leader = leader;
        this.loop = connections.loop();
        this.calls = connections.calls();
        this.memory = budget.newAccount();
        this.meter = count.newMeter();
    }

    LeaderCalls calls() {
        return calls;
    }

    void fetch(int shard, FetchRequest request, Consumer<Outcome<FetchResponse>> then) {
        if (!onLoop(() -> add(shard, request, then))) {
            then.accept(new Outcome.Closed<>());
        }
    }

    void endWait(int shard) {
        onLoop(() -> {
            if (session.endWait(shard)) {
                hurry();
            }
        });
    }

    /** Ends the session of a shard that has no open fetch, so that no request waits for it. */
    void leave(int shard) {
        onLoop(() -> {
            held.release(shard);
            session.remove(shard);
            goOn();
        });
    }

    /** Returns false if the loop has ended. */
    private boolean onLoop(Runnable task) {
        try {
            loop.execute(task);
            return true;
        } catch (RejectedExecutionException ended) {
            return false;
        }
    }

    private void add(int shard, FetchRequest request, Consumer<Outcome<FetchResponse>> then) {
        held.release(shard);
        if (session.isAbsent(shard)) {
            meter.cameLate();
        }
        if (session.add(shard, request, loop.steadyMs())) {
            receivers.put(shard, then);
            hurry();
            goOn();
        } else {
            then.accept(refusal(ErrorCode.FETCH_SESSION_ID_NOT_FOUND.code()));
        }
    }

    private void hurry() {
        if (state == State.OPEN) {
            state = State.HURRIED;
            calls.endWait(leader);
        }
    }

    private void goOn() {
        if (state != State.READY || !session.hasFetches()) {
            return;
        }
        long nowMs = loop.steadyMs();
        long waitMs = session.awaitsShard() ? answeredMs + PATIENCE_MS - nowMs : 0;
        if (waitMs <= 0) {
            try {
                send(nowMs);
            } catch (RuntimeException unforeseen) {
                // Nothing else would end the fetches of the shards.
                LOG.error("Could not send a fetch to broker {}, and tries again", leader, unforeseen);
                ended(new Outcome.Disconnected<>("this broker has failed to send the request"));
            }
        } else if (!hasTimer) {
            hasTimer = true;
            // The shards have usually run on this thread, and their fetches are queued. A timer would cost a wake-up.
            onLoop(() -> awaitShards(waitMs));
        }
    }

    private void send(long nowMs) {
        state = State.OPEN;
        FetchRequest request = session.next(nowMs);
        if (!request.topics().isEmpty() || request.maxWaitMs() == 0) {
            newsMs = nowMs;
        }
        request.maxWaitMs(idle.waitMs(leader, request, nowMs - newsMs));
        if ((session.lacksShard() || expectsHandOver.getAsBoolean())
                && !idle.canBeHurried().test(leader)) {
            // A late shard, or a replica that has caught up, can confirm its records only after this wait.
            request.maxWaitMs(Math.min(request.maxWaitMs(), PATIENCE_MS));
        }
        memory.fetch(request, then -> calls.fetch(leader, request, then), outcome -> onLoop(() -> ended(outcome)));
    }

    private void awaitShards(long waitMs) {
        hasTimer = state == State.READY;
        if (hasTimer) {
            loop.after(waitMs, () -> {
                hasTimer = false;
                goOn();
            });
        }
    }

    private void ended(Outcome<FetchResponse> outcome) {
        state = State.READY;
        answeredMs = loop.steadyMs();
        if (outcome instanceof Outcome.Answered<FetchResponse> answer
                && answer.response().errorCode() == ErrorCode.NONE.code()) {
            List<MergedSession.Part> parts = session.answered(answer.response(), answeredMs);
            newsMs = answer.response().responses().isEmpty() ? newsMs : answeredMs;
            meter.answered(parts, answeredMs);
            held.hold(answer, parts);
            for (MergedSession.Part part : parts) {
                receivers.remove(part.shard()).accept(new Outcome.Answered<>(part.response(), answer.version()));
            }
            // Shards may have run on this thread. They have held each other up, but the wait for them begins only now.
            long nowMs = loop.steadyMs();
            if (nowMs - answeredMs >= PATIENCE_MS) {
                meter.cameLate();
            }
            answeredMs = nowMs;
            // The fetches that these shards have just queued come first.
            onLoop(this::goOn);
        } else {
            session.failed();
            Outcome<FetchResponse> failure = withoutMemory(outcome);
            receivers.values().forEach(receiver -> receiver.accept(failure));
            receivers.clear();
        }
    }

    private static Outcome<FetchResponse> withoutMemory(Outcome<FetchResponse> failure) {
        if (failure instanceof Outcome.Answered<FetchResponse> answer) {
            answer.free();
            return refusal(answer.response().errorCode());
        }
        return failure;
    }

    private static Outcome<FetchResponse> refusal(short errorCode) {
        return new Outcome.Answered<>(new FetchResponse().errorCode(errorCode), FetchRequest.HIGHEST_VERSION);
    }
}
