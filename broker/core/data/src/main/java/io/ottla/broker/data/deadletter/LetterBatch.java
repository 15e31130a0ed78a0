package io.ottla.broker.data.deadletter;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.batch.Admission;
import io.ottla.wire.batch.BatchAdmission;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.BatchRules;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * A batch for a dead-letter topic.
 *
 * @param count the number of its letters, at least one
 * @param admission the batch, or the reason why the topic does not take it
 */
record LetterBatch(int count, Admission admission) {
    /** The size of a batch with several letters. It is small, since thousands of partitions may each have one under way. */
    static final int BYTES_MAX = 64 << 10;

    /**
     * Builds a batch of the first letters. A letter whose record is gone, or too large for the topic, has only headers.
     *
     * @param letters with rising offsets
     * @param piece the source's log from the first letter on; empty for letters without copies
     */
    static LetterBatch of(List<Letter> letters, ByteBuffer piece, BatchRules rules, Destination.Copy copy, long nowMs) {
        // A compacted topic refuses a whole batch for one letter without a key, so there each letter goes alone.
        int bytesMax = rules.keysRequired() ? 0 : Math.min(BYTES_MAX, rules.batchBytesMax());
        BatchBuilder batch = new BatchBuilder();
        try (Originals originals = new Originals(piece)) {
            for (Letter letter : letters) {
                boolean isReached = originals.reach(letter.offset());
                Optional<BatchRecord> original = isReached ? originals.at(letter.offset()) : Optional.empty();
                BatchRecord bare = new BatchRecord(batch.recordCount(), nowMs, null, null, letter.headers());
                BatchRecord record = original.map(it -> new BatchRecord(
                                bare.offset(),
                                nowMs,
                                it.key(),
                                it.value(),
                                copy == Destination.Copy.WITH_HEADERS
                                        ? letter.headersAfter(it.headers())
                                        : bare.headers()))
                        .filter(whole -> bytesAlone(whole) <= rules.batchBytesMax())
                        .orElse(bare);
                boolean isInNextPiece = !isReached && piece.hasRemaining();
                if (batch.recordCount() > 0
                        && (isInNextPiece || batch.unpackedSizeInBytes() + bytesAlone(record) > bytesMax)) {
                    break;
                }
                batch.append(record);
            }
        }
        return new LetterBatch(
                batch.recordCount(),
                BatchAdmission.decide(batch.build(), ApiKey.PRODUCE.versions().highest(), rules, nowMs));
    }

    /** The size of a batch with only this record. */
    private static int bytesAlone(BatchRecord record) {
        return new BatchBuilder().baseOffset(record.offset()).append(record).unpackedSizeInBytes();
    }
}
