package io.ottla.storage.log;

import io.ottla.storage.segment.SegmentFileName;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file in a partition's folder with batches that a replica has cut off its log, or left out of it. It has the format of a segment. Its
 * name tells the rest, and means nothing to Kafka:
 *
 * <pre>
 *   00000000000000000080.log.cut-1798369764000-100-95-3.diverged
 *   firstOffset                  cutMs         │   │  │ reason
 *                                      endOffset   │  committedEpoch
 *                                                  highWatermark
 * </pre>
 *
 * @param endOffset all offsets in the file are lower
 * @param highWatermark the records below this offset were committed. The follower cannot know about the others
 * @param committedEpoch no committed record had a higher leader epoch
 */
public record CutFile(
        long firstOffset, long cutMs, long endOffset, long highWatermark, int committedEpoch, Reason reason) {
    private static final long WEEK_MS = 7 * 24 * 60 * 60 * 1000L;
    private static final Pattern NAME = Pattern.compile(
            "00(\\d{18})\\.log\\.cut-(\\d{1,18})-(\\d{1,18})-(\\d{1,18})-(\\d{1,10})\\.(diverged|repair|reversed|lost)");

    /** The reason for a cut. */
    public enum Reason {
        /** The leader does not have the records. */
        DIVERGED,
        /** The log's tail is damaged, and the records are copied from the leader again. */
        REPAIR,
        /** The topic has become a mirror of a cluster that lacks the records, or some of them. */
        REVERSED,
        /** The records were damaged on all running replicas, and an operator has given them up. */
        LOST
    }

    /** Parses a file name. Returns empty for any other file. */
    public static Optional<CutFile> parse(String name) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(new CutFile(
                Long.parseLong(parts.group(1)),
                Long.parseLong(parts.group(2)),
                Long.parseLong(parts.group(3)),
                Long.parseLong(parts.group(4)),
                Math.clamp(Long.parseLong(parts.group(5)), 0, Integer.MAX_VALUE),
                Reason.valueOf(parts.group(6).toUpperCase(Locale.ROOT))));
    }

    /** True for the name of a reversal's file. No cluster has its records, so only {@code salvage --delete} deletes it. */
    public static boolean isOfReversal(String name) {
        return parse(name).filter(file -> file.reason == Reason.REVERSED).isPresent();
    }

    public CutFile with(Reason other) {
        return new CutFile(firstOffset, cutMs, endOffset, highWatermark, committedEpoch, other);
    }

    public String name() {
        return SegmentFileName.of(firstOffset, SegmentFileName.Kind.LOG) + CutRecords.MARK + cutMs + "-" + endOffset
                + "-" + highWatermark + "-" + committedEpoch + "."
                + reason.name().toLowerCase(Locale.ROOT);
    }

    /** The number of offsets in the file. A compacted log has fewer records than offsets. */
    public long offsets() {
        return endOffset - firstOffset;
    }

    /** The number of offsets that are known to have been committed. */
    public long committedOffsets() {
        return Math.clamp(highWatermark - firstOffset, 0, Math.max(0, offsets()));
    }

    /**
     * True after a week, or sooner if the topic promises that old or deleted records are gone by then. The files of a
     * repair outlast tombstones, since they may be the last copy of their records until it ends. Those of a reversal
     * wait for the operator.
     */
    public boolean isExpired(LogConfig config, long logStartOffset, long nowMs) {
        long keptMs = WEEK_MS;
        if (config.cleanup().deletes() && config.retention().retentionMs() >= 0) {
            keptMs = Math.min(keptMs, config.retention().retentionMs());
        }
        if (config.cleanup().compacts() && reason != Reason.REPAIR) {
            keptMs = Math.min(keptMs, config.compaction().deleteRetentionMs());
        }
        return reason != Reason.REVERSED && (endOffset <= logStartOffset || nowMs - cutMs > keptMs);
    }
}
