package io.ottla.storage.log;

import io.ottla.storage.checkpoint.SealedText;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.ShortageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The file {@value #FILE_NAME} in the folder of a log that has other replicas and several segments. It has a line with
 * the base offset and the size of each segment. The last segment still grows, and is listed with size 0. A start
 * compares the folder with the list. The offsets alone would not show a loss, since compaction leaves gaps, too.
 *
 * <p>The list may be missing, but it never names records that the log has removed on purpose: the log deletes the list
 * first, and writes a new one afterwards. This needs no fsync, because file systems keep the order of changes to names.
 * It also works on a full disk, where retention could not wait for a list in the data folder's ledger.
 */
final class SegmentList {
    static final String FILE_NAME = "segment-list";

    private SegmentList() {}

    /** The sizes of the segments by base offset; empty if the file is missing or damaged. */
    static NavigableMap<Long, Integer> read(Disk disk, Path folder) throws IOException {
        NavigableMap<Long, Integer> sizes = new TreeMap<>();
        for (List<String> words : AtomicFile.read(disk, folder.resolve(FILE_NAME))
                .flatMap(SealedText::parse)
                .orElse(List.of())) {
            sizes.put(Long.parseLong(words.get(0)), Integer.parseInt(words.get(1)));
        }
        return sizes;
    }

    /** The content that the list of these segments has. */
    static NavigableMap<Long, Integer> of(Segments segments) {
        NavigableMap<Long, Integer> sizes = new TreeMap<>();
        if (segments.count() > 1) {
            segments.all().forEach(segment -> sizes.put(segment.baseOffset(), segment.sizeBytes()));
            sizes.put(segments.active().baseOffset(), 0);
        }
        return sizes;
    }

    /** Deletes the list. Call this before a segment is removed or replaced. */
    static void drop(LogState log) throws IOException {
        log.listedSegments = 0;
        log.environment.disk().delete(log.folder.resolve(FILE_NAME));
    }

    /** Writes the list, if the segments have changed. After a shortage, the log has none until they change again. */
    static void update(LogState log) throws IOException {
        if (log.listedSegments == log.segments.count() || !log.health.isWatched()) {
            return;
        }
        drop(log);
        log.listedSegments = log.segments.count();
        List<String> lines = new ArrayList<>();
        of(log.segments).forEach((baseOffset, sizeBytes) -> lines.add(baseOffset + " " + sizeBytes));
        if (!lines.isEmpty()) {
            Path path = log.folder.resolve(FILE_NAME);
            try (DiskFile file = log.environment.disk().open(path, Disk.Mode.CREATE)) {
                file.write(0, SealedText.format(lines));
            } catch (ShortageException shortage) {
                log.environment.disk().delete(path);
            }
        }
    }
}
