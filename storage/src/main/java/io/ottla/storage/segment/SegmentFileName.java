package io.ottla.storage.segment;

import java.util.Optional;

/**
 * The name of one of a segment's files: the base offset in 20 digits, a suffix for the content, and one for the stage
 * of the file's life. {@code 00000000000000004711.log.deleted} is an example.
 */
public record SegmentFileName(long baseOffset, Kind kind, Stage stage) {
    /** The name of the file that lists the segments of a log with other replicas. */
    public static final String LIST = "segment-list";

    private static final int DIGITS = 20;

    /** The content of the file. */
    public enum Kind {
        LOG(".log"),
        OFFSET_INDEX(".index"),
        TIME_INDEX(".timeindex"),
        TRANSACTION_INDEX(".txnindex"),
        PRODUCER_SNAPSHOT(".snapshot");

        private final String suffix;

        Kind(String suffix) {
            this.suffix = suffix;
        }

        public boolean isIndex() {
            return this == OFFSET_INDEX || this == TIME_INDEX || this == TRANSACTION_INDEX;
        }
    }

    /** The stage of the file's life. */
    public enum Stage {
        /** In use. */
        LIVE(""),
        /** No longer in use. Deleted after a delay, in which readers can finish. */
        DELETED(".deleted"),
        /** Compaction is writing it. */
        CLEANED(".cleaned"),
        /** Written by compaction. Soon replaces the segments that were compacted. */
        SWAP(".swap");

        private final String suffix;

        Stage(String suffix) {
            this.suffix = suffix;
        }
    }

    /** The name of a live file. */
    public static String of(long baseOffset, Kind kind) {
        return of(baseOffset, kind, Stage.LIVE);
    }

    public static String of(long baseOffset, Kind kind, Stage stage) {
        String digits = Long.toString(baseOffset);
        return "0".repeat(DIGITS - digits.length()) + digits + kind.suffix + stage.suffix;
    }

    /** Parses a file name. Returns empty for a file that belongs to no segment. */
    public static Optional<SegmentFileName> parse(String name) {
        for (Kind kind : Kind.values()) {
            if (name.startsWith(kind.suffix, DIGITS) && beginsWithDigits(name)) {
                return parse(name, kind);
            }
        }
        return Optional.empty();
    }

    private static Optional<SegmentFileName> parse(String name, Kind kind) {
        String rest = name.substring(DIGITS + kind.suffix.length());
        for (Stage stage : Stage.values()) {
            if (rest.equals(stage.suffix)) {
                return baseOffset(name).map(base -> new SegmentFileName(base, kind, stage));
            }
        }
        return Optional.empty();
    }

    private static Optional<Long> baseOffset(String name) {
        try {
            return Optional.of(Long.parseLong(name, 0, DIGITS, 10));
        } catch (NumberFormatException larger) {
            return Optional.empty();
        }
    }

    private static boolean beginsWithDigits(String name) {
        for (int i = 0; i < DIGITS; i++) {
            if (name.charAt(i) < '0' || name.charAt(i) > '9') {
                return false;
            }
        }
        return true;
    }

    @Override
    public String toString() {
        return of(baseOffset, kind, stage);
    }
}
