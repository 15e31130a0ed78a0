package io.ottla.storage.segment;

import io.ottla.storage.disk.Preload.FileEnd;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Checks a segment's age against its records before retention deletes the segment. The age usually comes from the time
 * index, which may be damaged. A segment that has itself appended all its batches needs no check. Used by the log's thread.
 */
public record SegmentAge(LogSegment segment) {
    /** With default settings, an offset index has up to 2 MiB, and a segment's last batch begins within the last 2 MiB. */
    private static final int END_BYTES = 2 << 20;

    /**
     * Corrects {@link LogSegment#newestMs} if the time index is damaged or has lost its end. Reads the batch that the index
     * names, and the last batch.
     *
     * @param endOffset the offset at which the segment ends
     * @param nowMs a later timestamp is ignored, since it may be damaged itself
     */
    public void confirm(long endOffset, long nowMs) throws IOException {
        if (segment.indexes().hasSeenAllBatches()) {
            return;
        }
        for (long offset : List.of(segment.maxTimestampOffset(), endOffset - 1)) {
            Optional<RecordBatch> batch = segment.headerAt(offset);
            if (batch.isPresent() && batch.get().maxTimestamp() <= nowMs) {
                segment.indexes().noteTimestamp(batch.get());
            }
        }
    }

    /** The pages that {@link #confirm} reads, if the newest record is at the segment's end. */
    public List<FileEnd> pagesToConfirm() {
        if (segment.indexes().hasSeenAllBatches()) {
            return List.of();
        }
        return List.of(
                new FileEnd(segment.indexes().offsets().file().path(), END_BYTES),
                new FileEnd(segment.file().path(), END_BYTES));
    }
}
