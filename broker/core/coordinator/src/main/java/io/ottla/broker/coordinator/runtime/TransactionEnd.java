package io.ottla.broker.coordinator.runtime;

import io.ottla.wire.batch.TransactionMarker;
import java.nio.ByteBuffer;

/**
 * The end of a producer's transaction, as written to each partition of the transaction.
 *
 * @param transactionVersion the level of {@code transaction.version} that the client used
 */
public record TransactionEnd(long producerId, short producerEpoch, TransactionMarker marker, short transactionVersion) {

    /** The control batch with the marker. Each call returns a new buffer, because the log stamps offsets into it. */
    public ByteBuffer batch(long nowMs) {
        return marker.batch(producerId, producerEpoch, nowMs);
    }
}
