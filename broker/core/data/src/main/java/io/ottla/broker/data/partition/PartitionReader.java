package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardTurn;
import io.ottla.wire.api.ErrorCode;

/**
 * Reads one partition when its records are in memory. If they are not, other threads first load them from disk.
 * Meanwhile, the partition's shard can serve other clients. {@link ColdReadGate#read} calls the methods, on the
 * shard's thread.
 */
public interface PartitionReader {
    /**
     * Reads the partition. {@link #failed} is called if this throws because of the disk or a damaged log.
     *
     * @param startOffset the offset to read from. It is higher than the reader's own if the records between are gone
     * @param maxBytes the maximum number of bytes to read. It may be lower than the reader's own limit, so that the
     *     read ends before damaged records
     */
    void read(Partition partition, long startOffset, int maxBytes, ShardTurn turn);

    /**
     * Tells if the reader waits for a log that is still being opened. If it does not wait, {@link #failed} is called
     * for such a log.
     */
    boolean waitsForLog();

    /** True if the reader is the leader of this follower. It asks for the first batch that can be read from its offset on. */
    default boolean isLeaderOf(Partition partition) {
        return false;
    }

    /** True if the records replace damaged ones on another replica. They are then checked even if they are in memory. */
    default boolean isForRepair() {
        return false;
    }

    /** True if producers wait for this reader, as for a follower in sync. Its reads from the disk are never paced. */
    default boolean isUrgent(Partition partition) {
        return false;
    }

    /** True for another replica. Its reads from the disk do not queue behind those of clients. */
    default boolean isReplica() {
        return false;
    }

    /** The partition is missing, or cannot be read. */
    void failed(ErrorCode error);

    /**
     * Called when the records are not in memory. Returns true to wait until {@code maxBytes} are read from disk, or
     * false to skip the partition.
     */
    boolean waitsFor(int maxBytes);

    /** Skips the partition, because {@link #waitsFor} has returned false. */
    void passOver(Partition partition);
}
