package io.ottla.storage.disk.sim;

import static io.ottla.storage.disk.sim.SimulatedDisk.BAD_SECTOR_BYTES;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import java.util.Random;

/**
 * The content of one file on a {@link SimulatedDisk}: as it is in the page cache, and as it is on disk. Owned by that
 * disk.
 */
final class Inode {
    static final int PAGE_BYTES = 4096;
    private static final int SECTOR_BYTES = 512;

    final UsedBytes used = new UsedBytes();

    private byte[] cached;
    private int cachedBytes;
    private byte[] durable;
    private int durableBytes;
    private final BitSet dirtyPages = new BitSet();

    /** The cached bytes whose writeback has failed. They count as clean, so only a new write brings them to the disk. */
    private final BitSet dropped = new BitSet();

    /** The sectors that fail each read until they are written again, in units of {@link SimulatedDisk#BAD_SECTOR_BYTES}. */
    private final BitSet badSectors = new BitSet();

    private int failures;
    private boolean isFailureUntold;
    private long modifiedMs;
    private int handles;

    Inode(long nowMs) {
        this(new byte[0], nowMs);
    }

    private Inode(byte[] content, long nowMs) {
        this.cached = content;
        resize(content.length);
        this.durable = content.clone();
        this.durableBytes = content.length;
        this.modifiedMs = nowMs;
    }

    void countHandles(int change) {
        handles += change;
    }

    boolean isOpen() {
        return handles > 0;
    }

    int size() {
        return cachedBytes;
    }

    private void resize(int bytes) {
        cachedBytes = bytes;
        used.set(bytes);
    }

    long modifiedMs() {
        return modifiedMs;
    }

    /** The bytes that a reader can get. Those of a bad sector are inverted, so that they fail each check. */
    ByteBuffer content() {
        byte[] shown = badSectors.isEmpty() ? cached : cached.clone();
        for (int sector = badSectors.nextSetBit(0); sector >= 0; sector = badSectors.nextSetBit(sector + 1)) {
            for (int at = sector * BAD_SECTOR_BYTES;
                    at < Math.min(cachedBytes, (sector + 1) * BAD_SECTOR_BYTES);
                    at++) {
                shown[at] = (byte) ~shown[at];
            }
        }
        return ByteBuffer.wrap(shown, 0, cachedBytes);
    }

    /** The number of bytes from {@code position} up to the next bad sector; {@link Long#MAX_VALUE} if none follows. */
    long readableBytes(long position) {
        int sector = position < cachedBytes ? badSectors.nextSetBit((int) position / BAD_SECTOR_BYTES) : -1;
        return sector < 0 ? Long.MAX_VALUE : Math.max(0, (long) sector * BAD_SECTOR_BYTES - position);
    }

    /** The bytes from {@code position} on, {@code length} at most. */
    ByteBuffer read(long position, long length) {
        int start = (int) Math.min(position, cachedBytes);
        return ByteBuffer.wrap(cached, start, (int) Math.min(length, cachedBytes - start));
    }

    void write(long position, byte[] source, int length, long nowMs) {
        int end = Math.toIntExact(position + length);
        if (end > cached.length) {
            cached = Arrays.copyOf(cached, Math.max(end, cached.length * 2));
        }
        if (position > cachedBytes) {
            // A gap reads as zeros, even where a truncation has removed other bytes.
            Arrays.fill(cached, cachedBytes, (int) position, (byte) 0);
        }
        System.arraycopy(source, 0, cached, (int) position, length);
        resize(Math.max(cachedBytes, end));
        if (length > 0) {
            dropped.clear((int) position, end);
            badSectors.clear((int) position / BAD_SECTOR_BYTES, Math.ceilDiv(end, BAD_SECTOR_BYTES));
            dirtyPages.set((int) position / PAGE_BYTES, (end - 1) / PAGE_BYTES + 1);
        }
        modifiedMs = nowMs;
    }

    void truncate(long sizeBytes, long nowMs) {
        if (sizeBytes < cachedBytes) {
            dropped.clear((int) sizeBytes, cachedBytes);
            badSectors.clear(Math.ceilDiv((int) sizeBytes, BAD_SECTOR_BYTES), Integer.MAX_VALUE);
            resize((int) sizeBytes);
            modifiedMs = nowMs;
        }
    }

    void flipBit(long bit) {
        cached[(int) (bit >>> 3)] ^= (byte) (1 << (bit & 7));
        writeAll();
    }

    void breakSector(long position) {
        badSectors.set(Objects.checkIndex((int) position, cachedBytes) / BAD_SECTOR_BYTES);
        writeAll();
    }

    void healSectors() {
        badSectors.clear();
    }

    private void writeAll() {
        dropped.clear();
        durable = Arrays.copyOf(cached, cachedBytes);
        durableBytes = cachedBytes;
    }

    /** Lets the writeback of the dirty pages fail, if there are any. */
    void dropDirtyPages() {
        if (!dirtyPages.isEmpty()) {
            dirtyPages.stream().forEach(page -> dropped.set(page * PAGE_BYTES, (page + 1) * PAGE_BYTES));
            dropped.clear(cachedBytes, Integer.MAX_VALUE);
            dirtyPages.clear();
            failures++;
            isFailureUntold = true;
        }
    }

    /** The number of failures that a new descriptor is never told of. */
    int pastFailures() {
        return isFailureUntold ? failures - 1 : failures;
    }

    /** The number of all failures, for an fsync to report. */
    int tellFailures() {
        isFailureUntold = false;
        return failures;
    }

    void force() {
        byte[] written = Arrays.copyOf(cached, cachedBytes);
        for (int at = dropped.nextSetBit(0); at >= 0; at = dropped.nextSetBit(at + 1)) {
            written[at] = at < durableBytes ? durable[at] : 0;
        }
        durable = written;
        durableBytes = cachedBytes;
        dirtyPages.clear();
    }

    /** The file after the process was killed: the page cache survives, until the power fails. */
    Inode afterKill() {
        Inode copy = new Inode(modifiedMs);
        copy.cached = Arrays.copyOf(cached, cachedBytes);
        copy.resize(cachedBytes);
        // Both can share this array, because its bytes never change.
        copy.durable = durable;
        copy.durableBytes = durableBytes;
        copy.dirtyPages.or(dirtyPages);
        copy.dropped.or(dropped);
        copy.badSectors.or(badSectors);
        copy.failures = failures;
        copy.isFailureUntold = isFailureUntold;
        return copy;
    }

    /**
     * The file after a power failure: each page that was not forced has reached the disk whole, in part or not at all.
     */
    Inode afterPowerLoss(Random random) {
        int size = sizeAfterPowerLoss(random);
        byte[] content = new byte[size];
        System.arraycopy(durable, 0, content, 0, Math.min(size, durableBytes));
        for (int page = dirtyPages.nextSetBit(0); page >= 0; page = dirtyPages.nextSetBit(page + 1)) {
            int start = page * PAGE_BYTES;
            int keep = switch (random.nextInt(3)) {
                case 0 -> 0;
                case 1 -> SECTOR_BYTES * random.nextInt(PAGE_BYTES / SECTOR_BYTES);
                default -> PAGE_BYTES;
            };
            int end = Math.min(start + keep, Math.min(size, cachedBytes));
            if (end > start) {
                System.arraycopy(cached, start, content, start, end - start);
            }
        }
        Inode left = new Inode(content, modifiedMs);
        left.badSectors.or(badSectors.get(0, Math.ceilDiv(size, BAD_SECTOR_BYTES)));
        return left;
    }

    private int sizeAfterPowerLoss(Random random) {
        if (cachedBytes <= durableBytes) {
            return random.nextBoolean() ? cachedBytes : durableBytes;
        }
        return switch (random.nextInt(3)) {
            case 0 -> durableBytes;
            case 1 -> cachedBytes;
            default -> durableBytes + random.nextInt(cachedBytes - durableBytes);
        };
    }
}
