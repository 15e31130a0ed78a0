package io.ottla.storage.log.append;

import io.ottla.wire.api.ErrorCode;

/** The result of {@code PartitionLog.stage}, which gives a batch its offsets before the batch is written. */
public sealed interface StageResult {
    /** The {@code logAppendTimeMs} of a batch that keeps the producer's timestamps. */
    long NO_TIMESTAMP = -1;

    /** The error that refuses the batch. It is {@link ErrorCode#NONE} only for a {@link Placed} batch. */
    ErrorCode error();

    /** The reason for the error in words, or null. */
    String message();

    /** The batch has a place in the log. */
    sealed interface Placed extends StageResult {
        long firstOffset();

        long lastOffset();

        long logAppendTimeMs();

        long logStartOffset();

        @Override
        default ErrorCode error() {
            return ErrorCode.NONE;
        }

        @Override
        default String message() {
            return null;
        }
    }

    /**
     * The batch has its offsets. The next {@code PartitionLog.write} writes the batch. A batch that ends a
     * transaction is written already.
     *
     * @param logAppendTimeMs the time that was stamped into the batch, or {@link #NO_TIMESTAMP}
     */
    record Appended(long firstOffset, long lastOffset, long logAppendTimeMs, long logStartOffset) implements Placed {}

    /**
     * The producer has sent the same batch before. The result has the offsets from the first time.
     *
     * @param logAppendTimeMs the largest timestamp of the batch in the log
     */
    record Duplicate(long firstOffset, long lastOffset, long logAppendTimeMs, long logStartOffset) implements Placed {}

    /** The batch is refused, and the log has not changed. The message says why. */
    record Rejected(ErrorCode error, String message) implements StageResult {}
}
