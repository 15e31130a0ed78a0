package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.ShardTurn;

/** Learns of logs that may have missed tombstones or markers, which their leaders have removed. Used on a shard. */
@FunctionalInterface
public interface StaleLogs {
    /** Returns false if the log cannot be copied anew in this cluster. It then goes on from its end. */
    boolean copyAnew(Partition partition, ShardTurn turn);
}
