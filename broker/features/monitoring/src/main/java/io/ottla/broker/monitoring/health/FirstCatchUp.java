package io.ottla.broker.monitoring.health;

import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicsImage;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Tells if a node has caught up since its start, so that a rolling restart may stop the next one. Once it has, the
 * answer stays: one slow leader would otherwise take all its followers out of a load balancer. Any thread may ask.
 */
public final class FirstCatchUp {
    private final int nodeId;
    private final Supplier<TopicsImage> topics;
    private final BooleanSupplier isRefillingMetadata;
    private volatile boolean isDone;

    /**
     * @param topics the topics, as of the broker's registration or later. Older ones may show its last run as in sync
     * @param isRefillingMetadata whether the node is a controller that has lost records, and cannot vote freely yet
     */
    public FirstCatchUp(int nodeId, Supplier<TopicsImage> topics, BooleanSupplier isRefillingMetadata) {
        this.nodeId = nodeId;
        this.topics = topics;
        this.isRefillingMetadata = isRefillingMetadata;
    }

    /** Tells what the node still has to copy; empty when it has caught up. */
    public Optional<String> lacking() {
        if (isDone) {
            return Optional.empty();
        }
        Optional<String> lack = isRefillingMetadata.getAsBoolean()
                ? Optional.of("the controller is still copying the metadata")
                : replicasBehind();
        if (lack.isEmpty()) {
            isDone = true;
        }
        return lack;
    }

    private Optional<String> replicasBehind() {
        TopicsImage now = topics.get();
        long behind = now.index().on(nodeId).all().stream()
                .filter(name -> isAwaited(now.partition(name.topic(), name.partition())))
                .count();
        return behind == 0
                ? Optional.empty()
                : Optional.of(behind + (behind == 1 ? " replica is" : " replicas are") + " not in sync yet");
    }

    /**
     * A partition without a leader has nothing to copy from, and may wait for a node that starts only when this one is
     * ready. A replica that a reassignment adds may take hours, and the partition has its full number without it.
     */
    private boolean isAwaited(PartitionRegistration partition) {
        return partition.replicas().contains(nodeId)
                && !partition.isr().contains(nodeId)
                && partition.hasLeader()
                && !partition.addingReplicas().contains(nodeId);
    }
}
