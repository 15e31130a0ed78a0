package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.transaction.state.Transaction;
import io.ottla.broker.coordinator.transaction.state.TransactionBook;
import io.ottla.broker.coordinator.transaction.state.TransactionEvent;
import io.ottla.broker.metrics.MetricName;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Counts transactions for metrics. Kafka has no such metrics. */
final class TransactionCensus {
    private static final MetricName MISSING_MARKERS = MetricName.of("missing_markers");
    private static final MetricName COMMITTED = MetricName.of("completions_total", "outcome", "commit");
    private static final MetricName ABORTED = MetricName.of("completions_total", "outcome", "abort");

    private TransactionCensus() {}

    /** Counts the transactional ids in each state, and the markers that partitions still lack. */
    static Map<MetricName, Long> of(TransactionBook book) {
        Map<MetricName, Long> counts = new HashMap<>();
        long missing = 0;
        for (Transaction transaction : book.all()) {
            String state = transaction.state().protocolName();
            counts.merge(MetricName.of("transactional_ids", "state", state), 1L, Long::sum);
            missing += book.missingCount(transaction.transactionalId());
        }
        counts.put(MISSING_MARKERS, missing);
        return counts;
    }

    /** The counter to increment when an event completes a transaction; empty for other events. */
    static Optional<MetricName> counted(TransactionEvent event) {
        if (!(event instanceof TransactionEvent.Changed changed)) {
            return Optional.empty();
        }
        return switch (changed.now().state()) {
            case COMPLETE_COMMIT -> Optional.of(COMMITTED);
            case COMPLETE_ABORT -> Optional.of(ABORTED);
            case EMPTY, ONGOING, PREPARE_COMMIT, PREPARE_ABORT, DEAD, PREPARE_EPOCH_FENCE -> Optional.empty();
        };
    }
}
