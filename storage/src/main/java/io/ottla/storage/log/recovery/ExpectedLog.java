package io.ottla.storage.log.recovery;

import io.ottla.storage.log.LogCondition;
import java.util.Set;

/**
 * The facts against which a recovery checks a log that has other replicas.
 *
 * @param condition the log's condition as far as it is known without a look at its files
 * @param highWatermark the stored high watermark; the log had all records below it
 * @param leaderEpoch the partition's leader epoch in the metadata
 * @param kept the things that the last run has kept, and that the recovery can therefore rely on
 */
public record ExpectedLog(LogCondition condition, long highWatermark, int leaderEpoch, Set<Kept> kept) {
    /** A thing that not every run keeps. */
    public enum Kept {
        /** The list of segments, which Kafka leaves behind when it changes the log. */
        SEGMENT_LIST,
        /** The log's start in its checkpoint. Without a list, it shows the loss of the first segments. */
        LOG_START,
        /** The log's {@code CompactionMarks}. */
        COMPACTION_MARKS,
        /** The unflushed records, since only the process has ended. */
        ALL_WRITES
    }

    boolean has(Kept thing) {
        return kept.contains(thing);
    }
}
