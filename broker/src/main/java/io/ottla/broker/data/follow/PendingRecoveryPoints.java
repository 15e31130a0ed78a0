package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.Partition;
import java.util.HashMap;
import java.util.Map;

/**
 * Stores recovery points, and knows the partitions that still wait for this. Such a partition must get no records, even
 * if another broker leads it by now. Owned by a shard.
 */
final class PendingRecoveryPoints implements RecoveryPoints {
    private final RecoveryPoints points;
    /** The number of unfinished stores of each partition that has some. */
    private final Map<Partition, Integer> pending = new HashMap<>();

    PendingRecoveryPoints(RecoveryPoints points) {
        this.points = points;
    }

    @Override
    public void store(Partition partition, Runnable stored) {
        pending.merge(partition, 1, Integer::sum);
        points.store(partition, () -> {
            pending.computeIfPresent(partition, (same, count) -> count == 1 ? null : count - 1);
            stored.run();
        });
    }

    boolean isPending(Partition partition) {
        return pending.containsKey(partition);
    }
}
