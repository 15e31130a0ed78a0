package io.ottla.broker.data.partition;

import io.ottla.controller.image.ReplicaList;

/** For tests in other packages: tells which replicas must have a record before the leader commits it. */
public final class CountedReplicas {
    private CountedReplicas() {}

    /** @param partition is led by this broker */
    public static ReplicaList of(Partition partition) {
        return partition.role() instanceof Role.Leader leader
                ? leader.replication().counted()
                : ReplicaList.of(partition.leadership().leaderId());
    }
}
