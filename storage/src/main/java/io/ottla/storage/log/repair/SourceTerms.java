package io.ottla.storage.log.repair;

import io.ottla.storage.log.CompactionMarks;
import io.ottla.storage.log.OffsetRange;
import io.ottla.wire.batch.RecordBatch;

/**
 * Says how the batches of another replica may differ from the damaged ones. A batch that the damaged bytes themselves
 * confirm needs no permission.
 *
 * @param mayLack true if offsets may be missing
 * @param mayAdd true if it may have records that this log has compacted away
 * @param abortedFromOffset from here up to {@code abortedToOffset}, it may have aborted records that this log no longer lists
 */
public record SourceTerms(boolean mayLack, boolean mayAdd, long abortedFromOffset, long abortedToOffset) {
    /** The terms of a rebuild, which makes the log equal to its source. */
    public static final SourceTerms ANY = new SourceTerms(true, true, 0, 0);

    /** @param isLeader true if this replica is in sync, and the source leads. Only a leader gives up records */
    public static SourceTerms ofPlainLog(boolean isLeader) {
        return new SourceTerms(isLeader, true, 0, 0);
    }

    /**
     * A deleted key must not return. So a tombstone that one replica has removed must have done its work on the other.
     *
     * @param everCleanedOffset the highest cleaned offset that this log has had
     * @param areInSync true if both replicas are in sync. This one then gets the records that have replaced the missing ones
     */
    public static SourceTerms ofCompactedLog(
            OffsetRange range, CompactionMarks own, long everCleanedOffset, CompactionMarks source, boolean areInSync) {
        boolean missesNoDeletion = source.removedOffset() <= range.fromOffset()
                || Math.min(source.removedOffset(), range.toOffset()) <= own.cleanedOffset();
        boolean undoesNoDeletion = own.removedOffset() <= Math.max(range.fromOffset(), source.cleanedOffset());
        return new SourceTerms(
                areInSync && !source.isUnfit() && missesNoDeletion,
                undoesNoDeletion,
                source.cleanedOffset(),
                everCleanedOffset);
    }

    /** @param dueOffset the end of the batch before it */
    boolean admits(RecordBatch batch, long dueOffset) {
        boolean isWhole = batch.nextOffset() - dueOffset <= batch.recordCount();
        boolean mayBeAborted = batch.isTransactional()
                && !batch.isControl()
                && batch.lastOffset() >= abortedFromOffset
                && batch.baseOffset() < abortedToOffset;
        return mayAdd && !mayBeAborted && (isWhole || mayLack);
    }
}
