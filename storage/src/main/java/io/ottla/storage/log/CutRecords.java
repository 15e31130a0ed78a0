package io.ottla.storage.log;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.Sectors;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentEnd;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.storage.segment.SegmentFileName.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the records that {@code LogRecovery} removes from a damaged log. Producers may have got an acknowledgement for
 * these records. They are kept in files whose names end with {@code .cut-<time>}. The files stay in the partition's
 * folder until the partition is deleted. A warning names each file. Each recovery uses its own instance.
 */
public final class CutRecords {
    private static final Logger LOG = LoggerFactory.getLogger(CutRecords.class);
    private static final int BLOCK_BYTES = 256 * 1024;
    public static final String MARK = ".cut-";

    private final Disk disk;
    private final Path folder;
    private final long nowMs;

    public CutRecords(Disk disk, Path folder, long nowMs) {
        this.disk = disk;
        this.folder = folder;
        this.nowMs = nowMs;
    }

    /**
     * Cuts off the bytes after the last good batch of a segment.
     *
     * @param keepCopy true to copy the bytes to a {@code .cut-<time>} file first. An unfinished append needs no copy
     */
    public void cutOff(LogSegment segment, SegmentEnd end, boolean keepCopy) throws IOException {
        String copied = "";
        if (keepCopy) {
            Path kept = pathOf(end.nextOffset());
            copy(segment, end, kept);
            copied = ". They are kept in " + kept;
        }
        LOG.warn(
                "Truncating {} bytes from {} at position {}: {}{}",
                end.bytesAfter(),
                folder.resolve(SegmentFileName.of(segment.baseOffset(), Kind.LOG)),
                end.position(),
                end.damage(),
                copied);
        segment.cutOff(end);
    }

    private void copy(LogSegment segment, SegmentEnd end, Path kept) throws IOException {
        copy(
                disk,
                kept,
                end.bytesAfter(),
                (position, block) -> segment.readAround(end.position() + Math.toIntExact(position), block));
    }

    /** The source of a copy. */
    public interface Source {
        int read(long position, ByteBuffer block) throws IOException;
    }

    /** Writes {@code bytes} bytes of {@code source} to a new file, and syncs it. */
    public static void copy(Disk disk, Path kept, long bytes, Source source) throws IOException {
        requireRoom(disk, kept.getParent(), bytes);
        try (DiskFile copy = disk.open(kept, Disk.Mode.CREATE)) {
            ByteBuffer block = ByteBuffer.allocate((int) Math.min(BLOCK_BYTES, bytes));
            long done = 0;
            while (done < bytes) {
                block.clear().limit((int) Math.min(block.capacity(), bytes - done));
                int read = source.read(done, block);
                if (read <= 0) {
                    break;
                }
                copy.write(done, block.flip());
                done += read;
            }
            copy.force();
        } catch (IOException refused) {
            disk.delete(kept);
            throw refused;
        }
        disk.forceDirectory(kept.getParent());
    }

    /** Fails if the copy would fill up the disk. */
    public static void requireRoom(Disk disk, Path folder, long bytes) throws IOException {
        Disk.Space space = disk.space(folder);
        if (space.usableBytes() - SpaceReserve.DEFAULT.lastBytesOf(space.totalBytes()) < bytes) {
            throw new DiskFullException(folder + " has no room to keep " + bytes + " bytes of records", null);
        }
    }

    /**
     * Takes a whole segment out of the log, by renaming its closed {@code .log} file.
     *
     * @param reason continues "the file, which"
     */
    public void setAside(long baseOffset, String reason) throws IOException {
        Path file = folder.resolve(SegmentFileName.of(baseOffset, Kind.LOG));
        Path kept = pathOf(baseOffset);
        disk.rename(file, kept);
        LOG.warn("Renamed {}, which {}, to {}", file, reason, kept);
    }

    /**
     * Copies the {@code .cut-<time>} files of a log that moves to another data folder.
     *
     * @throws StorageFailure when they cannot be written, or cannot be read because too many files are open
     * @throws UncheckedIOException when they cannot be read for another reason
     */
    public static void copyAll(Disk disk, Path from, Path to) {
        for (String name : namesIn(disk, from)) {
            Path target = to.resolve(name);
            try (DiskFile source = disk.open(from.resolve(name), Disk.Mode.READ)) {
                copyTo(target, disk, from, source);
            } catch (NoSuchFileException expired) {
                LOG.debug("{} was deleted while its log moved", name);
            } catch (IOException unreadable) {
                throw unreadable(from, unreadable);
            }
        }
    }

    private static void copyTo(Path target, Disk disk, Path from, DiskFile source) throws IOException {
        long bytes = source.size();
        try {
            copy(disk, target, bytes, (position, block) -> readFrom(disk, from, source, position, block));
        } catch (IOException refused) {
            throw StorageFailure.of(target.toAbsolutePath().getParent().getParent(), "copying " + target, refused);
        }
    }

    private static int readFrom(Disk disk, Path from, DiskFile source, long position, ByteBuffer block) {
        try {
            return Sectors.readToReplace(disk, from, source, position, block);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static List<String> namesIn(Disk disk, Path folder) {
        try {
            return disk.list(folder).stream()
                    .filter(name -> name.contains(MARK))
                    .toList();
        } catch (IOException unreadable) {
            throw unreadable(folder, unreadable);
        }
    }

    private static RuntimeException unreadable(Path folder, IOException cause) {
        return cause instanceof ShortageException shortage
                ? new Shortage(folder.toAbsolutePath().getParent(), "reading " + folder, shortage)
                : new UncheckedIOException(cause);
    }

    private Path pathOf(long firstOffset) {
        return folder.resolve(SegmentFileName.of(firstOffset, Kind.LOG) + MARK + nowMs);
    }
}
