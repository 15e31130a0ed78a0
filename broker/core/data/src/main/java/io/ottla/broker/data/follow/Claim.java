package io.ottla.broker.data.follow;

/**
 * A statement of a leader that is possible, but that one flipped bit can also produce. The follower acts on it only if
 * the next response repeats it.
 */
sealed interface Claim {
    /** The logs differ. In the leader's log, {@code epoch} ends at {@code endOffset}. */
    record Divergence(int epoch, long endOffset) implements Claim {}

    /** The records at the follower's end are only in tiered storage. */
    record MovedToTier() implements Claim {}

    /** The next batch begins at another offset than the follower's end, or has an unexpected leader epoch. */
    record NextBatch(long baseOffset, int leaderEpoch) implements Claim {}

    /**
     * The batch at the follower's end is corrupt. The follower never takes it, but a second response tells whether the
     * network or the leader's log is at fault.
     */
    record CorruptBatch(long endOffset, boolean isRepeated) implements Claim {}
}
