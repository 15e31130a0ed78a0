package io.ottla.storage.segment;

import io.ottla.storage.disk.PageCache;
import io.ottla.storage.disk.Preload.FileEnd;
import io.ottla.storage.disk.WrittenRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/** The files of a segment in the {@link PageCache}. Used by the segment's thread. */
public record SegmentPages(LogSegment segment) {
    private static final int INDEX_BLOCK_BYTES = 128 << 10;

    /**
     * Asks the kernel, and never waits for the disk. Readers from {@code offset} up to the result find their place and
     * {@code readBytes} in memory. The result is {@code offset} itself if something is missing.
     *
     * @param aheadBytes how far to look for later readers
     */
    public long cachedUpTo(long offset, int readBytes, int aheadBytes) throws IOException {
        if (lacksIndex()) {
            return offset;
        }
        SparseIndex index = index();
        int first = index.floor(offset - segment.baseOffset());
        long from = first < 0 ? 0 : index.value(first);
        for (int last : new int[] {Math.max(first, index.floorByValue(from + aheadBytes)) + 1, first + 1}) {
            boolean isAtEnd = last >= index.entries();
            long to = isAtEnd ? Long.MAX_VALUE : (long) index.value(last) + readBytes;
            if (!pages().lacks(segment.file().path(), from, Math.min(to, segment.sizeBytes()))) {
                return isAtEnd ? Long.MAX_VALUE : segment.baseOffset() + index.key(last) + 1;
            }
        }
        return offset;
    }

    /** Brings the whole offset index into memory, so that no search in it waits. By default, it has up to 2 MiB. */
    public void loadIndex() throws IOException {
        if (lacksIndex()) {
            ByteBuffer block = ByteBuffer.allocate((int) Math.min(INDEX_BLOCK_BYTES, index().bytesInFile()));
            for (long position = 0; position < index().bytesInFile(); position += block.capacity()) {
                index().file().read(position, block.clear());
            }
        }
    }

    /** True once after a slice of the segment could not be read, although its records counted as cached. */
    public boolean takeFailedRead() {
        return segment.file().takeFailedRead();
    }

    /** See {@link PageCache#readHistory}. */
    public void readHistory(long from, long to) {
        pages().readHistory(segment.file().path(), from, to);
    }

    /** Calls {@link PageCache#wroteHistory} for the segment's last bytes. */
    public void wroteHistory(int bytes) {
        pages().wroteHistory(segment.file().path(), segment.sizeBytes() - bytes, segment.sizeBytes());
    }

    /** The steps of the log file that were completed since it had this size. */
    public WrittenRange writtenSince(int sizeBefore) {
        return WrittenRange.of(segment.file().advised(), sizeBefore, segment.sizeBytes());
    }

    /** The pages that {@link LogSegment#finish} writes to. */
    public List<FileEnd> usedByRoll() {
        return List.of(FileEnd.forAppend(index().file().path()), FileEnd.forAppend(timeIndexFile()));
    }

    private Path timeIndexFile() {
        return segment.indexes().times().file().path();
    }

    private boolean lacksIndex() {
        return pages().lacks(index().file().path(), 0, index().bytesInFile());
    }

    private SparseIndex index() {
        return segment.batches().index();
    }

    private PageCache pages() {
        return segment.file().pool().disk().pages();
    }
}
