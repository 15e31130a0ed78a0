package io.ottla.broker.coordinator.orphan;

import io.ottla.broker.coordinator.transaction.MarkerWriter;
import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.broker.coordinator.transaction.state.TransactionVersion;
import io.ottla.storage.TopicPartition;

/**
 * Identifies a transaction in a partition that this broker leads.
 *
 * @param coordinatorEpoch that of the producer's last marker in the partition; -1 if there is none
 */
public record OpenTransaction(
        TopicPartition partition,
        int leaderEpoch,
        ProducerIdAndEpoch producer,
        int coordinatorEpoch,
        long firstOffset) {

    /** The marker that ends this transaction and no later one. It fences no coordinator. */
    MarkerWriter.Marker marker(boolean commits) {
        return new MarkerWriter.Marker(
                producer.id(),
                (short) Math.min(producer.epoch() + 1, Short.MAX_VALUE),
                commits,
                Math.max(coordinatorEpoch, 0),
                TransactionVersion.EPOCH_PER_TRANSACTION);
    }
}
