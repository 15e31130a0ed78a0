package io.ottla.broker.coordinator.transaction;

import io.ottla.controller.configdef.ConfigValues;

/**
 * The settings of transaction coordinators. Immutable.
 *
 * @param waitMaxMs {@code add.partitions.to.txn.retry.backoff.max.ms}: how long a request waits for the completion of
 *     the producer's last transaction
 * @param markersRetryMs the delay before a marker is requested again, after a partition has refused it
 * @param markersPatienceMs the delay before a marker is requested again, if a partition does not answer
 */
public record TransactionSettings(
        int timeoutMaxMs,
        int idExpirationMs,
        int overdueCheckIntervalMs,
        int expiryCheckIntervalMs,
        int waitMaxMs,
        int markersRetryMs,
        int markersPatienceMs) {

    /** The pause before a refused transaction marker is sent again. Kafka has no key for this. */
    private static final int MARKERS_RETRY_MS = 100;

    static TransactionSettings of(ConfigValues values) {
        return new TransactionSettings(
                values.intValue("transaction.max.timeout.ms"),
                values.intValue("transactional.id.expiration.ms"),
                values.intValue("transaction.abort.timed.out.transaction.cleanup.interval.ms"),
                values.intValue("transaction.remove.expired.transaction.cleanup.interval.ms"),
                values.intValue("add.partitions.to.txn.retry.backoff.max.ms"),
                MARKERS_RETRY_MS,
                values.intValue("request.timeout.ms"));
    }
}
