package io.ottla.storage.log.state;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.ShortageException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * The empty file {@code first-segment-<offset>}, which names the first segment of a replica that has rolled.
 *
 * <p>The list of segments names it too, but a power failure can take the list's contents. Without either, a lost first
 * segment would pass for retention, and the other replicas would follow the later start.
 */
public final class FirstSegmentMark {
    public static final String PREFIX = "first-segment-";
    public static final long NONE = Long.MAX_VALUE;

    private final LogState log;
    private long baseOffset;

    FirstSegmentMark(LogState log, long baseOffset) {
        this.log = log;
        this.baseOffset = baseOffset;
    }

    /**
     * Returns the marked offset in a folder with these files, or {@link #NONE}.
     *
     * @param isKept false if another broker, such as Kafka, may have changed the log since. The mark is then deleted
     */
    public static long take(Disk disk, Path folder, List<String> names, boolean isKept) throws IOException {
        List<Long> marked = names.stream()
                .filter(name -> name.startsWith(PREFIX) && name.matches(PREFIX + "\\d{1,18}"))
                .map(name -> Long.parseLong(name.substring(PREFIX.length())))
                .sorted()
                .toList();
        // A folder that was copied over an older one has several.
        long kept = isKept && !marked.isEmpty() ? marked.getLast() : NONE;
        for (long offset : marked) {
            if (offset != kept) {
                disk.delete(folder.resolve(PREFIX + offset));
                disk.forceDirectory(folder);
            }
        }
        return kept;
    }

    boolean exists() {
        return baseOffset != NONE;
    }

    /** After a shortage, the log has no mark until the next call. */
    void moveTo(long offset) throws IOException {
        if (offset == baseOffset) {
            return;
        }
        Disk disk = log.environment.disk();
        Path former = log.folder.resolve(PREFIX + baseOffset);
        try {
            if (offset == NONE) {
                disk.delete(former);
            } else {
                OwnFiles.moveMark(disk, former, log.folder.resolve(PREFIX + offset));
            }
            baseOffset = offset;
        } catch (ShortageException | NoSuchFileException fullOrDeleted) {
            disk.delete(former);
            baseOffset = NONE;
        }
    }
}
