package io.ottla.broker.control.balance;

import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta.ChangedPartition;
import io.ottla.controller.image.NodesImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Tells when the cluster has been left in peace for long enough. It counts looks at the metadata, which come at the
 * interval of heartbeats. Owned by the {@link Filler}.
 */
final class Calm {
    /** Outlasts the gap between two restarts of a rolling one, and that between brokers which are added together. */
    private static final int LOOKS_AFTER_UNREST = 15;
    /** Lets a command that has waited for the step go first. */
    private static final int LOOKS_AFTER_STEP = 4;
    /** A command sets its throttle shortly before its moves. */
    private static final int LOOKS_AT_IDLE_THROTTLE = 3;

    private int looksLeft = LOOKS_AFTER_UNREST;
    private int idleThrottleLooks;
    private NodesImage lastNodes = NodesImage.EMPTY;
    private List<SortedMap<String, String>> lastThrottle = List.of();

    void look(ClusterImage image, List<ChangedPartition> changes, Set<Integer> newcomers) {
        var throttle = markedConfigs(image);
        boolean isThrottled = !throttle.isEmpty();
        boolean isMoving = image.topics().index().reassigning().size() > 0;
        boolean hasMoved = changes.stream()
                .anyMatch(change ->
                        !change.after().replicas().equals(change.before().replicas()));
        idleThrottleLooks = isThrottled && !isMoving && throttle.equals(lastThrottle) ? idleThrottleLooks + 1 : 0;
        if (newcomers.isEmpty() || hasUnrest(image, changes, newcomers)) {
            looksLeft = LOOKS_AFTER_UNREST;
        } else {
            looksLeft = Math.max(looksLeft - 1, isMoving || hasMoved ? LOOKS_AFTER_STEP : 0);
        }
        lastNodes = image.nodes();
        lastThrottle = throttle;
    }

    /** Leaves out the brokers that are down, whose settings cannot be changed. */
    private static List<SortedMap<String, String>> markedConfigs(ClusterImage image) {
        return Stream.concat(
                        image.topics().byName().keySet().stream().map(image.configs()::ofTopic),
                        image.nodes().brokers().keySet().stream()
                                .filter(image.nodes()::isActive)
                                .map(image.configs()::ofBroker))
                .filter(Throttle::isMarked)
                .toList();
    }

    /** Begins the longest wait anew. */
    void disturb() {
        looksLeft = LOOKS_AFTER_UNREST;
    }

    boolean allowsStep() {
        return looksLeft == 0 && lastThrottle.isEmpty();
    }

    /** True if the cluster has a marked throttle that no move needs. */
    boolean hasIdleThrottle() {
        return idleThrottleLooks >= LOOKS_AT_IDLE_THROTTLE;
    }

    /** True if a broker has changed, a replica is out of sync, or an operator has moved one. */
    private boolean hasUnrest(ClusterImage image, List<ChangedPartition> changes, Set<Integer> newcomers) {
        return !image.nodes().equals(lastNodes)
                || changes.stream()
                        .anyMatch(change -> !change.before()
                                .replicas()
                                .containsAll(change.after().replicas().filter(id -> !newcomers.contains(id))))
                || !partitions(image).allMatch(each -> isInSync(each, newcomers));
    }

    private static boolean isInSync(PartitionRegistration partition, Set<Integer> newcomers) {
        ReplicaList filling = partition.addingReplicas().filter(newcomers::contains);
        return partition.hasLeader() && partition.isr().union(filling).containsAll(partition.replicas());
    }

    private static Stream<PartitionRegistration> partitions(ClusterImage image) {
        return image.topics().all().stream().flatMap(topic -> topic.partitions().values().stream());
    }
}
