package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.Partition;

/**
 * Stores recovery points: the offsets up to which logs are on disk. Used after a follower has truncated a log. The old
 * recovery point may then be too high, and cover new records that are not on disk yet. The log's start is stored
 * with it, since a recovery deletes the records below a start that is too high.
 */
@FunctionalInterface
public interface RecoveryPoints {
    /**
     * Stores a partition's recovery point, and then calls {@code stored} on the partition's shard. Called on that
     * shard.
     */
    void store(Partition partition, Runnable stored);
}
