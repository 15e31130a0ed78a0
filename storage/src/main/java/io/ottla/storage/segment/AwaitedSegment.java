package io.ottla.storage.segment;

import java.io.IOException;
import java.util.Optional;

/**
 * A segment whose flushes acknowledgements wait for. Its records are forced by a descriptor that was open when they were
 * written, as {@link io.ottla.storage.disk.Fsync} demands. Used by the log's thread.
 */
public record AwaitedSegment(LogSegment segment) {
    /** Keeps the log's thread from copying for long, if {@code flush.messages} is large. */
    private static final int REWRITTEN_BYTES_MAX = 16 << 20;

    /** Writes the new records again if the pool has closed their file meanwhile. */
    public void beginFlush() throws IOException {
        segment.file().beginFlush(segment.sizeBytes(), REWRITTEN_BYTES_MAX);
    }

    /** Keeps the file open until {@link #letClose}, or the segment's end. Empty if the pool cannot spare it. */
    public Optional<PinnedFile> keepOpen() {
        return segment.file().keepOpen();
    }

    public void letClose() {
        segment.file().letClose();
    }
}
