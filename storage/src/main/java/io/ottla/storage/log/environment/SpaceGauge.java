package io.ottla.storage.log.environment;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.SpaceReserve;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells if a data folder has room for more records. A part of the volume is kept in reserve for the metadata log,
 * checkpoints, index files and compaction, so clients' records are refused first. They are accepted again when there is
 * more room.
 *
 * <pre>
 *   room          ──less than the reserve is free─────────► short of room
 *   short of room ──more than 1.25 × the reserve is free──► room
 * </pre>
 *
 * <p>The free space is read once a second. It is read earlier if much is written, or if there is no room. Owned by one
 * thread.
 */
public final class SpaceGauge {
    private static final long MEASURE_EVERY_MS = 1_000;
    private static final long MEASURE_WHILE_SHORT_MS = 100;

    /**
     * The free space is read again when this gauge has admitted a 16th of the space above the reserve. Other programs
     * write to the volume, too, and the gauge does not count their bytes.
     */
    private static final int TRUST = 16;

    private static final Logger LOG = LoggerFactory.getLogger(SpaceGauge.class);

    private final Disk disk;
    private final Path folder;
    private final SpaceReserve reserve;
    /** The number of bytes that may still be admitted before the free space is read again. */
    private long trustedBytes;

    private long trustedUntilMs = Long.MIN_VALUE;
    private boolean isShort;
    private Consumer<Disk.Space> readings = _ -> {};

    /** The free space above the reserve when it was last read. */
    private long freeBytes;
    /** The number of bytes that coordinators may still write while clients may not. */
    private long bytesForCoordinators;

    public SpaceGauge(Disk disk, Path folder, SpaceReserve reserve) {
        this.disk = disk;
        this.folder = folder;
        this.reserve = reserve;
    }

    /** Passes each reading of the free space on. */
    void tell(Consumer<Disk.Space> listener) {
        readings = listener;
    }

    /** True if {@code bytes} more may be written. The gauge counts them as written, so the caller must write them. */
    public boolean admits(long bytes, long nowMs) {
        // The clock may have been set back since the last measurement.
        boolean trusted = nowMs < trustedUntilMs && trustedUntilMs - nowMs <= MEASURE_EVERY_MS;
        if (!trusted || (!isShort && bytes > trustedBytes)) {
            measure(bytes, nowMs);
        }
        trustedBytes -= bytes;
        return !isShort;
    }

    /**
     * Like {@link #admits}, for records of coordinators. These records may use most of the reserve. If they were
     * refused, no client could join a group or end a transaction.
     */
    public boolean admitsCoordinators(long bytes, long nowMs) {
        if (admits(bytes, nowMs)) {
            return true;
        }
        boolean admitted = bytes <= bytesForCoordinators;
        bytesForCoordinators -= admitted ? bytes : 0;
        return admitted;
    }

    /**
     * Like {@link #admits}, for the copy of a moving log. Several copies may fill the folder at once, each with a gauge
     * of its own. So the free space is read every time.
     */
    public boolean admitsCopy(long bytes, long nowMs) {
        measure(bytes, nowMs);
        return !isShort;
    }

    /** True if there is too little space to start an operation that needs much of it. */
    public boolean isShort(long nowMs) {
        return !admits(0, nowMs);
    }

    /** True if about {@code bytes} fit above the reserve. They do not count as written. */
    public boolean hasRoomFor(long bytes, long nowMs) {
        return !isShort(nowMs) && bytes <= freeBytes;
    }

    /** Notes that the disk has refused a write for lack of space. */
    public void noteFull(long nowMs) {
        if (!isShort) {
            LOG.warn(
                    "The log directory {} is full and accepts no records. Delete topics, shorten their retention, or "
                            + "enlarge the disk",
                    folder);
        }
        isShort = true;
        bytesForCoordinators = 0;
        trustedUntilMs = nowMs + MEASURE_WHILE_SHORT_MS;
    }

    /** Reads the room that a compaction may take now. Unlike the other methods, any thread may call it. */
    public long roomForCompaction() {
        return reserve.roomForCompaction(space());
    }

    private Disk.Space space() {
        try {
            return disk.space(folder);
        } catch (IOException unknown) {
            // While the free space is unknown, writes are allowed.
            return new Disk.Space(Long.MAX_VALUE, Long.MAX_VALUE);
        }
    }

    private void measure(long bytes, long nowMs) {
        Disk.Space space = space();
        readings.accept(space);
        long reserved = reserve.bytesOf(space.totalBytes());
        long free = space.usableBytes() - (isShort ? reserved + reserved / 4 : reserved);
        boolean wasShort = isShort;
        isShort = free < bytes;
        freeBytes = free;
        trustedBytes = Math.max(bytes, free / TRUST);
        bytesForCoordinators = space.usableBytes() - reserve.lastBytesOf(space.totalBytes());
        trustedUntilMs = nowMs + (isShort ? MEASURE_WHILE_SHORT_MS : MEASURE_EVERY_MS);
        if (isShort && !wasShort) {
            LOG.warn(
                    "The log directory {} has only {} bytes left, and {} are reserved (ottla.disk.reserve.bytes): "
                            + "clients' records are refused. Delete topics, shorten their retention, or enlarge "
                            + "the disk",
                    folder,
                    space.usableBytes(),
                    reserved);
        } else if (wasShort && !isShort) {
            LOG.info("The log directory {} accepts records again: {} bytes are free", folder, space.usableBytes());
        }
    }
}
