package io.ottla.storage.log;

import io.ottla.storage.segment.SegmentFileName;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file in a partition's folder that keeps deleted records for the bin. Its name tells all about it. Kafka and earlier
 * releases delete such a file when they start.
 *
 * <pre>
 *   00000000000000000080.whole-95-200-1798369764000.log.deleted
 *   baseOffset           extent│  │   binnedMs
 *                    firstOffset  endOffset
 * </pre>
 *
 * @param baseOffset that of the segment with the records
 * @param firstOffset the records before it were deleted earlier
 * @param isWhole true if the file is the segment. Otherwise, the file is empty, and the segment is still in the log, since
 *     its records from {@code endOffset} on were not deleted
 */
public record BinnedSegment(long baseOffset, boolean isWhole, long firstOffset, long endOffset, long binnedMs) {
    private static final Pattern NAME =
            Pattern.compile("0(\\d{19})\\.(whole|part)-(\\d{1,19})-(\\d{1,19})-(\\d{1,18})\\.log\\.deleted");

    /** Returns empty for the name of any other file. */
    public static Optional<BinnedSegment> parse(String name) {
        Matcher parts = NAME.matcher(name);
        try {
            return parts.matches()
                    ? Optional.of(new BinnedSegment(
                            Long.parseLong(parts.group(1)),
                            parts.group(2).equals("whole"),
                            Long.parseLong(parts.group(3)),
                            Long.parseLong(parts.group(4)),
                            Long.parseLong(parts.group(5))))
                    : Optional.empty();
        } catch (NumberFormatException tooLarge) {
            return Optional.empty();
        }
    }

    /**
     * A file without records, which tells that those before {@code offset} have left the bin. After a crash, a log may
     * begin earlier for a moment, and would otherwise give them to the bin again.
     */
    public static BinnedSegment trace(long offset, long nowMs) {
        return new BinnedSegment(offset, false, offset, offset, nowMs);
    }

    public boolean isTrace() {
        return firstOffset == endOffset;
    }

    public String name() {
        String extent = isWhole ? ".whole-" : ".part-";
        return segmentName().replace(".log", extent + firstOffset + "-" + endOffset + "-" + binnedMs + ".log.deleted");
    }

    /** The name that the segment has in a log. */
    public String segmentName() {
        return SegmentFileName.of(baseOffset, SegmentFileName.Kind.LOG);
    }
}
