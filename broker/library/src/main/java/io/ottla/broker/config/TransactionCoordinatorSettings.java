package io.ottla.broker.config;

import io.ottla.broker.coordinator.transaction.TransactionSettings;
import io.ottla.broker.transaction.GuardSettings;

/**
 * The settings of transactions, as the first pre-release had them.
 *
 * @deprecated {@link io.ottla.broker.coordinator.transaction.TransactionCoordinatorSettings} replaces this record
 */
@Deprecated
public record TransactionCoordinatorSettings(
        int topicPartitions,
        short topicReplicationFactor,
        int topicMinInSyncReplicas,
        int topicSegmentBytes,
        int commitTimeoutMs,
        TransactionSettings transactions,
        GuardSettings guards) {}
