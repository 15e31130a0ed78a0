package io.ottla.broker.control.reach;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Notes which brokers have answered a call, on any of several connections. Any thread may use it. */
public final class Answers {
    private final Set<Integer> answered = ConcurrentHashMap.newKeySet();

    /** Returns the same connections, with their answers noted here. */
    public PeerCalls noting(PeerCalls peers) {
        return new Noting(peers);
    }

    /** Tells if the broker has answered since the last call of this method. */
    boolean take(int brokerId) {
        return answered.remove(brokerId);
    }

    private final class Noting implements PeerCalls {
        private final PeerCalls peers;

        Noting(PeerCalls peers) {
            this.peers = peers;
        }

        @Override
        public <R> void call(PeerAddress node, PeerCall<R> call, Consumer<Outcome<R>> then) {
            peers.call(node, call, outcome -> {
                if (outcome instanceof Outcome.Answered<R>) {
                    answered.add(node.nodeId());
                }
                then.accept(outcome);
            });
        }

        @Override
        public void freeAnswers(PeerAddress node) {
            peers.freeAnswers(node);
        }

        @Override
        public void lookAgain(PeerAddress node) {
            peers.lookAgain(node);
        }

        @Override
        public void close() {
            peers.close();
        }
    }
}
