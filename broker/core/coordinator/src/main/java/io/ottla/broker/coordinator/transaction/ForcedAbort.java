package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.transaction.state.Transaction;
import io.ottla.broker.coordinator.transaction.state.TransactionVersion;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Aborts a transaction without its producer's request, because another producer takes over or the timeout has passed.
 * Raises the epoch, so that partitions refuse further records of the old producer.
 */
final class ForcedAbort {
    private ForcedAbort() {}

    /**
     * The transaction with its abort prepared.
     *
     * @param version the cluster's {@link TransactionVersion}. The producer's own version is not known here
     * @return empty if the producer id has no epochs left and {@code freshProducerId} is empty. The caller must then
     *     get a fresh producer id
     */
    static Optional<Transaction> abort(
            Transaction transaction, short version, OptionalLong freshProducerId, long nowMs) {
        if (!TransactionVersion.hasEpochPerTransaction(version)) {
            return Optional.of(transaction.fenced(nowMs));
        }
        if (!transaction.isEpochExhausted()) {
            return Optional.of(transaction.preparedWithEpoch(false, OptionalLong.empty(), version, nowMs));
        }
        return freshProducerId.isEmpty()
                ? Optional.empty()
                : Optional.of(transaction.preparedWithEpoch(false, freshProducerId, version, nowMs));
    }
}
