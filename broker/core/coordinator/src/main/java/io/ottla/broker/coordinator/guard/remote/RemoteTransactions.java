package io.ottla.broker.coordinator.guard.remote;

import io.ottla.broker.coordinator.transaction.OngoingTransactions;
import io.ottla.broker.coordinator.transaction.TransactionCoordinators;
import io.ottla.broker.coordinator.transaction.TransactionalProducer;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.message.AddPartitionsToTxnRequest;
import io.ottla.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.ottla.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTransaction;
import io.ottla.wire.message.AddPartitionsToTxnResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Asks a transaction's coordinator to check that the transaction includes some partitions, or to add them. The
 * coordinator may be on any broker. May be called from any thread.
 */
public final class RemoteTransactions implements OngoingTransactions {
    /** Between brokers, version 4 of AddPartitionsToTxn only checks partitions. Version 5 can also add them. */
    private static final VersionRange CHECKING = new VersionRange(4, 5);

    private static final VersionRange ADDING = new VersionRange(5, 5);

    private final TransactionCoordinators own;
    private final OtherBrokers brokers;

    /** @param own the coordinators of this broker */
    public RemoteTransactions(TransactionCoordinators own, OtherBrokers brokers) {
        this.own = own;
        this.brokers = brokers;
    }

    @Override
    public void verify(
            TransactionalProducer producer,
            Collection<TopicPartition> partitions,
            Consumer<Map<TopicPartition, ErrorCode>> answer) {
        askCoordinator(own::verify, true, producer, partitions, answer);
    }

    @Override
    public void add(
            TransactionalProducer producer,
            Collection<TopicPartition> partitions,
            Consumer<Map<TopicPartition, ErrorCode>> answer) {
        askCoordinator(own::add, false, producer, partitions, answer);
    }

    /** A question to the coordinators of this broker. */
    @FunctionalInterface
    private interface OwnQuestion {
        void ask(
                TransactionalProducer producer,
                Collection<TopicPartition> partitions,
                Consumer<Map<TopicPartition, ErrorCode>> answer);
    }

    /** @param toOwn used if the transaction's coordinator is on this broker */
    private void askCoordinator(
            OwnQuestion toOwn,
            boolean isVerifyOnly,
            TransactionalProducer producer,
            Collection<TopicPartition> partitions,
            Consumer<Map<TopicPartition, ErrorCode>> answer) {
        Optional<PeerAddress> coordinator = brokers.leaderOf(own.partitionOf(producer.transactionalId()));
        if (coordinator.isEmpty()) {
            toOwn.ask(producer, partitions, answer);
            return;
        }
        AddPartitionsToTxnTransaction transaction =
                request(producer, partitions).verifyOnly(isVerifyOnly);
        PeerCall<AddPartitionsToTxnResponse> call = new PeerCall<>(
                ApiKey.ADD_PARTITIONS_TO_TXN,
                isVerifyOnly ? CHECKING : ADDING,
                version -> new AddPartitionsToTxnRequest().transactions(List.of(transaction)),
                AddPartitionsToTxnResponse::read,
                brokers.timeoutMs());
        brokers.call(coordinator.get(), call, outcome -> {
            Map<TopicPartition, ErrorCode> codes = codes(outcome, partitions);
            if (codes.containsValue(ErrorCode.NOT_COORDINATOR)) {
                brokers.peers().lookAgain(coordinator.get());
            }
            answer.accept(codes);
        });
    }

    private static AddPartitionsToTxnTransaction request(
            TransactionalProducer producer, Collection<TopicPartition> partitions) {
        Map<String, List<Integer>> byTopic = new LinkedHashMap<>();
        partitions.forEach(each ->
                byTopic.computeIfAbsent(each.topic(), any -> new ArrayList<>()).add(each.partition()));
        List<AddPartitionsToTxnTopic> topics = new ArrayList<>();
        byTopic.forEach((name, numbers) ->
                topics.add(new AddPartitionsToTxnTopic().name(name).partitions(numbers)));
        return new AddPartitionsToTxnTransaction()
                .transactionalId(producer.transactionalId())
                .producerId(producer.producerId())
                .producerEpoch(producer.producerEpoch())
                .topics(topics);
    }

    private static Map<TopicPartition, ErrorCode> codes(
            Outcome<AddPartitionsToTxnResponse> outcome, Collection<TopicPartition> partitions) {
        ErrorCode ofAll = ErrorCode.NETWORK_EXCEPTION;
        Map<TopicPartition, ErrorCode> codes = new TreeMap<>();
        if (outcome instanceof Outcome.Answered<AddPartitionsToTxnResponse> answered) {
            ofAll = ErrorCode.forCode(answered.response().errorCode());
            answered.response()
                    .resultsByTransaction()
                    .forEach(transaction -> transaction
                            .topicResults()
                            .forEach(topic -> topic.resultsByPartition()
                                    .forEach(partition -> codes.put(
                                            new TopicPartition(topic.name(), partition.partitionIndex()),
                                            ErrorCode.forCode(partition.partitionErrorCode())))));
        }
        // If a partition has no result, the request as a whole has failed.
        ErrorCode missing = ofAll == ErrorCode.NONE ? ErrorCode.UNKNOWN_SERVER_ERROR : ofAll;
        partitions.forEach(partition -> codes.putIfAbsent(partition, missing));
        return codes;
    }
}
