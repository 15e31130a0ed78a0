package io.ottla.storage.log;

import io.ottla.storage.checkpoint.SealedText;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentFacts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
 *
 * @param sizes by base offset
 * @param abortedChecksums those of the transaction indexes, by base offset, in lines that end with {@value #ABORTED}.
 *     A log with one segment has these lines too. The last segment's checksum holds only after a clean stop
 */
record SegmentList(NavigableMap<Long, Integer> sizes, Map<Long, Integer> abortedChecksums) {
    static final String FILE_NAME = "segment-list";

    private static final String ABORTED = "aborted";

    /** Reads the list, which is empty if the file is missing or damaged. */
    static SegmentList read(Disk disk, Path folder) throws IOException {
        SegmentList list = new SegmentList(new TreeMap<>(), new TreeMap<>());
        for (List<String> words : AtomicFile.read(disk, folder.resolve(FILE_NAME))
                .flatMap(SealedText::parse)
                .orElse(List.of())) {
            Map<Long, Integer> values = words.getLast().equals(ABORTED) ? list.abortedChecksums : list.sizes;
            values.put(Long.parseLong(words.get(0)), Integer.parseInt(words.get(1)));
        }
        return list;
    }

    /** The content that the list of these segments has. */
    static SegmentList of(Segments segments) {
        NavigableMap<Long, Integer> sizes = new TreeMap<>();
        if (segments.count() > 1) {
            segments.all().forEach(segment -> sizes.put(segment.baseOffset(), segment.sizeBytes()));
            sizes.put(segments.active().baseOffset(), 0);
        }
        Map<Long, Integer> checksums = new TreeMap<>();
        for (LogSegment segment : segments.all()) {
            SegmentFacts facts = segment.facts();
            if (facts.abortedEntries() > 0) {
                checksums.put(facts.baseOffset(), facts.abortedChecksum());
            }
        }
        return new SegmentList(sizes, checksums);
    }

    /** Deletes the list. Call this before a segment is removed or replaced. */
    static void drop(LogState log) throws IOException {
        log.listedSegments = 0;
        log.environment.disk().delete(log.folder.resolve(FILE_NAME));
    }

    /** Adds the last segment's aborted transactions, when the log is closed. */
    static void complete(LogState log) throws IOException {
        if (log.segments.active().facts().abortedEntries() > 0) {
            log.listedSegments = 0;
            update(log);
        }
    }

    /** Writes the list, if the segments have changed. After a shortage, the log has none until they change again. */
    static void update(LogState log) throws IOException {
        if (log.listedSegments == log.segments.count() || !log.health.isWatched()) {
            return;
        }
        drop(log);
        log.listedSegments = log.segments.count();
        List<String> lines = new ArrayList<>();
        SegmentList list = of(log.segments);
        list.sizes.forEach((baseOffset, sizeBytes) -> lines.add(baseOffset + " " + sizeBytes));
        list.abortedChecksums.forEach((baseOffset, checksum) -> lines.add(baseOffset + " " + checksum + " " + ABORTED));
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
