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
        ByteBuffer block = ByteBuffer.allocate(Math.clamp(to - from, 0, BLOCK_BYTES));
        long end = Math.min(to, file.size());
        for (long position = from; position < end; ) {
            block.clear().limit((int) Math.min(block.capacity(), end - position));
            long next = position + Sectors.readUpToError(file, position, block);
            boolean isShort = block.hasRemaining();
            file.write(position, block.flip());
            position = isShort ? Sectors.nextReadable(file, next, end) : next;
        }
    }

    /** Forces the bytes from {@code position} on, which an earlier process has written. */
    public static void inherited(Disk disk, Path path, long position) throws IOException {
        try {
            rewriteAndForce(disk, path, position);
        } catch (FailedSyncException maybeOfEarlierProcess) {
            rewriteAndForce(disk, path, position);
        }
    }

    private static void rewriteAndForce(Disk disk, Path path, long position) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.WRITE)) {
            rewrite(file, position, file.size());
            once(file);
        }
    }
}
