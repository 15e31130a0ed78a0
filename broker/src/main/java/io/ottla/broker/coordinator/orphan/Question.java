package io.ottla.broker.coordinator.orphan;

import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.storage.TopicPartition;

/**
 * A leader's question about a transaction that is open in its partition.
 *
 * @param lastTimestampMs the timestamp of the transaction's last batch there
 * @param isRepeated true if the last answer was {@link Verdict#DISOWNED}, and the transaction was still open after it
 */
public record Question(
        TopicPartition partition,
        int leaderEpoch,
        ProducerIdAndEpoch producer,
        long lastTimestampMs,
        boolean isRepeated) {}
