package io.ottla.broker.data.repair;

import io.ottla.storage.log.OffsetRange;
import java.util.OptionalLong;

/** How the repair of a replica's log stands. {@link TroubleMachine} lists the transitions. Times are steady ones. */
sealed interface RepairState {
    /** The log needs no repair. */
    record Healthy() implements RepairState {}

    /** The range is not committed yet, so other replicas may have other records there. */
    record WaitingForCommit(OffsetRange range) implements RepairState {}

    /**
     * One segment is being written beside the log.
     *
     * @param lackedOffset the offset that no replica had last time. It is asked for before the segment is written again
     * @param failures the attempts that have failed since the last swap
     */
    record Rebuilding(OffsetRange range, OptionalLong lackedOffset, int failures, long sinceMs)
            implements RepairState {}

    /** No running replica has delivered {@code lackedOffset}. */
    record WaitingForSource(OffsetRange range, long lackedOffset, int failures, long retryAtMs)
            implements RepairState {}

    /** The disk's budget has no room, or no turn, for one more segment. It is asked at each step. */
    record WaitingForRoom(OffsetRange range, int failures) implements RepairState {}

    /** The log has changed under the last attempt, or the disk has refused a write. */
    record Pausing(OffsetRange range, int failures, long retryAtMs) implements RepairState {}

    /**
     * The follower must lose its records from {@code offset} on, and copy them again in this epoch.
     *
     * @param dropsSound true if sound committed records go too. Two other replicas must then be in sync, or the only other one
     */
    record Truncating(long offset, int leaderEpoch, boolean dropsSound) implements RepairState {}
}
