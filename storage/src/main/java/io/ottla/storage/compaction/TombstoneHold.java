package io.ottla.storage.compaction;

import io.ottla.storage.Moment;

/**
 * The tombstones and markers that stay beyond their delete horizon, because another replica lacks them.
 *
 * @param copiedOffset a follower is copying the log from this offset on, and relies on all of them
 * @param lackedOffset a replica, which may be down, lacks those from this offset on
 * @param holdMs those stay for this long after their horizon
 */
public record TombstoneHold(long copiedOffset, long lackedOffset, long holdMs) {
    public static final TombstoneHold NONE = new TombstoneHold(Long.MAX_VALUE, Long.MAX_VALUE, 0);
    static final TombstoneHold ALL = new TombstoneHold(0, 0, 0);

    /** True if the tombstones or the marker of a batch that ends before {@code nextOffset} may go. */
    boolean releases(long nextOffset, long horizonMs, long nowMs) {
        long dueMs = nextOffset <= lackedOffset ? horizonMs : Moment.later(horizonMs, holdMs);
        return nextOffset <= copiedOffset && dueMs <= nowMs;
    }
}
