package io.ottla.broker.testing;

import java.util.List;

/** Controls one topic. */
public interface TopicControl {
    /**
     * The records that a consumer with {@code read_committed} would get, by partition and then by offset. Neither
     * faults nor rights apply.
     */
    List<StoredRecord> records();

    /**
     * Compacts the topic now, up to its last record or first open transaction. Tombstones stay, as after any first
     * compaction.
     *
     * @throws IllegalArgumentException when its {@code cleanup.policy} lacks {@code compact}
     */
    void compact();

    /**
     * Acts as if the topic's retention times had passed. A topic with {@code cleanup.policy=compact} is compacted and
     * loses its tombstones. Any other topic loses all records.
     */
    void expire();

    /** The broker that leads a partition. After an outage, waits for the next leader. */
    int leader(int partition);

    /** Makes a broker the leader of a partition. A broker without a replica takes over that of the old leader. */
    void moveLeader(int partition, int broker);
}
