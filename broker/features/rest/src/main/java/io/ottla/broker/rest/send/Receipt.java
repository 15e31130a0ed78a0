package io.ottla.broker.rest.send;

import io.ottla.wire.api.ErrorCode;

/** The outcome for one record. */
public sealed interface Receipt {
    /** All in-sync replicas have the record, and have it once. */
    record Stored(int partition, long offset, long timestampMs) implements Receipt {}

    /** After {@link ErrorCode#REQUEST_TIMED_OUT}, the record may be stored or not. */
    record Failed(ErrorCode error, String message) implements Receipt {}
}
