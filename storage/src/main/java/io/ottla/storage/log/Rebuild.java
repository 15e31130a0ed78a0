package io.ottla.storage.log;

import java.util.List;

/**
 * The progress of a repair that writes all segments from some offset on again, one after the other. The name of an
 * empty file in the log's folder holds it, so the repair goes on after a kill.
 *
 * <pre>
 *   │ done │ taken from the leader │ copied, to read the producers again │
 *          nextOffset              fetchedEndOffset                      the log's end
 * </pre>
 *
 * @param cleanedOffset the lowest {@link CompactionMarks#cleanedOffset} of the logs that the done part was taken from
 * @param unfitEndOffset below it, the log's own records may lack live keys, or have deleted ones; normally 0
 */
public record Rebuild(long nextOffset, long fetchedEndOffset, long cleanedOffset, long unfitEndOffset) {
    /** A rebuild that has done nothing yet. */
    public Rebuild(long nextOffset, long fetchedEndOffset) {
        this(nextOffset, fetchedEndOffset, 0, 0);
    }

    /** Takes all records from the leader, since the log has skipped values for later ones that the partition has lost. */
    public static Rebuild ofSkippedValues(long logStartOffset, long logEndOffset) {
        return new Rebuild(logStartOffset, logEndOffset, 0, logEndOffset);
    }

    /** @param numbers those of the file's name */
    public static Rebuild of(List<Long> numbers) {
        return new Rebuild(numbers.get(0), numbers.get(1), numbers.get(2), numbers.get(3));
    }

    /** The same rebuild at another offset. */
    public Rebuild at(long offset, long sourceCleanedOffset) {
        return new Rebuild(offset, fetchedEndOffset, sourceCleanedOffset, unfitEndOffset);
    }

    /** True if records remain to be taken from the leader. */
    public boolean fetches() {
        return nextOffset < fetchedEndOffset;
    }

    /** The rest of the work after retention or a truncation. */
    public Rebuild within(long logStartOffset, long logEndOffset) {
        return new Rebuild(
                Math.max(logStartOffset, Math.min(nextOffset, logEndOffset)),
                Math.min(fetchedEndOffset, logEndOffset),
                logStartOffset < logEndOffset ? cleanedOffset : 0,
                Math.min(unfitEndOffset, logEndOffset));
    }
}
