package io.ottla.storage.log.read;

/** The result of reading records from a log. */
public sealed interface ReadResult permits LogSlice, ReadResult.OffsetOutOfRange {
    /** The offset is above the log's end or below {@code logStartOffset}, which is a tiered log's local start. */
    record OffsetOutOfRange(long offset, long logStartOffset, long logEndOffset) implements ReadResult {}
}
