package io.ottla.storage.log.read;

import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.segment.BatchOutline;
import io.ottla.storage.segment.LogSegment;
import java.util.function.Predicate;

/**
 * Reads a log for a reader that chooses its batches by their headers. Made for one read, on the log's thread. The log
 * must not change between the walk and the slice.
 */
public final class BatchWalk {
    private final Segments segments;
    private final LogGuard guard;
    private LogSegment segment;

    public BatchWalk(Segments segments, LogGuard guard) {
        this.segments = segments;
        this.guard = guard;
    }

    /**
     * Shows {@code goesOn} the batches from the first that ends at {@code startOffset} or later, until it says no. The
     * walk stays within one segment, and ends before damage. {@code goesOn} must not read from any log.
     */
    public void from(long startOffset, Predicate<BatchOutline> goesOn) {
        segment = guard.runRepeatable("reading", () -> {
            // Compaction or a truncation may have removed the rest of a segment's records.
            for (int index = Math.max(0, segments.floor(startOffset)); index < segments.count(); index++) {
                if (segments.get(index).walk(startOffset, goesOn)) {
                    return segments.get(index);
                }
            }
            return null;
        });
    }

    /** Two batches of the walk, and all between them. The caller releases the slice. */
    public LogSlice slice(BatchOutline first, BatchOutline last) {
        int sizeInBytes = last.position() - first.position() + last.sizeInBytes();
        return guard.runRepeatable(
                "reading",
                () -> new LogSlice(segment.pinLog(), null, segment.baseOffset(), first.position(), sizeInBytes, false));
    }
}
