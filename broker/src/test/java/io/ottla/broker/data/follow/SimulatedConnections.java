package io.ottla.broker.data.follow;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.wire.message.FetchResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The connections of one broker in a {@link SimulatedCluster} to all other brokers. Requests and answers go through
 * {@link SimulatedNetwork}.
 */
final class SimulatedConnections implements PeerCalls {
    private static final String HOST = "host";

    private final SimulatedMember from;
    private final SimulatedCluster cluster;
    /** The last fetch response from each node, until {@link #freeAnswers} is called for the node. */
    private final Map<PeerAddress, FetchResponse> records = new HashMap<>();

    SimulatedConnections(SimulatedMember from, SimulatedCluster cluster) {
        this.from = from;
        this.cluster = cluster;
    }

    /** The host name that a broker registers. */
    static String hostOf(int brokerId) {
        return HOST + brokerId;
    }

    @Override
    public <R> void call(PeerAddress node, PeerCall<R> call, Consumer<Outcome<R>> then) {
        int to = Integer.parseInt(node.host().substring(HOST.length()));
        int version = call.versions().highest();
        Pending<R> pending = new Pending<>(from, outcome -> {
            if (outcome instanceof Outcome.Answered<R> answer && answer.response() instanceof FetchResponse fetched) {
                records.put(node, fetched);
            }
            then.accept(outcome);
        });
        SimulatedNetwork network = cluster.network();
        network.later(call.timeoutMs(), () -> pending.end(new Outcome.TimedOut<>()));
        network.send(
                from.id,
                to,
                () -> cluster.running(to)
                        .ifPresent(there -> there.handle(
                                call.api(),
                                version,
                                call.body().apply(version),
                                response -> network.send(to, from.id, () -> pending.answered(response, version)))));
    }

    /**
     * Overwrites the records of the node's last fetch response. A real connection may reuse their memory. A test fails
     * if a log still needs these records.
     */
    @Override
    public void freeAnswers(PeerAddress node) {
        SentRecords.overwrite(records.remove(node));
    }

    @Override
    public void lookAgain(PeerAddress node) {
        // No address changes here.
    }

    @Override
    public void close() {
        // The network drops what is sent to a broker that has ended.
    }

    /** A request that ends once: with its answer or with a timeout, whichever comes first. */
    private static final class Pending<R> {
        private final SimulatedMember from;
        private final Consumer<Outcome<R>> then;
        private boolean ended;

        private Pending(SimulatedMember from, Consumer<Outcome<R>> then) {
            this.from = from;
            this.then = then;
        }

        @SuppressWarnings("unchecked")
        private void answered(Object response, int version) {
            end(new Outcome.Answered<>((R) response, version));
        }

        private void end(Outcome<R> outcome) {
            if (!ended && !from.hasEnded()) {
                ended = true;
                then.accept(outcome);
            }
        }
    }
}
