package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.log.partition.PartitionLog;

/**
 * The state of a follower's log, as the follower tells it to the leader in a fetch request.
 *
 * @param leaderEpoch the newest leader epoch that the follower knows
 * @param offset the offset after the last record in the log
 * @param lastEpoch the newest leader epoch in the log, or {@link #NO_EPOCH}
 * @param logStartOffset the follower has no records before this offset, since they were deleted or lost
 */
record FetchPosition(int leaderEpoch, long offset, int lastEpoch, long logStartOffset) {
    static final int NO_EPOCH = -1;

    static FetchPosition of(Partition partition) {
        PartitionLog log = partition.log();
        return new FetchPosition(
                partition.leadership().epoch(),
                log.logEndOffset(),
                log.epochs().latest().orElse(NO_EPOCH),
                log.firstStoredOffset());
    }

    /** True if the two differ at most in the log's start. */
    boolean endsLike(FetchPosition other) {
        return leaderEpoch == other.leaderEpoch && offset == other.offset && lastEpoch == other.lastEpoch;
    }
}
