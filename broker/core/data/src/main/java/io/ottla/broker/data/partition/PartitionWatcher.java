package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;

/** Learns about changes to the partitions of some topics. Called on the thread of the partitions' shard. */
public interface PartitionWatcher {
    boolean watches(String topic);

    /** The partition has come online, and no request has reached it yet. Called only for logs that open after the watch began. */
    default void opened(Partition partition) {}

    /**
     * This broker has opened the partition's log, or the controller has changed the partition. {@link
     * Partition#leadership} says which broker leads it now. This may be another broker.
     */
    void led(Partition partition, ShardTurn turn);

    /** A partition was deleted, moved away or taken offline. */
    void gone(TopicPartition name);
}
