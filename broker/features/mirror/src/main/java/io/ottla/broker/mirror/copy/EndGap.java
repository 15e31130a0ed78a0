package io.ottla.broker.mirror.copy;

import java.util.Optional;

/**
 * Finds out why a compacted source sends no records for its last offsets. Before Kafka 4.0, compaction may remove the
 * last batches of a log. But the protocol also allows empty answers while there are records. So after some of them,
 * the source is probed for a later timestamp than the mirror has. Pure.
 *
 * <pre>
 *   unknown ──a probe finds a record──► withheld
 *      └──────it finds none───────────► compacted
 *   each of them ──records, another end, or an error──► unknown
 * </pre>
 */
final class EndGap {
    private static final long PROBE_EVERY_MS = 5_000;
    private static final int EMPTY_ANSWERS_MIN = 3;
    private static final long OPEN_MS_MAX = 3_600_000;
    private static final long NONE = -1;

    /** The empty answers since the last probe. */
    private int emptyAnswers;

    private long countedSinceMs;
    private long withheldOffset = NONE;
    private boolean isCompacted;
    private long compactedSinceMs;

    void forget() {
        emptyAnswers = 0;
        withheldOffset = NONE;
        isCompacted = false;
    }

    /** Notes an answer without the awaited records. Returns true if a probe is due. */
    boolean noteEmptyAnswer(long nowMs) {
        countedSinceMs = emptyAnswers++ == 0 ? nowMs : countedSinceMs;
        boolean isDue = emptyAnswers >= EMPTY_ANSWERS_MIN && Math.abs(nowMs - countedSinceMs) >= PROBE_EVERY_MS;
        emptyAnswers = isDue ? 0 : emptyAnswers;
        return isDue;
    }

    /** The time of the first answer that has led to the last probe. */
    long seenMs() {
        return countedSinceMs;
    }

    void noteRecordAt(long offset) {
        withheldOffset = offset;
        isCompacted = false;
    }

    void noteNoRecord() {
        withheldOffset = NONE;
        compactedSinceMs = isCompacted ? compactedSinceMs : countedSinceMs;
        isCompacted = true;
    }

    /**
     * True once the gap has lasted an hour, or a tenth of {@code deleteRetentionMs}. Only this leader knows how old it is.
     * After half of that setting, the next one would have to stop as stale.
     */
    boolean hasLasted(long deleteRetentionMs, long nowMs) {
        return isCompacted && nowMs - compactedSinceMs >= Math.min(OPEN_MS_MAX, deleteRetentionMs / 10);
    }

    boolean isCompacted() {
        return isCompacted;
    }

    Optional<String> fault() {
        return withheldOffset == NONE
                ? Optional.empty()
                : Optional.of("the source has a record at offset " + withheldOffset + ", but does not send it");
    }
}
