package io.ottla.broker.api.fetch;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partition;
import io.ottla.controller.image.BrokerRegistration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Lets a consumer read from a follower in its own rack ({@code client.rack}). If there are several, the follower with
 * the most records is chosen. The consumer reads from the leader if the leader is in that rack, or if no follower is.
 *
 * @param listenerName the listener that the consumer uses; brokers without it are never chosen
 */
record RackAwareSelector(ClusterViews views, String rack, String listenerName) implements ReplicaSelector {
    /** The name of this selector in {@code replica.selector.class}. */
    static final String CLASS_NAME = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

    @Override
    public OptionalInt select(Partition partition, long fetchOffset) {
        ClusterView view = views.current();
        if (isInRack(view, view.nodeId())) {
            return OptionalInt.empty();
        }
        return partition.followersWith(fetchOffset).stream()
                .mapToInt(follower -> follower)
                .filter(follower -> isInRack(view, follower))
                .findFirst();
    }

    private boolean isInRack(ClusterView view, int brokerId) {
        BrokerRegistration broker = view.image().nodes().broker(brokerId);
        return broker != null
                && broker.isActive()
                && broker.listeners().containsKey(listenerName)
                && broker.rack().equals(Optional.of(rack));
    }
}
