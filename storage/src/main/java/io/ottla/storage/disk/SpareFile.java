package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that only occupies room, to give it up when the volume is full. It does so in small pieces, since the program
 * that has filled the volume may take whatever becomes free. Its content means nothing, so several threads may use it.
 */
final class SpareFile {
    private static final long BYTES_MAX = 4 << 20;

    /** The file takes this part of a small volume. */
    private static final int SHARE = 128;

    private static final int GROWTH_BYTES = 256 << 10;
    private static final int PIECE_BYTES = 16 << 10;
    private static final Logger LOG = LoggerFactory.getLogger(SpareFile.class);

    private final Disk disk;
    private final Path path;
    private volatile boolean isWhole;
    private volatile boolean isInUse;

    SpareFile(Disk disk, Path path) {
        this.disk = disk;
        this.path = path;
    }

    /** Lets the file grow by a step, unless it is whole or the volume is nearly full. */
    void grow() {
        if (isWhole) {
            return;
        }
        try {
            Disk.Space space = disk.space(path.getParent());
            long wantedBytes = Math.min(BYTES_MAX, space.totalBytes() / SHARE);
            if (space.usableBytes() >= 2 * wantedBytes) {
                growTowards(wantedBytes);
            }
        } catch (IOException refused) {
            LOG.debug("Cannot write {}; trying again later", path, refused);
        }
    }

    private void growTowards(long wantedBytes) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.CREATE)) {
            long sizeBytes = file.size();
            // A file system that compresses would keep no room for zeros.
            byte[] noise = new byte[Math.clamp(wantedBytes - sizeBytes, 0, GROWTH_BYTES)];
            new SplittableRandom(sizeBytes).nextBytes(noise);
            file.write(sizeBytes, ByteBuffer.wrap(noise));
            if (file.size() >= wantedBytes) {
                isWhole = true;
                isInUse = false;
            }
        }
    }

    /** Frees a piece. Returns false if nothing is left. */
    boolean shrink() throws IOException {
        long sizeBytes = disk.stat(path).sizeBytes();
        if (sizeBytes == 0) {
            return false;
        }
        if (!isInUse) {
            LOG.warn(
                    "The volume of {} is full. The metadata log goes on in the {} bytes that this file has kept for"
                            + " it, and the node stops when they are used up. Free some space",
                    path,
                    sizeBytes);
        }
        isInUse = true;
        isWhole = false;
        try (DiskFile file = disk.open(path, Disk.Mode.WRITE)) {
            file.truncate(Math.max(0, sizeBytes - PIECE_BYTES));
            // A journal hands out freed blocks only after its commit.
            file.force();
        }
        return true;
    }
}
