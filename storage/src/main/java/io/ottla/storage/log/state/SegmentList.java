package io.ottla.storage.log.state;

import io.ottla.storage.checkpoint.SealedText;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentFacts;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;

/**
 * The content of {@value OwnFiles#LIST}.
 *
 * @param sizes by base offset
 * @param abortedChecksums those of the transaction indexes, by base offset, in lines that end with {@value #ABORTED}.
 *     A log with one segment has these lines too. The last segment's checksum holds only after a clean stop
 */
public record SegmentList(NavigableMap<Long, Integer> sizes, NavigableMap<Long, Integer> abortedChecksums) {
    static final String ABORTED = "aborted";
    private static final String REMOVED = "removed";

    /** The listed size of a lost segment. No segment with a batch is that short. */
    private static final int LOST_BYTES = 1;

    static SegmentList empty() {
        return new SegmentList(new TreeMap<>(), new TreeMap<>());
    }

    static SegmentList of(Segments segments) {
        return of(segments, 0, Long.MAX_VALUE);
    }

    /** The part of the list with the base offsets from the first to the last. */
    static SegmentList of(Segments segments, long firstOffset, long lastOffset) {
        SegmentList list = empty();
        for (LogSegment segment :
                segments.view().subList(segments.floor(firstOffset - 1) + 1, segments.floor(lastOffset) + 1)) {
            SegmentFacts facts = segment.facts();
            if (segments.count() > 1) {
                list.sizes.put(facts.baseOffset(), segment == segments.active() ? 0 : segment.sizeBytes());
            }
            if (facts.abortedEntries() > 0) {
                list.abortedChecksums.put(facts.baseOffset(), facts.abortedChecksum());
            }
        }
        return list;
    }

    /** The line that takes off the segments with base offsets from the first to the last. */
    static String removal(long firstOffset, long lastOffset) {
        return firstOffset + " " + lastOffset + " " + REMOVED;
    }

    static String line(long baseOffset, int sizeBytes) {
        return baseOffset + " " + sizeBytes;
    }

    void apply(String line) {
        apply(List.of(line.split(" ", -1)));
    }

    private void apply(List<String> words) {
        long offset = Long.parseLong(words.get(0));
        long value = Long.parseLong(words.get(1));
        switch (words.getLast()) {
            case REMOVED -> {
                sizes.subMap(offset, true, value, true).clear();
                abortedChecksums.subMap(offset, true, value, true).clear();
            }
            case ABORTED -> abortedChecksums.put(offset, (int) value);
            default -> sizes.put(offset, (int) value);
        }
    }

    /**
     * Lists a lost segment, before an empty one takes its place. If the broker ends before the ledger has the
     * damage, the next start finds that segment too short.
     */
    public void storeLost(long baseOffset, Disk disk, Path folder) throws IOException {
        if (sizes.getOrDefault(baseOffset, 0) == LOST_BYTES) {
            return;
        }
        sizes.put(baseOffset, LOST_BYTES);
        store(disk, folder);
    }

    /** Leaves out the segment after each gap in doubt, so that the next start doubts it again. */
    void leaveOutDoubted(LogHealth health) {
        health.doubtedGaps().forEach(gap -> sizes.remove(gap.toOffset()));
    }

    /** Fills an empty list, and forces it to disk. */
    public void storeAnew(Segments segments, NavigableSet<Long> lost, Disk disk, Path folder) throws IOException {
        of(segments).lines().forEach(this::apply);
        lost.subSet(segments.first().baseOffset(), segments.active().baseOffset())
                .forEach(offset -> sizes.put(offset, LOST_BYTES));
        store(disk, folder);
    }

    private void keepOnlyLost(List<String> names) {
        abortedChecksums.clear();
        sizes.values().removeIf(sizeBytes -> sizeBytes != LOST_BYTES);
        sizes.keySet().removeIf(offset -> !names.contains(SegmentFileName.of(offset, SegmentFileName.Kind.LOG)));
    }

    private void store(Disk disk, Path folder) throws IOException {
        try {
            AtomicFile.replace(disk, folder.resolve(OwnFiles.LIST), SealedText.format(lines()));
        } catch (ShortageException shortage) {
            overwriteList(disk, folder.resolve(OwnFiles.LIST), SealedText.format(lines()));
        }
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        sizes.forEach((baseOffset, sizeBytes) -> lines.add(line(baseOffset, sizeBytes)));
        abortedChecksums.forEach((baseOffset, checksum) -> lines.add(baseOffset + " " + checksum + " " + ABORTED));
        return lines;
    }

    public boolean isEmpty() {
        return sizes.isEmpty() && abortedChecksums.isEmpty();
    }

    public boolean isUpToDate(Segments segments) {
        SegmentList due = of(segments);
        return sizes.equals(due.sizes) && abortedChecksums.equals(due.abortedChecksums);
    }

    /**
     * Reads the list in a folder with these files. The result is empty if the list is missing or damaged.
     *
     * @param isKept false if another broker, such as Kafka, may have changed the log since. The list then keeps
     *     only the losses that an interrupted start has found
     */
    public static SegmentList take(Disk disk, Path folder, List<String> names, boolean isKept) throws IOException {
        SegmentList list = SegmentList.empty();
        List<List<String>> lines = names.contains(OwnFiles.LIST)
                ? AtomicFile.read(disk, folder.resolve(OwnFiles.LIST))
                        .flatMap(SealedText::parse)
                        .orElse(List.of())
                : List.of();
        boolean isReference = SegmentListChanges.isReference(lines);
        if (isReference) {
            SegmentListChanges.read(disk, folder, lines.getFirst()).forEach(list::apply);
        } else {
            lines.forEach(list::apply);
        }
        if (!isKept) {
            list.keepOnlyLost(names);
        }
        if (isReference || (!isKept && !lines.isEmpty())) {
            list.store(disk, folder);
        }
        if (names.contains(SegmentListChanges.NAME)) {
            disk.delete(folder.resolve(SegmentListChanges.NAME));
        }
        return list;
    }

    /** Replaces the file in one step, without an fsync. After a shortage, there may be no file. */
    static void write(Disk disk, Path folder, List<String> lines) throws IOException {
        Path path = folder.resolve(OwnFiles.LIST);
        if (lines.isEmpty()) {
            disk.delete(path);
            return;
        }
        Path next = folder.resolve(OwnFiles.LIST + ".tmp");
        try {
            // A kill may have left a longer one.
            disk.delete(next);
            try (DiskFile file = disk.open(next, Disk.Mode.CREATE)) {
                file.write(0, SealedText.format(lines));
            }
            disk.rename(next, path);
        } catch (ShortageException | NoSuchFileException fullOrDeleted) {
            disk.delete(next);
            overwriteList(disk, path, SealedText.format(lines));
        }
    }

    /** Uses the room of the last list. Without the fsync, a power failure could bring that one back. */
    private static void overwriteList(Disk disk, Path path, ByteBuffer text) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.WRITE)) {
            int sizeBytes = text.remaining();
            file.write(0, text);
            file.truncate(sizeBytes);
            file.force();
        } catch (ShortageException | NoSuchFileException fullOrDeleted) {
            disk.delete(path);
        }
    }
}
