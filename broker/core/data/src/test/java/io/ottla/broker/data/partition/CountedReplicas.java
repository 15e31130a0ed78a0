package io.ottla.broker.data.partition;

import io.ottla.controller.image.ReplicaList;

/** For tests in other packages: tells which replicas must have a record before the leader commits it. */
public final class CountedReplicas {
    private CountedReplicas() {}

    /** @param partition is led by this broker */
    public static ReplicaList of(Partition partition) {
        return partition.replication() == null
                ? ReplicaList.of(partition.leadership().leaderId())
                : partition.replication().counted();
    }
}
