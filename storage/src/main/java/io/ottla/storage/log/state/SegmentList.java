package io.ottla.storage.log.state;

import io.ottla.storage.checkpoint.SealedText;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.segment.SegmentFacts;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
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
 */
public final class SegmentList {
    /** Where release 1.2.0 has kept the lines of a long list while it ran. */
    public static final String FORMER_CHANGES = SegmentFileName.LIST + "-changes";

    static final String COMPLETE = "-2 0 aborted";

    private final NavigableMap<Long, Entry> entries = new TreeMap<>();
    private final NavigableMap<Long, Integer> abortedChecksums = new TreeMap<>();
    private boolean isComplete;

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

    /** The list in the content of its file. The list is empty if the content is damaged. */
    public static SegmentList of(SealedText.Series content, Disk disk, Path folder) throws IOException {
        SegmentList list = new SegmentList();
        for (String line : content.lines()) {
            if (line.startsWith("-1 ")) {
                list.apply(formerChanges(line.split(" ", -1), disk, folder));
            } else {
                list.apply(List.of(line));
            }
        }
        return list;
    }

    /** Follows the line {@code -1 checksum length aborted}. */
    private static List<String> formerChanges(String[] reference, Disk disk, Path folder) throws IOException {
        ByteBuffer text = AtomicFile.read(disk, folder.resolve(FORMER_CHANGES)).orElse(ByteBuffer.allocate(0));
        text.limit(Math.min(text.limit(), Integer.parseInt(reference[2])));
        CRC32C found = new CRC32C();
        found.update(text.duplicate());
        return (int) found.getValue() == Integer.parseInt(reference[1])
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
}
