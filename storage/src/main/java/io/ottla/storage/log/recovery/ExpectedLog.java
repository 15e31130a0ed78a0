package io.ottla.storage.log.recovery;

import io.ottla.storage.log.LogCondition;

/**
 * The facts against which a recovery checks a log that has other replicas.
 *
 * @param condition the log's condition as far as it is known without a look at its files
 * @param highWatermark the stored high watermark; the log had all records below it
 * @param leaderEpoch the partition's leader epoch in the metadata
 * @param keptAllWrites true if only the process has ended, so that unflushed records cannot be lost
 * @param keptCompactionMarks true if the last broker has kept the log's {@code CompactionMarks} up to date
 */
public record ExpectedLog(
        LogCondition condition,
        long highWatermark,
        int leaderEpoch,
        Evidence evidence,
        boolean keptAllWrites,
        boolean keptCompactionMarks) {
    /** The facts after a run of this release. */
    public ExpectedLog(
            LogCondition condition, long highWatermark, int leaderEpoch, Evidence evidence, boolean keptAllWrites) {
        this(condition, highWatermark, leaderEpoch, evidence, keptAllWrites, evidence == Evidence.SEGMENT_LIST);
    }

    /** The source that tells which segments the log had. */
    public enum Evidence {
        /** The log's list of segments. The last broker has kept it up to date. */
        SEGMENT_LIST,
        /** The log's start, which a broker without such lists has stored at its clean stop. */
        STORED_START,
        /**
         * The mark of the first segment alone, in a folder whose last run is in doubt. An outdated mark costs a repair,
         * while a loss that passes for retention spreads to all replicas.
         */
        FIRST_SEGMENT,
        /** Both. The stored start of a tiered log tells nothing of its first local segment. */
        STORED_START_AND_FIRST_SEGMENT,
        NONE;

        boolean hasStoredStart() {
            return this == STORED_START || this == STORED_START_AND_FIRST_SEGMENT;
        }

        boolean hasFirstSegment() {
            return this != STORED_START && this != NONE;
        }
    }
}
