package io.ottla.broker.coordinator.transaction;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import java.util.Collection;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Asks transaction coordinators if partitions belong to a producer's transaction (KIP-890). Partition leaders ask
 * before they append the producer's records. May be called from any thread, and never blocks. The answer comes once,
 * with a code for each partition. It may come on any thread, also during the call.
 *
 * <p>The usual codes are:
 *
 * <ul>
 *   <li>{@code NONE}: the transaction includes the partition.
 *   <li>{@code TRANSACTION_ABORTABLE}: it does not.
 *   <li>{@code INVALID_PRODUCER_ID_MAPPING}, {@code PRODUCER_FENCED}, {@code CONCURRENT_TRANSACTIONS}: the producer may
 *       not write now.
 *   <li>{@code COORDINATOR_LOAD_IN_PROGRESS}, {@code COORDINATOR_NOT_AVAILABLE}, {@code NOT_COORDINATOR}, {@code
 *       NETWORK_EXCEPTION}: no coordinator can answer.
 * </ul>
 *
 * <p>Older clients do not know all of these codes. The caller translates them.
 */
public interface OngoingTransactions {
    /** Checks the partitions without adding them, for clients that add them by AddPartitionsToTxn before they write. */
    void verify(
            TransactionalProducer producer,
            Collection<TopicPartition> partitions,
            Consumer<Map<TopicPartition, ErrorCode>> answer);

    /** Adds the partitions, and begins a transaction if there is none, for clients of {@code transaction.version} 2. */
    void add(
            TransactionalProducer producer,
            Collection<TopicPartition> partitions,
            Consumer<Map<TopicPartition, ErrorCode>> answer);
}
