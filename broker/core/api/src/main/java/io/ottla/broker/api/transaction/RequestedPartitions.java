package io.ottla.broker.api.transaction;

import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.transaction.TransactionAnswer;
import io.ottla.broker.coordinator.transaction.TransactionCommand;
import io.ottla.broker.coordinator.transaction.TransactionalProducer;
import io.ottla.broker.coordinator.transaction.state.TransactionVersion;
import io.ottla.broker.data.partition.InternalTopics;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.ClusterImage;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTransaction;
import io.ottla.wire.message.AddPartitionsToTxnResponse.AddPartitionsToTxnResult;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The partitions of one transaction in an AddPartitionsToTxn request.
 *
 * @param command asks the coordinator to add or verify all partitions; empty if one is refused, or if the request has
 *     no transactional id
 * @param refused the errors of the partitions that cannot be written to
 */
record RequestedPartitions(
        AddPartitionsToTxnTransaction transaction,
        short apiVersion,
        Optional<TransactionCommand.Request> command,
        SortedMap<TopicPartition, ErrorCode> refused) {
    /** Clients with older versions do not know {@code PRODUCER_FENCED}. */
    private static final int FIRST_VERSION_WITH_FENCED = 2;

    /** Later versions are for brokers. */
    private static final int LAST_VERSION_OF_CLIENTS = 3;

    static RequestedPartitions of(
            AddPartitionsToTxnTransaction transaction, RequestContext context, ClusterImage image) {
        SortedSet<TopicPartition> all = new TreeSet<>();
        transaction
                .topics()
                .forEach(topic ->
                        topic.partitions().forEach(partition -> all.add(new TopicPartition(topic.name(), partition))));
        SortedMap<TopicPartition, ErrorCode> refused = new TreeMap<>();
        all.forEach(partition -> refusal(partition, context, image).ifPresent(error -> refused.put(partition, error)));
        short apiVersion = context.apiVersion();
        boolean valid = !transaction.transactionalId().isEmpty() && refused.isEmpty();
        return new RequestedPartitions(
                transaction,
                apiVersion,
                valid ? Optional.of(command(transaction, all, apiVersion)) : Optional.empty(),
                refused);
    }

    /**
     * The error of a partition that cannot be written to. Clients may not write to internal topics. They commit offsets
     * by other requests.
     */
    private static Optional<ErrorCode> refusal(TopicPartition partition, RequestContext context, ClusterImage image) {
        if (context.apiVersion() <= LAST_VERSION_OF_CLIENTS
                && (InternalTopics.contains(partition.topic())
                        || !context.access().may(Operation.WRITE, ResourceKind.TOPIC, partition.topic()))) {
            return Optional.of(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        }
        return image.topics().partition(partition.topic(), partition.partition()) == null
                ? Optional.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION)
                : Optional.empty();
    }

    private static TransactionCommand.Request command(
            AddPartitionsToTxnTransaction transaction, SortedSet<TopicPartition> partitions, short apiVersion) {
        TransactionalProducer producer = new TransactionalProducer(
                transaction.transactionalId(), transaction.producerId(), transaction.producerEpoch());
        return transaction.verifyOnly()
                ? new TransactionCommand.VerifyPartitions(producer, partitions)
                : new TransactionCommand.AddPartitions(
                        producer, partitions, TransactionVersion.ofAddPartitionsToTxn(apiVersion));
    }

    AddPartitionsToTxnResult refusal() {
        if (refused.isEmpty()) {
            return PartitionResults.ofAll(transaction, ErrorCode.INVALID_REQUEST);
        }
        return PartitionResults.of(
                transaction, partition -> refused.getOrDefault(partition, ErrorCode.OPERATION_NOT_ATTEMPTED));
    }

    AddPartitionsToTxnResult result(Outcome<TransactionAnswer> outcome) {
        return switch (outcome) {
            case Outcome.Reply<TransactionAnswer> reply -> result(reply.response());
            case Outcome.Reject<TransactionAnswer> reject ->
                PartitionResults.ofAll(
                        transaction,
                        TransactionErrors.forClient(reject.error(), apiVersion, FIRST_VERSION_WITH_FENCED));
            case Outcome.Park<TransactionAnswer> park ->
                throw new IllegalStateException("this command is never parked");
            case Outcome.Nothing<TransactionAnswer> nothing ->
                throw new IllegalStateException("each command has a reply");
        };
    }

    private AddPartitionsToTxnResult result(TransactionAnswer answer) {
        return answer instanceof TransactionAnswer.Verified verified
                ? PartitionResults.of(transaction, partition -> verified.codes().get(partition))
                : PartitionResults.ofAll(transaction, ErrorCode.NONE);
    }
}
