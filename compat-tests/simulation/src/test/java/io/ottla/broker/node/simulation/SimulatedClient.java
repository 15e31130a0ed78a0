package io.ottla.broker.node.simulation;

import io.ottla.controller.image.PartitionRegistration;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A client in a {@link SimulatedCluster}. It sends requests to the leader of a partition, by default one at a time. It
 * learns the leader from the brokers that it can reach.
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

    /** The latest connection to each broker. */
    private final Map<Integer, ClientConnection> connections = new HashMap<>();

    /** The requests that have yet to time out. */
    private final Map<Long, Request> requests = new HashMap<>();

    private boolean hasEnded;
    private long sent;
    private long answeredSentMs;
    private long successSentMs;
    private long goesOnAtMs;

    private record Leader(int brokerId, int epoch) {}

    private record Request(ClientConnection connection, long sentMs) {}

    SimulatedClient(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.address = cluster.clients().newAddress();
    }

    /** The partition whose leader gets the next request. */
    abstract PartitionId target();

    /** Sends a request to the leader. */
    abstract void send(SimulatedProcess to, long request);

    /** Lets the application hand over work. Called once in a step. */
    void takeWork() {}

    /** True if a request for {@link #target} may leave now. */
    boolean hasRequest() {
        return connections.values().stream().allMatch(ClientConnection::isIdle);
    }

    /** Notes that the next request leaves the client. {@link #send} is called when it arrives. */
    void leaves(long request) {}

    /** Notes that a request will get no answer. */
    void lost(long request) {}

    /** Notes that the request that was just answered has completed a piece of the client's work. */
    final void succeeded() {
        successSentMs = Math.max(successSentMs, answeredSentMs);
    }

    final boolean hasSucceededSince(long timeMs) {
        return successSentMs >= timeMs;
    }

    /** The client sends nothing more, and takes no answer. */
    final void end() {
        hasEnded = true;
        connections.values().forEach(this::close);
    }

    /** The newest leader epoch that the client has heard of. */
    final int leaderEpoch() {
        return leaders.get(target()).epoch();
    }

    /** Sends the requests that may leave. */
    final void step() {
        if (hasEnded || cluster.network().nowMs() < goesOnAtMs) {
            return;
        }
        takeWork();
        while (hasRequest()) {
            askForLeader();
            Leader leader = leaders.get(target());
            if (leader == null || leader.brokerId() < 0) {
                rest();
                return;
            }
            sendTo(leader.brokerId());
        }
    }

    private void sendTo(int broker) {
        ClientConnection connection = connections.compute(
                broker, (id, last) -> last == null || last.isIdle() ? new ClientConnection() : last);
        long request = ++sent;
        requests.put(request, new Request(connection, cluster.network().nowMs()));
        connection.requests.expect(request);
        connection.answers.expect(request);
        leaves(request);
        Runnable arrival = () -> arrive(broker, connection, request);
        cluster.network().send(address, broker, () -> connection.requests.arrive(request, arrival), () -> {});
        cluster.network().later(requestTimeoutMs(), () -> {
            requests.remove(request);
            if (connection.answers.expects(request)) {
                close(connection);
            }
        });
    }

    private void arrive(int broker, ClientConnection connection, long request) {
        if (cluster.host(broker).brokerPort.isClosed()) {
            connection.reset();
            close(connection);
            rest();
            return;
        }
        cluster.running(broker)
                .filter(there -> there.isServing() && !isStuckAt(broker) && connection.reaches(there))
                .ifPresentOrElse(there -> send(there, request), connection::reset);
    }

    private void close(ClientConnection connection) {
        connection.answers.drop().forEach(this::lost);
    }

    /** The connection of a request that is leaving. */
    final ClientConnection connectionOf(long request) {
        return requests.get(request).connection();
    }

    /** Tells the client that the broker has closed a connection. */
    final void closedBy(SimulatedProcess broker, ClientConnection connection) {
        connection.reset();
        cluster.network().send(broker.id, address, () -> close(connection), () -> {});
    }

    /** True if the network drops the client's requests to this broker for their size. */
    private boolean isStuckAt(int broker) {
        return cluster.network().isTooLarge(address, broker, () -> paddingBytes() + 1);
    }

    int requestTimeoutMs() {
        return cluster.plan().pace().requestTimeoutMs;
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
        Request asked = requests.get(request);
        if (asked == null) {
            return;
        }
        Runnable delivery = () -> {
            answeredSentMs = asked.sentMs();
            handling.run();
        };
        cluster.network()
                .send(from.id, address, () -> asked.connection().answers.arrive(request, delivery), () -> {});
    }

    /** Pauses the client after an expected error. Any other error fails the test. */
    final void failed(ErrorCode error) {
        failed(error, target());
    }

    final void failed(ErrorCode error, PartitionId at) {
        boolean isReversed =
                error == ErrorCode.POLICY_VIOLATION && cluster.clients().isReadOnly(at);
        if (!PASSING.contains(error) && !isReversed) {
            throw new AssertionError(getClass().getSimpleName() + " at " + at + " got " + error);
        }
        rest();
    }

    private void rest() {
        goesOnAtMs = cluster.network().nowMs() + PAUSE_MS;
    }
}
