package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.transaction.state.Transaction;
import io.ottla.broker.coordinator.transaction.state.TransactionBook;
import io.ottla.broker.coordinator.transaction.state.TransactionEvent;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeTransactionsResponse;
import io.ottla.wire.message.DescribeTransactionsResponse.TopicData;
import io.ottla.wire.message.ListTransactionsResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Answers DescribeTransactions and ListTransactions, for admin tools (KIP-664). Only reads the coordinator's
 * transactions. Owned by {@link TransactionMachine}.
 */
final class TransactionDescriptions {
    private final TransactionBook book;

    TransactionDescriptions(TransactionBook book) {
        this.book = book;
    }

    CoordinatorDecision<TransactionEvent, TransactionAnswer> describe(String transactionalId) {
        return book.find(transactionalId)
                .map(transaction -> CoordinatorDecision.<TransactionEvent, TransactionAnswer>reply(
                        new TransactionAnswer.Described(described(transaction))))
                .orElseGet(() -> CoordinatorDecision.reject(ErrorCode.TRANSACTIONAL_ID_NOT_FOUND));
    }

    /** While a transaction is being completed, only the partitions without a marker are shown, as in Kafka. */
    private DescribeTransactionsResponse.TransactionState described(Transaction transaction) {
        Collection<TopicPartition> partitions = transaction.state().isPreparing()
                ? book.withoutMarker(transaction.transactionalId())
                : transaction.partitions();
        Map<String, List<Integer>> byTopic = new TreeMap<>();
        for (TopicPartition partition : partitions) {
            byTopic.computeIfAbsent(partition.topic(), topic -> new ArrayList<>())
                    .add(partition.partition());
        }
        List<TopicData> topics = new ArrayList<>();
        byTopic.forEach((topic, ids) -> topics.add(new TopicData().topic(topic).partitions(ids)));
        return new DescribeTransactionsResponse.TransactionState()
                .transactionalId(transaction.transactionalId())
                .transactionState(transaction.state().protocolName())
                .transactionTimeoutMs(transaction.timeoutMs())
                .transactionStartTimeMs(transaction.startedMs())
                .producerId(transaction.producerId())
                .producerEpoch(transaction.producerEpoch())
                .topics(topics);
    }

    CoordinatorDecision<TransactionEvent, TransactionAnswer> list(TransactionCommand.ListFrom range, long nowMs) {
        List<ListTransactionsResponse.TransactionState> states = new ArrayList<>();
        Iterator<Transaction> left = book.from(range.firstId()).iterator();
        String lastId = "";
        for (int count = 0; count < range.count() && left.hasNext(); count++) {
            Transaction transaction = left.next();
            lastId = transaction.transactionalId();
            if (range.filter().test(transaction, nowMs)) {
                states.add(new ListTransactionsResponse.TransactionState()
                        .transactionalId(transaction.transactionalId())
                        .producerId(transaction.producerId())
                        .transactionState(transaction.state().protocolName()));
            }
        }
        return CoordinatorDecision.reply(
                new TransactionAnswer.Listed(states, left.hasNext() ? Optional.of(lastId) : Optional.empty()));
    }
}
