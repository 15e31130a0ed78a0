package io.ottla.storage.producer;

/**
 * The part of a log that a mirror or a restore has copied, and the rules for clients whose producer ids occur in it.
 *
 * @param isFromBackup true if the producers may have gone on since, to any sequence
 */
public record CopiedPast(long endOffset, boolean isFromBackup) {
    static final CopiedPast NONE = new CopiedPast(0, false);

    /** Returns the state that counts for a client's records; null if it belongs to a producer of another cluster. */
    ProducerState stateFor(ProducerAppend.Records records, ProducerState known) {
        if (known == null || endOffset == 0) {
            return known;
        }
        known.forgetReplaced(endOffset);
        return known.isOfAnotherCluster(records, endOffset) ? null : known;
    }

    /** Returns the batch that {@code records} repeat, or null. A backup's sequences may be those of another topic. */
    AppendedBatch repeatedBy(ProducerAppend.Records records, ProducerState known) {
        AppendedBatch earlier = known.find(records.firstSequence(), records.lastSequence());
        return earlier != null && isOutdated(known) && earlier.timestampMs() != records.maxTimestampMs()
                ? null
                : earlier;
    }

    /** Returns the state whose sequence {@code records} must continue; null if they may have any. */
    ProducerState continuedBy(ProducerAppend.Records records, ProducerState known) {
        // Only a refusal makes the log search for the duplicate of an earlier batch.
        return isOutdated(known) && known.forgottenBefore(records).isEmpty() ? null : known;
    }

    boolean isOutdated(ProducerState known) {
        return isFromBackup && known != null && known.lastOffset() < endOffset;
    }
}
