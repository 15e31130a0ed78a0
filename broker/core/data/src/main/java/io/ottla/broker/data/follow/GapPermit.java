package io.ottla.broker.data.follow;

import io.ottla.storage.compaction.CompactionConfig;
import io.ottla.wire.batch.RecordBatch;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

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
     * The log that copies.
     *
     * @param inTransaction the producers whose transactions are open at its end
     */
    public record Copy(boolean isEmpty, long endOffset, long cleanedOffset, List<Long> inTransaction) {}

    /**
     * Notes the answer to a fetch that was sent at {@code sentMs}.
     *
     * @param leaderRemovedOffset 0 if the leader tells no marks
     */
    public void answered(
            Copy copy,
            long leaderRemovedOffset,
            Supplier<List<RecordBatch>> batches,
            CompactionConfig config,
            long sentMs,
            long nowMs) {
        // A compaction that began before the follower's first fetch keeps nothing for it.
        boolean lasts = isValid(config, nowMs) && leaderRemovedOffset <= Math.max(removedOffset, copy.cleanedOffset());
        boolean isCleanCopy = copy.endOffset() < leaderRemovedOffset && leaderRemovedOffset <= copy.cleanedOffset();
        boolean isGranted = lasts || copy.isEmpty() || (isCleanCopy && continues(copy.inTransaction(), batches.get()));
        renewedMs = isGranted ? sentMs : NEVER;
        removedOffset = leaderRemovedOffset;
    }

    public boolean isValid(CompactionConfig config, long nowMs) {
        return renewedMs != NEVER && Math.abs(nowMs - renewedMs) < config.holdMs() / 2;
    }

    /**
     * True if a marker will follow for each open transaction. If it is that of a later transaction, the open one's records
     * were all replaced, and their outcome does not matter.
     */
    private static boolean continues(List<Long> inTransaction, List<RecordBatch> batches) {
        return batches.stream()
                .filter(batch -> batch.isTransactional() && (batch.recordCount() > 0 || !batch.isControl()))
                .map(RecordBatch::producerId)
                .collect(Collectors.toSet())
                .containsAll(inTransaction);
    }
}
