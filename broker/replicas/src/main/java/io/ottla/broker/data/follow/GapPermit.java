package io.ottla.broker.data.follow;

import io.ottla.storage.compaction.CompactionConfig;
import io.ottla.wire.batch.RecordBatch;

/**
 * Decides whether a follower may copy past offsets that its leader's compaction has emptied. Such a gap may have held
 * the tombstone or the marker for a record that the follower has. A gap from the leader's {@link
 * CompactionMarks#removedOffset} on has held none, and needs no permit. For the others, one of these gives it:
 *
 * <ul>
 *   <li>The follower's log is empty.
 *   <li>It was copied from logs that were cleaned up to that offset, and the leader will end its open transactions.
 * </ul>
 *
 * <p>The permit lasts while the follower goes on fetching, since the leader keeps what such a follower lacks.
 * Each time counts only half, which leaves room for clocks that differ. All are times of day, since a steady clock
 * stands still while the process is frozen. Pure; an instance serves one leader epoch.
 */
public final class GapPermit {
    private static final long NEVER = Long.MIN_VALUE / 2;

    /** The time at which the last fetch was sent that makes the leader keep tombstones for this log. */
    private long renewedMs = NEVER;

    /** The leader's removed offset in its last answer. */
    private long removedOffset;

    /**
     * Ends the permit if the leader has removed more than the follower can do without. A compaction that began before
     * the follower's first fetch keeps nothing for it.
     */
    public void noteRemoved(long leaderRemovedOffset, long ownCleanedOffset) {
        if (leaderRemovedOffset > Math.max(removedOffset, ownCleanedOffset)) {
            renewedMs = NEVER;
        }
        removedOffset = leaderRemovedOffset;
    }

    /** Notes the answer to a fetch that the follower sent at {@code sentMs}, while it was out of sync. */
    public void answered(boolean isLogEmpty, CompactionConfig config, long sentMs, long nowMs) {
        if (isLogEmpty || isValid(config, nowMs)) {
            grant(sentMs);
        }
    }

    public void grant(long sentMs) {
        renewedMs = sentMs;
    }

    public boolean isValid(CompactionConfig config, long nowMs) {
        return renewedMs != NEVER && Math.abs(nowMs - renewedMs) < config.holdMs() / 2;
    }

    /**
     * True if a marker will follow for the open transaction of this batch's producer. If it is that of a later transaction,
     * the open one's records were all replaced, and their outcome does not matter.
     */
    public static boolean continuesTransaction(RecordBatch batch) {
        return batch.isTransactional() && (batch.recordCount() > 0 || !batch.isControl());
    }
}
