package io.ottla.broker.data.partition;

import io.ottla.broker.data.replica.ReplicaBrokers;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.wire.api.ErrorCode;

/**
 * The controller's latest decision on who leads a partition.
 *
 * @param leaderId the broker that leads; negative if none does
 * @param leads whether this broker is the leader
 * @param epoch the leader epoch, which grows by one with each new leader
 * @param standing the place of this broker among the replicas
 * @param followed the data for keeping track of followers. Null if this broker does not lead, or if no other broker has
 *     a replica
 */
public record Leadership(int leaderId, boolean leads, int epoch, Standing standing, Followed followed) {
    private static final int POSTPONED = -2;
    private static final int NO_EPOCH = -1;

    /** The place of this broker among the replicas of a partition. */
    public enum Standing {
        /** No other broker has a replica. */
        ALONE,
        IN_SYNC,
        /** This broker is not among the in-sync replicas, or has not registered since its start. */
        OUT_OF_SYNC
    }

    /** The state of an elected broker that does not lead yet. Its epoch has not begun, and it answers no reader. */
    public Leadership postponed() {
        return new Leadership(POSTPONED, false, epoch - 1, standing, null);
    }

    /** See {@link Partition#checkEpoch}. */
    ErrorCode checkEpoch(int believedEpoch) {
        if (leaderId == POSTPONED) {
            return ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        if (believedEpoch != NO_EPOCH && believedEpoch < epoch) {
            return ErrorCode.FENCED_LEADER_EPOCH;
        }
        return believedEpoch > epoch ? ErrorCode.UNKNOWN_LEADER_EPOCH : ErrorCode.NONE;
    }

    /** True if other brokers have replicas. */
    public boolean replicated() {
        return standing != Standing.ALONE;
    }

    /** True if this broker leads in place of the preferred leader. */
    public boolean standsIn() {
        return followed != null && followed.registration().replicas().get(0) != leaderId;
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
