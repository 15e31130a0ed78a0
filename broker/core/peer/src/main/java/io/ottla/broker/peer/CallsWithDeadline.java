package io.ottla.broker.peer;

import io.ottla.wire.api.ApiKey;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends each call whose connection has failed to end it in time. Fetchers, heartbeats and Raft send their next request
 * only after the outcome of the last one, so a single lost outcome would stop them for good. This deadline shares no
 * state with the connections. Any thread may use this class.
 *
 * <p>Time is counted in checks. So a call needs no timer, and a pause of the process counts as one check.
 */
final class CallsWithDeadline implements PeerCalls {
    private static final Logger LOG = LoggerFactory.getLogger(CallsWithDeadline.class);

    private static final int CHECK_MS = 1_000;

    /** The first check may come at once, and the connection's own timer gets the time of one more. */
    private static final int SPARE_CHECKS = 2;

    private final PeerCalls peers;
    private final PeerLoop loop;

    /** The thread that removes a call tells its outcome. */
    private final Queue<OpenCall<?>> open = new ConcurrentLinkedQueue<>();

    private final AtomicBoolean isCheckDue = new AtomicBoolean();

    CallsWithDeadline(PeerCalls peers, PeerLoop loop) {
        this.peers = peers;
        this.loop = loop;
    }

    @Override
    public <R> void call(PeerAddress node, PeerCall<R> call, Consumer<Outcome<R>> then) {
        OpenCall<R> begun = new OpenCall<>(node, call, then);
        open.add(begun);
        try {
            peers.call(node, call, begun::end);
        } catch (RuntimeException unsent) {
            open.remove(begun);
            throw unsent;
        }
        checkLater();
    }

    private void checkLater() {
        if (!isCheckDue.get() && isCheckDue.compareAndSet(false, true)) {
            try {
                loop.after(CHECK_MS, this::check);
            } catch (RejectedExecutionException ended) {
                // The node stops.
            }
        }
    }

    private void check() {
        isCheckDue.set(false);
        if (!open.isEmpty()) {
            checkLater();
            open.forEach(OpenCall::check);
        }
    }

    @Override
    public void lookAgain(PeerAddress node) {
        peers.lookAgain(node);
    }

    @Override
    public void close() {
        peers.close();
    }

    private final class OpenCall<R> {
        private final PeerAddress node;
        private final ApiKey api;
        private final Consumer<Outcome<R>> then;

        /** Used on the loop only. */
        private int checksLeft;

        OpenCall(PeerAddress node, PeerCall<R> call, Consumer<Outcome<R>> then) {
            this.node = node;
            this.api = call.api();
            this.then = then;
            this.checksLeft = Math.ceilDiv(call.timeoutMs(), CHECK_MS) + SPARE_CHECKS;
        }

        void check() {
            if (--checksLeft <= 0 && open.remove(this)) {
                LOG.warn("Gave up a {} request to {}: its connection has not ended it in time", api.apiName(), node);
                then.accept(new Outcome.TimedOut<>());
            }
        }

        void end(Outcome<R> outcome) {
            if (open.remove(this)) {
                then.accept(outcome);
            }
        }
    }
}
