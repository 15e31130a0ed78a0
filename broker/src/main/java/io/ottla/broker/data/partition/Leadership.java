package io.ottla.broker.data.partition;

import io.ottla.broker.data.replica.ReplicaBrokers;
import io.ottla.controller.image.PartitionRegistration;

/**
 * The controller's latest decision on who leads a partition.
 *
 * @param leaderId the broker that leads, or {@link PartitionRegistration#NO_LEADER}
 * @param leads whether this broker is the leader
 * @param epoch the leader epoch, which grows by one with each new leader
 * @param standing the place of this broker among the replicas
 * @param followed the data for keeping track of followers. Null if this broker does not lead, or if no other broker has
 *     a replica
 */
public record Leadership(int leaderId, boolean leads, int epoch, Standing standing, Followed followed) {
    /** The place of this broker among the replicas of a partition. */
    public enum Standing {
        /** No other broker has a replica. */
        ALONE,
        IN_SYNC,
        /** This broker is not among the in-sync replicas, or has not registered since its start. */
        OUT_OF_SYNC
    }

    /** True if other brokers have replicas. */
    public boolean replicated() {
        return standing != Standing.ALONE;
    }

    public boolean inSync() {
        return standing != Standing.OUT_OF_SYNC;
    }

    /**
     * The leader of a partition keeps track of its followers with this data.
     *
     * @param lagMaxMs {@code replica.lag.time.max.ms}
     */
    public record Followed(PartitionRegistration registration, ReplicaBrokers brokers, long lagMaxMs) {}
}
