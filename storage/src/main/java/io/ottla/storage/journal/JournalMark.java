package io.ottla.storage.journal;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.Fsync;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The empty file {@code journaled-<base offset>-<id>} in a partition's folder. While it exists, the journal's entries
 * with this id belong to that segment, which may only grow.
 *
 * @param id a random number
 */
public record JournalMark(Path folder, long baseOffset, long id) {
    public static final String PREFIX = "journaled-";

    /** The marks in a folder with these files. */
    public static List<JournalMark> in(Path folder, List<String> names) {
        List<JournalMark> marks = new ArrayList<>(0);
        for (String name : names) {
            if (name.startsWith(PREFIX) && name.matches(PREFIX + "\\d{1,19}-\\p{XDigit}{1,16}")) {
                String[] parts = name.split("-", -1);
                marks.add(new JournalMark(
                        folder, Long.parseUnsignedLong(parts[1]), Long.parseUnsignedLong(parts[2], 16)));
            }
        }
        return marks;
    }

    Path path() {
        return folder.resolve(PREFIX + baseOffset + "-" + Long.toHexString(id));
    }

    Path segment() {
        return folder.resolve(SegmentFileName.of(baseOffset, SegmentFileName.Kind.LOG));
    }

    /** The caller forces the folder before the first entry. */
    public void create(Disk disk) throws IOException {
        disk.open(path(), Disk.Mode.CREATE).close();
    }

    /** Forces the segment, and deletes the mark. The caller forces the folder before it changes the segment's bytes. */
    public void remove(Disk disk) throws IOException {
        if (disk.exists(path())) {
            forceSegment(disk);
            disk.delete(path());
        }
    }

    /** Makes the entries so far needless. A deleted segment must then stay deleted, since it would lack their bytes. */
    public void forceSegment(Disk disk) throws IOException {
        try (DiskFile file = disk.open(segment(), Disk.Mode.WRITE)) {
            Fsync.dataOnce(file);
        } catch (NoSuchFileException deleted) {
            disk.forceDirectory(folder);
        }
    }
}
