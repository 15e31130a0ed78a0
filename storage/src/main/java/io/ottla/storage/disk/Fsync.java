package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Forces files that stay in use. When a writeback fails, Linux keeps the pages readable, counts them as clean, and never
 * writes them. Only the descriptors that were open are sure to be told, once. So an fsync is never repeated, and it
 * vouches only for bytes that were written while its descriptor was open.
 */
public final class Fsync {
    private static final int BLOCK_BYTES = 256 * 1024;

    private Fsync() {}

    public static void once(DiskFile file) throws FailedSyncException {
        try {
            file.force();
        } catch (IOException refused) {
            throw new FailedSyncException(refused);
        }
    }

    /** Forces a small file, unless it was deleted meanwhile. */
    public static void ifPresent(Disk disk, Path path) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.WRITE)) {
            once(file);
        } catch (NoSuchFileException deletedMeanwhile) {
            // It is no longer needed.
        }
    }

    /** See {@link DiskFile#forceData}. */
    public static void dataOnce(DiskFile file) throws FailedSyncException {
        try {
            file.forceData();
        } catch (IOException refused) {
            throw new FailedSyncException(refused);
        }
    }

    /** Writes the bytes from {@code from} to {@code to} (exclusive) again, so that the next fsync vouches for them. Bad sectors stay as they are. */
    public static void rewrite(DiskFile file, long from, long to) throws IOException {
        rewrite(file, from, to, BLOCK_BYTES, (_, _) -> {});
    }

    private interface BeforeWrite {
        /** Gets the range that has just been read. */
        void accept(long from, long to);
    }

    private static void rewrite(DiskFile file, long from, long to, int blockBytes, BeforeWrite beforeWrite)
            throws IOException {
        ByteBuffer block = ByteBuffer.allocate(Math.clamp(to - from, 0, blockBytes));
        long end = Math.min(to, file.size());
        for (long position = from; position < end; ) {
            block.clear().limit((int) Math.min(block.capacity(), end - position));
            long next = position + Sectors.readUpToError(file, position, block);
            boolean isShort = block.hasRemaining();
            beforeWrite.accept(position, next);
            file.write(position, block.flip());
            position = isShort ? Sectors.nextReadable(file, next, end) : next;
        }
    }

    /**
     * Forces the bytes from {@code position} on, which an earlier process has written.
     *
     * @param hasFailed true if a writeback of the file may have failed, and its error was taken
     */
    public static void inherited(Disk disk, Path path, long position, boolean hasFailed) throws IOException {
        boolean needsNewPages = hasFailed;
        try (DiskFile file = disk.open(path, Disk.Mode.WRITE)) {
            rewrite(file, position, file.size());
            once(file);
        } catch (FailedSyncException maybeOfEarlierProcess) {
            needsNewPages = true;
        }
        if (needsNewPages) {
            throughNewPages(disk, path, position);
        }
    }

    /**
     * Evicts the pages from {@code position} on, writes their bytes again, and forces them. Call this after an fsync, since
     * dirty pages cannot be evicted.
     *
     * <p>A write into the pages of a failed writeback is not enough. ext4 then writes the blocks, and the fsync succeeds,
     * but the blocks stay marked as unwritten. So they read as zeros once the pages have left the cache.
     */
    public static void throughNewPages(Disk disk, Path path, long position) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.WRITE)) {
            long size = file.size();
            // Linux evicts only whole pages. These can be as large as a chunk, and the last may reach past the file's
            // end.
            long from = position < size ? position - position % PageCache.CHUNK_BYTES : size;
            rewrite(
                    file,
                    from,
                    size,
                    PageCache.CHUNK_BYTES,
                    (start, end) -> disk.pages().evict(path, start, end == size ? end + PageCache.CHUNK_BYTES : end));
            once(file);
        }
    }
}
