package io.ottla.storage.compaction;

import io.ottla.storage.segment.IndexLayout;
import io.ottla.storage.segment.SegmentFacts;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides which segments compaction merges. Each compaction removes records, so without merges, a log would have more
 * and more small segments.
 */
final class SegmentGroups {
    /** A smaller segment costs less to copy than to keep apart. */
    private static final int KEPT_BYTES_MIN = 256 << 10;

    private SegmentGroups() {}

    /**
     * Groups neighbouring segments. Each group fits into one segment, even if compaction removes nothing.
     *
     * @param firstUncleanableOffset an offset above those of all records in {@code segments}
     */
    static List<List<SegmentFacts>> of(
            List<SegmentFacts> segments, long bytesMax, long indexBytesMax, long firstUncleanableOffset) {
        List<List<SegmentFacts>> groups = new ArrayList<>();
        int first = 0;
        while (first < segments.size()) {
            Size size = Size.NONE.plus(segments.get(first));
            int end = first + 1;
            for (; end < segments.size(); end++) {
                SegmentFacts segment = segments.get(end);
                long next = end + 1 < segments.size() ? segments.get(end + 1).baseOffset() : firstUncleanableOffset;
                boolean offsetsFit = segment.sizeBytes() == 0
                        || next - 1 - segments.get(first).baseOffset() <= Integer.MAX_VALUE;
                size = size.plus(segment);
                if (!offsetsFit || !size.fits(bytesMax, indexBytesMax)) {
                    break;
                }
            }
            groups.add(segments.subList(first, end));
            first = end;
        }
        return groups;
    }

    /**
     * True if the first segment of a group is left alone unless it loses records. Otherwise, each compaction would copy a
     * large segment only to append a small one. The others join it once they are as large.
     */
    static boolean mayKeepFirst(List<SegmentFacts> group) {
        long firstBytes = group.getFirst().sizeBytes();
        return group.size() == 1 || (firstBytes >= KEPT_BYTES_MIN && 2 * firstBytes > sizeBytes(group));
    }

    static long sizeBytes(List<SegmentFacts> group) {
        return group.stream().mapToLong(SegmentFacts::sizeBytes).sum();
    }

    private record Size(long bytes, long offsetEntries, long timeEntries) {
        static final Size NONE = new Size(0, 0, 0);

        Size plus(SegmentFacts segment) {
            return new Size(
                    bytes + segment.sizeBytes(),
                    offsetEntries + segment.offsetEntries(),
                    timeEntries + segment.timeEntries());
        }

        boolean fits(long bytesMax, long indexBytesMax) {
            return bytes <= bytesMax
                    && offsetEntries * IndexLayout.OFFSET.entrySize() <= indexBytesMax
                    && timeEntries * IndexLayout.TIME.entrySize() <= indexBytesMax;
        }
    }
}
