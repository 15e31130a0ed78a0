package io.ottla.broker.coordinator.transaction;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import java.util.Collection;

/**
 * Ends a transaction in its partitions by writing a marker to each, as the API WriteTxnMarkers does. May be called from
 * any thread, and never blocks.
 */
@FunctionalInterface
public interface MarkerWriter {
    /**
     * The marker to write.
     *
     * @param coordinatorEpoch the leader epoch of the coordinator's own partition
     * @param transactionVersion the level of {@code transaction.version} that the client used. From 2 on, the marker
     *     needs a higher producer epoch than the records
     */
    record Marker(
            long producerId, short producerEpoch, boolean committed, int coordinatorEpoch, short transactionVersion) {}

    /** Called once for each partition, on any thread; {@code NONE} when the marker is committed there. */
    @FunctionalInterface
    interface Answer {
        void written(TopicPartition partition, ErrorCode error);
    }

    void write(Marker marker, Collection<TopicPartition> partitions, Answer answer);
}
