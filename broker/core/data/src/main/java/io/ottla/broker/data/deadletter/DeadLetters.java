package io.ottla.broker.data.deadletter;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import java.util.List;

/** Writes the dead letters of share groups (KIP-1191). Call it on the shard that owns the source partition. */
public interface DeadLetters {
    /**
     * Writes a letter for each offset of {@code records} to the group's dead-letter topic. Failed attempts are repeated
     * for as long as {@code source} keeps its present leader epoch. After that, {@code done} is never called: the next
     * leader finds the records archiving, and writes their letters.
     *
     * @param source a partition that this broker leads
     * @param done called once, in a later message of the same shard
     */
    void write(String groupId, Partition source, List<Range> records, ShardTurn turn, Done done);

    /** The letters that have failed for some seconds. Any thread may ask. */
    default List<Wait> waits() {
        return List.of();
    }

    record Wait(String groupId, TopicPartition source, String reason) {}

    /** Records that a group has given up. Both offsets are included. */
    record Range(long firstOffset, long lastOffset, int deliveryCount, Cause cause) {
        public long size() {
            return lastOffset - firstOffset + 1;
        }
    }

    /** The reason why a group has given up a record. */
    enum Cause {
        REJECTED,
        DELIVERY_COUNT_EXCEEDED
    }

    /** Learns that records may be archived. */
    @FunctionalInterface
    interface Done {
        /** @param letters how many letters are committed; fewer than the records if the group has stopped wanting letters */
        void done(int letters, ShardTurn turn);
    }
}
