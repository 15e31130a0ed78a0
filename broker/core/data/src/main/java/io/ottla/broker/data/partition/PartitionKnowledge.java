package io.ottla.broker.data.partition;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.StorageFailure;
import io.ottla.wire.io.Uuid;

/**
 * Tells where a partition is, and takes reports of failed data folders and logs. Used by the broker's shards. Each
 * shard owns some of the partitions. Any thread may call the methods.
 */
public interface PartitionKnowledge {
    /** The place of a partition, according to the cluster's metadata at this moment. */
    enum ReplicaLocation {
        /** This broker has a replica, whose log is open or about to be opened. */
        HERE,
        /** Only other brokers have replicas. */
        ELSEWHERE,
        /** No partition has this name. */
        NOWHERE
    }

    ReplicaLocation replicaLocation(TopicPartition name);

    /** Reports that a request needs a log that is not open yet. */
    void logWanted(TopicPartition name);

    /** See {@link ClusterView#canServe}. */
    boolean canServe(TopicSettings settings);

    /** Reports a failed data folder. Several shards may report the same folder. Only the first report counts. */
    void logDirFailed(StorageFailure failure);

    /** Reports a log that has failed, although its data folder works. */
    void logFailed(Uuid topicId, int partition);
}
