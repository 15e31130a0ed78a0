package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.transaction.state.Transaction;
import io.ottla.broker.coordinator.transaction.state.TransactionState;
import java.util.Optional;
import java.util.Set;

/**
 * Selects transactional ids for ListTransactions. The request's pattern is applied later, outside the shard.
 *
 * @param producerIds empty for all
 * @param states absent for all. An empty set selects nothing
 * @param longerThanMs the age that a transaction must exceed; negative for no limit. An id whose producer has not begun
 *     a transaction yet also passes this limit
 */
public record TransactionFilter(Set<Long> producerIds, Optional<Set<TransactionState>> states, long longerThanMs) {

    boolean test(Transaction transaction, long nowMs) {
        return (producerIds.isEmpty() || producerIds.contains(transaction.producerId()))
                && states.map(set -> set.contains(transaction.state())).orElse(true)
                && (longerThanMs < 0 || nowMs - transaction.startedMs() > longerThanMs);
    }
}
