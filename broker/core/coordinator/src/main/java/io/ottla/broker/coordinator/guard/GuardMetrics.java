package io.ottla.broker.coordinator.guard;

import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.Histogram;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;

/**
 * The first batch of a transaction in a partition waits until the transaction coordinator confirms the transaction.
 * These metrics measure the confirmations. They correspond to {@code VerificationTimeMs} and
 * {@code VerificationFailureRate} of Kafka's {@code AddPartitionsToTxnManager}.
 *
 * @param timeMs the time until the transaction coordinator answers a request
 * @param failures counts the partitions that the coordinator did not confirm
 */
record GuardMetrics(Histogram timeMs, Counter failures) {
    static GuardMetrics of(Metrics metrics) {
        return new GuardMetrics(
                metrics.histogram(MetricName.of("add_partitions_to_txn_verification_time_ms")),
                metrics.counter(MetricName.of("add_partitions_to_txn_verification_failures_total")));
    }
}
