package io.ottla.broker.coordinator.guard;

import io.ottla.controller.configdef.ConfigValues;

/**
 * The settings of {@code TransactionGuards}. Immutable.
 *
 * @param verifies {@code transaction.partition.verification.enable}: whether to ask the coordinator if a transaction
 *     includes the partition. Affects only older clients, which add partitions to their transactions themselves
 * @param retryBackoffMs {@code add.partitions.to.txn.retry.backoff.ms}: the pause before the coordinator is asked
 *     again. It cannot answer while it completes the producer's last transaction
 * @param retryMaxMs {@code add.partitions.to.txn.retry.backoff.max.ms}: the total time for such retries
 */
public record GuardSettings(boolean verifies, int retryBackoffMs, int retryMaxMs) {
    public static final GuardSettings DEFAULTS = new GuardSettings(true, 20, 100);

    public static GuardSettings of(ConfigValues values) {
        return new GuardSettings(
                values.booleanValue("transaction.partition.verification.enable"),
                values.intValue("add.partitions.to.txn.retry.backoff.ms"),
                values.intValue("add.partitions.to.txn.retry.backoff.max.ms"));
    }

    public GuardSettings verifying(boolean other) {
        return new GuardSettings(other, retryBackoffMs, retryMaxMs);
    }
}
