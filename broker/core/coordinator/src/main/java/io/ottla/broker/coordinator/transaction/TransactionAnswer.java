package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.broker.coordinator.transaction.state.Transaction;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeTransactionsResponse;
import io.ottla.wire.message.ListTransactionsResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The answers of a transaction coordinator to the broker that runs it. A refused request gets an {@link ErrorCode}
 * instead. {@link TransactionCoordinators} repeats requests where an answer asks for that.
 */
public sealed interface TransactionAnswer {

    record Initialised(ProducerIdAndEpoch producer) implements TransactionAnswer {}

    record PartitionsAdded() implements TransactionAnswer {}

    /** @param codes a code for each partition: {@code NONE} when it belongs to the transaction */
    record Verified(SortedMap<TopicPartition, ErrorCode> codes) implements TransactionAnswer {}

    /**
     * @param next the producer's id and epoch from now on; {@link ProducerIdAndEpoch#NONE} for a client that keeps its
     *     epoch
     */
    record Ended(ProducerIdAndEpoch next) implements TransactionAnswer {}

    record Described(DescribeTransactionsResponse.TransactionState state) implements TransactionAnswer {}

    /** @param lastId the last id that the coordinator has looked at; empty if no id is left */
    record Listed(List<ListTransactionsResponse.TransactionState> states, Optional<String> lastId)
            implements TransactionAnswer {}

    record ProducersFound(Map<Long, Transaction> byProducerId) implements TransactionAnswer {}

    /** The request has changed nothing. It must be repeated with a fresh producer id. */
    record ProducerIdNeeded() implements TransactionAnswer {}

    /** The transaction that the request waited for is complete. The request must be repeated. */
    record WaitOver() implements TransactionAnswer {}

    /** The transaction that the request waited for was not completed in time. */
    record WaitTimedOut() implements TransactionAnswer {}
}
