package io.ottla.broker.api.discovery;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.controller.image.PartitionRegistration;
import java.util.Optional;

/**
 * The current leader of a partition. It is sent to clients that asked the wrong broker, so that they need not ask for
 * metadata (KIP-951).
 *
 * @param leaderId -1 when the partition has no leader, or is unknown
 * @param leaderEpoch -1 when the partition is unknown
 * @param node the leader's address on the listener that the client uses; empty when it serves no clients there
 */
public record CurrentLeader(int leaderId, int leaderEpoch, Optional<Node> node) {
    public static final CurrentLeader UNKNOWN = new CurrentLeader(-1, -1, Optional.empty());

    public static CurrentLeader of(ClusterView view, String topic, int partition, String listenerName) {
        PartitionRegistration registration = view.image().topics().partition(topic, partition);
        if (registration == null) {
            return UNKNOWN;
        }
        BrokerRegistration broker = view.image().nodes().broker(registration.leader());
        return new CurrentLeader(registration.leader(), registration.leaderEpoch(), node(broker, listenerName));
    }

    private static Optional<Node> node(BrokerRegistration broker, String listenerName) {
        if (broker == null || !broker.isActive()) {
            return Optional.empty();
        }
        ListenerEndpoint endpoint = broker.listeners().get(listenerName);
        return Optional.ofNullable(endpoint)
                .map(found -> new Node(broker.id(), found.host(), found.port(), broker.rack(), false));
    }
}
