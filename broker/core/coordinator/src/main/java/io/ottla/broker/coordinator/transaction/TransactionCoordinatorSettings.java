package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.runtime.ReplicaCounts;
import io.ottla.controller.configdef.ConfigValues;
import java.util.Map;

/**
 * The settings of transaction coordinators. Immutable: they stay the same while the broker runs.
 *
 * @param commitTimeoutMs {@code request.timeout.ms}: how long a request waits until the in-sync replicas have its
 *     records in {@code __transaction_state}
 */
public record TransactionCoordinatorSettings(
        int topicPartitions,
        short topicReplicationFactor,
        int topicMinInSyncReplicas,
        int topicSegmentBytes,
        int commitTimeoutMs,
        TransactionSettings transactions) {

    /** @param given the keys that were set explicitly */
    public static TransactionCoordinatorSettings of(ConfigValues values, Map<String, String> given) {
        return new TransactionCoordinatorSettings(
                values.intValue("transaction.state.log.num.partitions"),
                (short) ReplicaCounts.read(values, given, "transaction.state.log.replication.factor"),
                ReplicaCounts.read(values, given, "transaction.state.log.min.isr"),
                values.intValue("transaction.state.log.segment.bytes"),
                values.intValue("request.timeout.ms"),
                TransactionSettings.of(values));
    }
}
