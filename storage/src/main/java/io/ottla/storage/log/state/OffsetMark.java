package io.ottla.storage.log.state;

import io.ottla.storage.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/**
 * An offset in the name of an empty file in a log's folder. It needs no room, and changes in order with the segments' names.
 *
 * @param isStored false if the folder has no such file
 */
public record OffsetMark(String prefix, long offset, boolean isStored) {
    /** Finds the marks among the names of a log's files, the lowest first. A folder that was copied over another has several. */
    public static List<OffsetMark> in(List<String> names, String prefix) {
        return names.stream()
                .filter(name -> name.startsWith(prefix) && name.matches(prefix + "\\d{1,18}"))
                .map(name -> new OffsetMark(prefix, Long.parseLong(name.substring(prefix.length())), true))
                .sorted(Comparator.comparingLong(OffsetMark::offset))
                .toList();
    }

    /** Creates or renames the file, and returns the new mark. */
    public OffsetMark moveTo(long newOffset, Disk disk, Path folder) throws IOException {
        if (!isStored || newOffset != offset) {
            MarkFiles.moveMark(disk, folder.resolve(prefix + offset), folder.resolve(prefix + newOffset));
        }
        return new OffsetMark(prefix, newOffset, true);
    }

    public void delete(Disk disk, Path folder) throws IOException {
        disk.delete(folder.resolve(prefix + offset));
    }

    /** A mark of the same kind that has no file. */
    public OffsetMark inMemoryAt(long newOffset) {
        return new OffsetMark(prefix, newOffset, false);
    }
}
