package io.ottla.storage.log.state;

import io.ottla.storage.checkpoint.SealedText;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.Fsync;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.segment.SegmentFacts;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * The segments that a replica's log must have. A listed segment without its file is lost, and a file that the list does
 * not name is no part of the log. Offsets alone show neither, since compaction leaves gaps and merges segments.
 *
 * <p>The file {@code segment-list} is a series of {@link SealedText}s, whose lines change the list in their order:
 *
 * <pre>
 *   -2 0 aborted       the list is complete; earlier releases take this line for a checksum, and drop it
 *   0 1048576          the segment at offset 0 has 1048576 bytes
 *   700 52000 980      the same for a segment that was swapped in, whose last batch ends at offset 980
 *   700 -5183 aborted  the checksum of its transaction index
 *   1000 0             the last segment, which still grows; its checksum holds only after a clean stop
 *   0 699 removed      takes the segments with these base offsets off the list
 * </pre>
 *
 * <p>Each change is appended, and the file is written anew when most of its lines are obsolete. For one thread at a time.
 */
public final class SegmentList {
    private static final String COMPLETE = "-2 0 aborted";
    private static final int SLACK_BYTES = 64 * 1024;
    private static final int BYTES_PER_SEGMENT_MAX = 256;

    private final NavigableMap<Long, Entry> entries = new TreeMap<>();
    private final NavigableMap<Long, Integer> abortedChecksums = new TreeMap<>();
    private boolean isComplete;

    /** 0 if the file is missing or torn, so that the next write must be the whole list. */
    private long fileBytes;

    /** @param endOffset tells two versions of a compacted segment apart if they have the same size */
    public record Entry(int sizeBytes, long endOffset) {
        private static final long ANY_END = -1;

        /** The last segment. */
        public static final Entry GROWING = ofSize(0);

        /** A segment whose records are lost. No segment with a batch is that short. */
        public static final Entry LOST = ofSize(1);

        /** A segment that was found without a list, and may lack records at its end. */
        public static final Entry UNVERIFIED = ofSize(-1);

        public static Entry ofSize(int sizeBytes) {
            return new Entry(sizeBytes, ANY_END);
        }

        public boolean wasSwappedIn() {
            return endOffset != ANY_END;
        }

        /** True if the listed segment can end at {@code offset}. */
        public boolean mayEndAt(long offset, long nextBaseOffset) {
            return wasSwappedIn() ? offset == endOffset : offset <= nextBaseOffset;
        }

        String lineAt(long baseOffset) {
            return baseOffset + " " + sizeBytes + (wasSwappedIn() ? " " + endOffset : "");
        }
    }

    /** Reads the list in a folder with these files. The list is empty if its file is missing or damaged. */
    public static SegmentList read(Disk disk, Path folder, List<String> names) throws IOException {
        SegmentList list = new SegmentList();
        if (names.contains(SegmentFileName.LIST)) {
            ByteBuffer content =
                    AtomicFile.read(disk, folder.resolve(SegmentFileName.LIST)).orElse(ByteBuffer.allocate(0));
            SealedText.Series series = SealedText.parseSeries(content.duplicate());
            boolean isReference =
                    series.lines().size() == 1 && series.lines().getFirst().startsWith("-1 ");
            list.apply(isReference ? referredLines(disk, folder, series.lines().getFirst()) : series.lines());
            list.fileBytes = series.isTorn() || isReference ? 0 : content.remaining();
        }
        return list;
    }

    /**
     * Release 1.2.0 keeps a long list in another file until its clean stop, and refers to that file by the line {@code -1
     * CRC LENGTH aborted}. Returns no lines if the file is damaged.
     */
    private static List<String> referredLines(Disk disk, Path folder, String reference) throws IOException {
        String[] words = reference.split(" ", -1);
        ByteBuffer text = AtomicFile.read(disk, folder.resolve(SegmentFileName.LIST + "-changes"))
                .orElse(ByteBuffer.allocate(0));
        text.limit(Math.min(text.limit(), Integer.parseInt(words[2])));
        CRC32C crc = new CRC32C();
        crc.update(text.duplicate());
        return (int) crc.getValue() == Integer.parseInt(words[1])
                ? StandardCharsets.UTF_8.decode(text).toString().lines().toList()
                : List.of();
    }

    void apply(List<String> lines) {
        for (String line : lines) {
            String[] words = line.split(" ", -1);
            long offset = Long.parseLong(words[0]);
            long value = Long.parseLong(words[1]);
            if (line.equals(COMPLETE)) {
                isComplete = true;
            } else if (line.endsWith("removed")) {
                remove(offset, value);
            } else if (line.endsWith("aborted")) {
                abortedChecksums.put(offset, (int) value);
            } else {
                entries.put(
                        offset, new Entry((int) value, words.length > 2 ? Long.parseLong(words[2]) : Entry.ANY_END));
            }
        }
    }

    /** The lines that make an empty list equal to this one. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>(isComplete ? List.of(COMPLETE) : List.of());
        entries.forEach((baseOffset, entry) -> lines.add(entry.lineAt(baseOffset)));
        abortedChecksums.forEach((baseOffset, checksum) -> lines.add(baseOffset + " " + checksum + " aborted"));
        return lines;
    }

    static String removal(long firstOffset, long lastOffset) {
        return firstOffset + " " + lastOffset + " removed";
    }

    /** The lines of a segment and its transaction index. */
    static List<String> linesOf(SegmentFacts segment, Entry entry) {
        String line = entry.lineAt(segment.baseOffset());
        return segment.abortedEntries() == 0
                ? List.of(line)
                : List.of(line, segment.baseOffset() + " " + segment.abortedChecksum() + " aborted");
    }

    /** False for the list of an earlier release, which may leave segments out, and list them as too short. */
    public boolean isComplete() {
        return isComplete;
    }

    public void noteComplete() {
        isComplete = true;
    }

    /** By base offset. A recovery may change the map. */
    public NavigableMap<Long, Entry> entries() {
        return entries;
    }

    /** Takes the segments with base offsets from the first to the last off the list. */
    public void remove(long firstOffset, long lastOffset) {
        if (firstOffset <= lastOffset) {
            entries.subMap(firstOffset, true, lastOffset, true).clear();
            abortedChecksums.subMap(firstOffset, true, lastOffset, true).clear();
        }
    }

    /** Forgets all but the lost segments that have a file in their place, since another broker may have changed the log. */
    public void keepOnlyLost(List<String> names) {
        isComplete = false;
        abortedChecksums.clear();
        entries.values().removeIf(entry -> !entry.equals(Entry.LOST));
        entries.keySet().removeIf(offset -> !names.contains(SegmentFileName.of(offset, SegmentFileName.Kind.LOG)));
    }

    /** False if the segment's transaction index is known to have changed. */
    public boolean fitsTransactionIndex(SegmentFacts segment) {
        int unlisted = isComplete ? 0 : segment.abortedChecksum();
        return segment.abortedChecksum() == abortedChecksums.getOrDefault(segment.baseOffset(), unlisted);
    }

    public void noteTransactionIndex(SegmentFacts segment) {
        abortedChecksums.compute(
                segment.baseOffset(),
                (same, before) -> segment.abortedEntries() > 0 ? segment.abortedChecksum() : null);
    }

    // The file.

    /** False if the file is missing or torn. */
    public boolean isStored() {
        return fileBytes > 0;
    }

    /** Applies the lines, and appends them to the file. */
    void change(List<String> lines, Disk disk, Path folder, boolean forces) throws IOException {
        apply(lines);
        long position = fileBytes;
        fileBytes = 0;
        if (position > 0 && position <= SLACK_BYTES + (long) BYTES_PER_SEGMENT_MAX * entries.size()) {
            try (DiskFile file = disk.open(folder.resolve(SegmentFileName.LIST), Disk.Mode.WRITE)) {
                fileBytes = write(file, position, lines, forces);
                return;
            } catch (ShortageException | NoSuchFileException fullOrDeleted) {
                // The whole list is usually shorter than the file.
            }
        }
        writeWhole(disk, folder, forces);
    }

    /**
     * Replaces the file in one step, or else uses the room of the old file. If a shortage prevents that too, the file is
     * deleted, since a wrong list is worse than none. The caller forces the folder.
     */
    public void writeWhole(Disk disk, Path folder, boolean forces) throws IOException {
        Path path = folder.resolve(SegmentFileName.LIST);
        Path next = folder.resolve(SegmentFileName.LIST + ".tmp");
        fileBytes = 0;
        try {
            long written = overwrite(disk, next, Disk.Mode.CREATE, forces);
            disk.rename(next, path);
            fileBytes = written;
            return;
        } catch (ShortageException | NoSuchFileException fullOrDeleted) {
            disk.delete(next);
        }
        try {
            fileBytes = overwrite(disk, path, Disk.Mode.WRITE, true);
        } catch (ShortageException | NoSuchFileException fullOrDeleted) {
            disk.delete(path);
        }
    }

    private long overwrite(Disk disk, Path path, Disk.Mode mode, boolean forces) throws IOException {
        try (DiskFile file = disk.open(path, mode)) {
            long sizeBytes = write(file, 0, lines(), false);
            file.truncate(sizeBytes);
            return write(file, sizeBytes, List.of(), forces);
        }
    }

    /** Returns the position after the lines. */
    private static long write(DiskFile file, long position, List<String> lines, boolean forces) throws IOException {
        long end = position;
        if (!lines.isEmpty()) {
            ByteBuffer text = SealedText.format(lines);
            end += text.remaining();
            file.write(position, text);
        }
        if (forces) {
            Fsync.once(file);
        }
        return end;
    }
}
