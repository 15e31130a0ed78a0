package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.transaction.TransactionCommand.AddPartitions;
import io.ottla.broker.coordinator.transaction.TransactionCommand.VerifyPartitions;
import io.ottla.broker.coordinator.transaction.state.Transaction;
import io.ottla.broker.coordinator.transaction.state.TransactionBook;
import io.ottla.broker.coordinator.transaction.state.TransactionEvent;
import io.ottla.broker.coordinator.transaction.state.TransactionState;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides on requests that add partitions to a transaction, such as AddPartitionsToTxn. The first partition begins the
 * transaction. Other requests only ask if a transaction has certain partitions. Used by {@link TransactionMachine};
 * changes no state itself.
 */
final class PartitionAdmission {
    private final TransactionBook book;
    private final Waiting waiting;

    PartitionAdmission(TransactionBook book, Waiting waiting) {
        this.book = book;
        this.waiting = waiting;
    }

    /** Adds all partitions or none. */
    CoordinatorDecision<TransactionEvent, TransactionAnswer> add(AddPartitions request, long nowMs) {
        Optional<Transaction> known = book.find(request.transactionalId());
        if (known.isEmpty()) {
            return CoordinatorDecision.reject(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
        }
        Transaction transaction = known.get();
        if (transaction.state().isPreparing()) {
            // The request is repeated when the transaction is complete. The producer is checked then. Completion may
            // give the transactional id a new producer id, and the client may already use it in this request.
            return waiting.begin(request.transactionalId(), request.waiterKey(), nowMs);
        }
        ErrorCode refusal = refusal(request.producer(), transaction);
        if (refusal != ErrorCode.NONE) {
            return CoordinatorDecision.reject(refusal);
        }
        TransactionAnswer added = new TransactionAnswer.PartitionsAdded();
        if (transaction.state() == TransactionState.ONGOING
                && transaction.partitions().containsAll(request.partitions())) {
            return CoordinatorDecision.reply(added);
        }
        Transaction now = transaction.joinedBy(request.partitions(), request.clientVersion(), nowMs);
        return CoordinatorDecision.reply(List.of(new TransactionEvent.Changed(now, book.version())), added);
    }

    /** Tells for each partition if it belongs to the transaction. Changes nothing. */
    CoordinatorDecision<TransactionEvent, TransactionAnswer> verify(VerifyPartitions request) {
        Optional<Transaction> known = book.find(request.transactionalId());
        if (known.isEmpty()) {
            return CoordinatorDecision.reject(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
        }
        Transaction transaction = known.get();
        ErrorCode refusal = refusal(request.producer(), transaction);
        if (refusal != ErrorCode.NONE) {
            return CoordinatorDecision.reject(refusal);
        }
        if (transaction.state().isPreparing()) {
            return CoordinatorDecision.reject(ErrorCode.CONCURRENT_TRANSACTIONS);
        }
        SortedMap<TopicPartition, ErrorCode> codes = new TreeMap<>();
        for (TopicPartition partition : request.partitions()) {
            boolean takesPart = transaction.partitions().contains(partition);
            codes.put(partition, takesPart ? ErrorCode.NONE : ErrorCode.TRANSACTION_ABORTABLE);
        }
        return CoordinatorDecision.reply(new TransactionAnswer.Verified(codes));
    }

    private static ErrorCode refusal(TransactionalProducer producer, Transaction transaction) {
        if (producer.producerId() != transaction.producerId()) {
            return ErrorCode.INVALID_PRODUCER_ID_MAPPING;
        }
        return producer.producerEpoch() == transaction.producerEpoch() ? ErrorCode.NONE : ErrorCode.PRODUCER_FENCED;
    }
}
