package io.ottla.broker.coordinator.orphan;

import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.storage.TopicPartition;

/**
 * A leader's question about a transaction that is open in its partition.
 *
 * @param lastTimestampMs the timestamp of the transaction's last batch there
 * @param isRepeated true if the transaction was still open after a {@link Verdict#DISOWNED}, or after its producer had
 *     begun the next
 */
public record Question(
        TopicPartition partition,
        int leaderEpoch,
        ProducerIdAndEpoch producer,
        long lastTimestampMs,
        boolean isRepeated) {}
