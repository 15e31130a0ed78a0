package io.ottla.storage.log.recovery;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.Sectors;
import io.ottla.storage.log.CutRecords;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentEnd;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.storage.segment.SegmentFileName.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Ends a log before bytes that the disk cannot read. A truncation would destroy these bytes, although the read error may
 * pass. So the whole file is set aside, and a copy of its readable start takes its place:
 *
 * <pre>
 *   1. copy     0.log, up to the last good batch  ──►  0.log.readable
 *   2. rename   0.log                             ──►  0.log.cut-&lt;time&gt;
 *   3. rename   0.log.readable                    ──►  0.log
 * </pre>
 *
 * <p>After a crash, the next start deletes the copy if step 2 is missing, and otherwise does step 3.
 */
final class UnreadableEnd {
    private static final String COPY_SUFFIX = ".readable";

    private final Disk disk;
    private final Path file;
    private final LogSegment segment;
    private final SegmentEnd end;

    private UnreadableEnd(Disk disk, Path file, LogSegment segment, SegmentEnd end) {
        this.disk = disk;
        this.file = file;
        this.segment = segment;
        this.end = end;
    }

    /**
     * Checks the bytes after the last good batch of a segment. Empty if the disk delivers all of them.
     *
     * @throws IOException if the read error is probably no bad sector, so that the next start can keep the records
     */
    static Optional<UnreadableEnd> find(Disk disk, Path folder, LogSegment segment, SegmentEnd end) throws IOException {
        Path file = folder.resolve(SegmentFileName.of(segment.baseOffset(), Kind.LOG));
        try (DiskFile opened = disk.open(file, Disk.Mode.READ)) {
            if (!Sectors.isReadableFrom(opened, end.position())) {
                Sectors.requireReadableFolder(disk, folder);
                return Optional.of(new UnreadableEnd(disk, file, segment, end));
            }
        }
        if (end.isReadError()) {
            throw new IOException("the disk has refused to read " + file + ", and then delivered the same bytes");
        }
        return Optional.empty();
    }

    void setAside(CutRecords cut) throws IOException {
        Path copy = file.resolveSibling(file.getFileName() + COPY_SUFFIX);
        CutRecords.copy(
                disk, copy, end.position(), (position, block) -> segment.readAround(Math.toIntExact(position), block));
        segment.close();
        cut.setAside(
                segment.baseOffset(),
                "the disk cannot read to its end, so that the log ends at offset " + end.nextOffset());
        disk.forceDirectory(file.getParent());
        disk.rename(copy, file);
        disk.forceDirectory(file.getParent());
        segment.cutOff(end);
    }

    /** Clears up after an interrupted {@link #setAside} in a folder with these files. Returns the names afterwards. */
    static List<String> finishInterrupted(Disk disk, Path folder, List<String> names) throws IOException {
        boolean hasChanged = false;
        for (String name : names) {
            if (name.endsWith(".log" + COPY_SUFFIX)) {
                String original = name.substring(0, name.length() - COPY_SUFFIX.length());
                if (names.contains(original)) {
                    disk.delete(folder.resolve(name));
                } else {
                    disk.rename(folder.resolve(name), folder.resolve(original));
                }
                disk.forceDirectory(folder);
                hasChanged = true;
            }
        }
        return hasChanged ? disk.list(folder) : names;
    }
}
