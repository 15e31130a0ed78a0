package io.ottla.broker.node.simulation;

import io.ottla.controller.image.PartitionRegistration;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A client in a {@link SimulatedCluster}. It sends one request at a time to the leader of a partition. It learns the
 * leader from the brokers that it can reach.
 */
abstract class SimulatedClient {

    private static final int PAUSE_MS = 20;

    /** The errors after which a client looks for the leader and tries again. */
    private static final Set<ErrorCode> PASSING = Set.of(
            ErrorCode.NOT_LEADER_OR_FOLLOWER,
            ErrorCode.UNKNOWN_TOPIC_ID,
            ErrorCode.INCONSISTENT_TOPIC_ID,
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
            ErrorCode.NOT_ENOUGH_REPLICAS,
            ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
            ErrorCode.REQUEST_TIMED_OUT,
            ErrorCode.FENCED_LEADER_EPOCH,
            ErrorCode.UNKNOWN_LEADER_EPOCH,
            ErrorCode.KAFKA_STORAGE_ERROR,
            ErrorCode.NOT_COORDINATOR,
            ErrorCode.COORDINATOR_NOT_AVAILABLE,
            ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
            ErrorCode.CONCURRENT_TRANSACTIONS,
            ErrorCode.NETWORK_EXCEPTION);

    final SimulatedCluster cluster;
    final int address;

    private final Map<PartitionId, Leader> leaders = new HashMap<>();
    /** The number of the request whose answer the client awaits; 0 when it awaits none. */
    private long awaited;

    private long sent;
    private long sentMs;
    private long successSentMs;
    private long goesOnAtMs;

    private record Leader(int brokerId, int epoch) {}

    SimulatedClient(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.address = cluster.clients().newAddress();
    }

    /** The partition whose leader gets the next request. */
    abstract PartitionId target();

    /** Sends a request to the leader. */
    abstract void send(SimulatedProcess to, long request);

    /** Notes that the last request has completed a piece of the client's work. */
    final void succeeded() {
        successSentMs = sentMs;
    }

    final boolean hasSucceededSince(long timeMs) {
        return successSentMs >= timeMs;
    }

    /** The client sends nothing more, and takes no answer. */
    final void end() {
        awaited = -1;
    }

    /** The newest leader epoch that the client has heard of. */
    final int leaderEpoch() {
        return leaders.get(target()).epoch();
    }

    /** Sends the next request, unless one is on its way. */
    final void step() {
        if (awaited != 0 || cluster.network().nowMs() < goesOnAtMs) {
            return;
        }
        askForLeader();
        Leader leader = leaders.get(target());
        if (leader == null || leader.brokerId() < 0) {
            rest();
            return;
        }
        long request = ++sent;
        awaited = request;
        sentMs = cluster.network().nowMs();
        int to = leader.brokerId();
        cluster.network().send(address, to, () -> arrive(to, request), () -> {});
        cluster.network().later(cluster.plan().pace().requestTimeoutMs, () -> takes(request));
    }

    private void arrive(int broker, long request) {
        if (cluster.host(broker).brokerPort.isClosed()) {
            takes(request);
            rest();
        } else if (!isStuckAt(broker)) {
            cluster.running(broker).ifPresent(there -> send(there, request));
        }
    }

    /** True if the network drops the client's requests to this broker for their size. */
    private boolean isStuckAt(int broker) {
        return cluster.network().isTooLarge(address, broker, () -> paddingBytes() + 1);
    }

    /** The bytes that make the next request larger than usual. */
    int paddingBytes() {
        return 0;
    }

    private void askForLeader() {
        List<SimulatedProcess> reached = new ArrayList<>();
        for (SimulatedHost host : cluster.hosts()) {
            host.process()
                    .filter(node -> node.isServing()
                            && !node.isPaused()
                            && !isStuckAt(node.id)
                            && cluster.network().isOpen(node.id, address))
                    .ifPresent(reached::add);
        }
        if (reached.isEmpty()) {
            return;
        }
        PartitionId wanted = target();
        PartitionRegistration found =
                cluster.anyOf(reached).image().topics().partition(wanted.topicId(), wanted.partition());
        Leader known = leaders.get(wanted);
        if (found != null && (known == null || found.leaderEpoch() >= known.epoch())) {
            leaders.put(wanted, new Leader(found.leader(), found.leaderEpoch()));
        }
    }

    /** Brings an answer to the client. It is dropped if the client no longer waits for it. */
    final void answer(SimulatedProcess from, long request, Runnable handling) {
        cluster.network()
                .send(
                        from.id,
                        address,
                        () -> {
                            if (takes(request)) {
                                handling.run();
                            }
                        },
                        () -> {});
    }

    /** Ends the wait for a request's answer. Returns false if the client no longer waits for it. */
    private boolean takes(long request) {
        boolean current = awaited == request;
        awaited = current ? 0 : awaited;
        return current;
    }

    /** Pauses the client after an expected error. Any other error fails the test. */
    final void failed(ErrorCode error) {
        boolean isReversed =
                error == ErrorCode.POLICY_VIOLATION && cluster.clients().isReadOnly(target());
        if (!PASSING.contains(error) && !isReversed) {
            throw new AssertionError(getClass().getSimpleName() + " at " + target() + " got " + error);
        }
        rest();
    }

    private void rest() {
        goesOnAtMs = cluster.network().nowMs() + PAUSE_MS;
    }
}
