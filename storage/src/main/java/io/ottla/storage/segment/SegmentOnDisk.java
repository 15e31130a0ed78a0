package io.ottla.storage.segment;

import io.ottla.storage.disk.Disk;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads a segment that no open log can be asked about. Uses its index if it has one, so it reads only a few pages. */
public record SegmentOnDisk(Disk disk, Path folder, long baseOffset) {
    private static final int OPEN_FILES = 2;

    /** The header of the last batch that can be read. Empty if the segment has none. */
    public Optional<RecordBatch> lastBatch() throws IOException {
        LogSegment segment = open();
        try {
            return segment.headerBefore(Long.MAX_VALUE);
        } finally {
            segment.close();
        }
    }

    /** The end position of the last readable batch that begins before {@code offset}; 0 if there is none. */
    public int bytesBefore(long offset) throws IOException {
        LogSegment segment = open();
        try {
            Optional<RecordBatch> last = segment.headerBefore(offset);
            return last.isEmpty()
                    ? 0
                    : segment.find(last.get().baseOffset())
                            .map(batch -> batch.endPosition())
                            .orElse(0);
        } finally {
            segment.close();
        }
    }

    private LogSegment open() throws IOException {
        int entries = sizeOf(SegmentFileName.Kind.OFFSET_INDEX) / IndexLayout.OFFSET.entrySize();
        var facts = new SegmentFacts(baseOffset, sizeOf(SegmentFileName.Kind.LOG), entries, 0, 0, 0);
        return new LogSegment(FilePool.forProbes(disk, OPEN_FILES), folder, facts, 0, 0);
    }

    private int sizeOf(SegmentFileName.Kind kind) throws IOException {
        long bytes =
                disk.stat(folder.resolve(SegmentFileName.of(baseOffset, kind))).sizeBytes();
        return Math.clamp(bytes, 0, Integer.MAX_VALUE);
    }
}
