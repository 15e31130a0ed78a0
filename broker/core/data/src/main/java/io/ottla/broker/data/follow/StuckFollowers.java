package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.ShardTurn;

/** Learns of followers that cannot go on without a repair. Called on the partition's shard, in the middle of a copy. */
public interface StuckFollowers {
    /** The log has stopped at a gap in its leader's log, which may have held tombstones or markers. */
    void stale(Partition partition, ShardTurn turn);

    /** The log has begun a rebuild, since the leader lacks records that had replaced others. */
    void beganRebuild(Partition partition, ShardTurn turn);

    /** The log must lose its records from {@code offset} on, and damage keeps it from an ordinary truncation. */
    void damagedTail(Partition partition, long offset, ShardTurn turn);
}
