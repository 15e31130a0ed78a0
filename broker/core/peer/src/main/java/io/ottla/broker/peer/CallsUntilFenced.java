package io.ottla.broker.peer;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * Calls to other brokers that end when the broker is fenced. A silent broker keeps its connections open. Its callers
 * would wait for their timeout, long after another broker has taken over. Any thread may use this class.
 */
public final class CallsUntilFenced implements PeerCalls {
    private final PeerCalls peers;
    private final IntPredicate isFenced;

    /** The thread that removes a call tells its outcome. */
    private final Queue<OpenCall<?>> open = new ConcurrentLinkedQueue<>();

    /** @param isFenced takes the id of a broker */
    public CallsUntilFenced(PeerCalls peers, IntPredicate isFenced) {
        this.peers = peers;
        this.isFenced = isFenced;
    }

    @Override
    public <R> void call(PeerAddress node, PeerCall<R> call, Consumer<Outcome<R>> then) {
        OpenCall<R> begun = new OpenCall<>(node.nodeId(), then);
        open.add(begun);
        try {
            peers.call(node, call, begun::end);
        } catch (RuntimeException unsent) {
            open.remove(begun);
            throw unsent;
        }
        // The caller may have chosen the broker just before the fence.
        begun.endIfFenced();
    }

    /** Ends the calls to brokers that are fenced now. */
    public void brokersChanged() {
        open.forEach(OpenCall::endIfFenced);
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
        private final int brokerId;
        private final Consumer<Outcome<R>> then;

        OpenCall(int brokerId, Consumer<Outcome<R>> then) {
            this.brokerId = brokerId;
            this.then = then;
        }

        void endIfFenced() {
            if (isFenced.test(brokerId)) {
                end(new Outcome.TimedOut<>());
            }
        }

        void end(Outcome<R> outcome) {
            if (open.remove(this)) {
                then.accept(outcome);
            }
        }
    }
}
