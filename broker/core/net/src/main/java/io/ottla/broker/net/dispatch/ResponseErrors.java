package io.ottla.broker.net.dispatch;

import io.ottla.broker.refusal.Refusal.Resource;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.AddOffsetsToTxnRequest;
import io.ottla.wire.message.AddPartitionsToTxnRequest;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.message.ConsumerGroupHeartbeatResponse;
import io.ottla.wire.message.CreateTopicsResponse;
import io.ottla.wire.message.EndTxnRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.HeartbeatRequest;
import io.ottla.wire.message.InitProducerIdRequest;
import io.ottla.wire.message.JoinGroupRequest;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.ProduceResponse;
import io.ottla.wire.message.ShareAcknowledgeRequest;
import io.ottla.wire.message.ShareFetchRequest;
import io.ottla.wire.message.ShareGroupHeartbeatRequest;
import io.ottla.wire.message.ShareGroupHeartbeatResponse;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import io.ottla.wire.message.StreamsGroupHeartbeatResponse;
import io.ottla.wire.message.SyncGroupRequest;
import io.ottla.wire.message.TxnOffsetCommitRequest;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the errors of a response, each with its topic, group or transactional id, and with the broker's message. */
final class ResponseErrors {
    private ResponseErrors() {}

    /** @param message null if the response has none */
    record Found(ErrorCode error, Optional<Resource> resource, String message) {}

    /**
     * Returns the errors lazily, since a response may have an error for each of 100,000 partitions.
     *
     * @param topicNames returns null for an unknown id
     */
    static Stream<Found> in(ApiMessage request, ApiMessage response, Function<Uuid, String> topicNames) {
        return switch (response) {
            case ProduceResponse produced ->
                produced.responses().stream()
                        .flatMap(topic -> topic.partitionResponses().stream()
                                .filter(partition -> isError(partition.errorCode()))
                                .map(partition -> ofTopic(
                                        partition.errorCode(),
                                        nameOf(topic.name(), topic.topicId(), topicNames),
                                        messageOf(partition))));
            case FetchResponse fetched ->
                fetched.responses().stream()
                        .flatMap(topic -> topic.partitions().stream()
                                .filter(partition -> isError(partition.errorCode()))
                                .map(partition -> ofTopic(
                                        partition.errorCode(),
                                        nameOf(topic.topic(), topic.topicId(), topicNames),
                                        "it reads partition " + partition.partitionIndex())));
            case MetadataResponse described ->
                described.topics().stream()
                        .filter(topic -> isError(topic.errorCode()))
                        .map(topic -> ofTopic(topic.errorCode(), topic.name(), null));
            case CreateTopicsResponse created ->
                created.topics().stream()
                        .filter(topic -> isError(topic.errorCode()))
                        .map(topic -> ofTopic(topic.errorCode(), topic.name(), topic.errorMessage()));
            default -> {
                Set<ErrorCode> errors = new LinkedHashSet<>();
                response.reportErrors(code -> errors.add(ErrorCode.forCode(code)));
                yield errors.stream().map(error -> new Found(error, resourceOf(request), messageOf(request, response)));
            }
        };
    }

    private static boolean isError(short code) {
        return code != ErrorCode.NONE.code();
    }

    private static Found ofTopic(short code, String name, String message) {
        return new Found(ErrorCode.forCode(code), named(ResourceKind.TOPIC, name), message);
    }

    private static String nameOf(String name, Uuid topicId, Function<Uuid, String> topicNames) {
        return topicId.isZero() ? name : topicNames.apply(topicId);
    }

    private static Optional<Resource> named(ResourceKind kind, String name) {
        return Optional.ofNullable(name).map(given -> new Resource(kind, given));
    }

    private static String messageOf(ProduceResponse.PartitionProduceResponse partition) {
        return partition.recordErrors().isEmpty()
                ? partition.errorMessage()
                : partition.recordErrors().getFirst().batchIndexErrorMessage();
    }

    /** Some responses have no message. The settings in their requests then help most. */
    private static String messageOf(ApiMessage request, ApiMessage response) {
        return switch (response) {
            case ConsumerGroupHeartbeatResponse heartbeat -> heartbeat.errorMessage();
            case ShareGroupHeartbeatResponse heartbeat -> heartbeat.errorMessage();
            case StreamsGroupHeartbeatResponse heartbeat -> heartbeat.errorMessage();
            default -> settingsIn(request);
        };
    }

    private static String settingsIn(ApiMessage request) {
        if (request instanceof JoinGroupRequest join) {
            return "it joins with session.timeout.ms " + join.sessionTimeoutMs();
        }
        return request instanceof InitProducerIdRequest init && init.transactionalId() != null
                ? "it begins with transaction.timeout.ms " + init.transactionTimeoutMs()
                : null;
    }

    private static Optional<Resource> resourceOf(ApiMessage request) {
        return named(ResourceKind.GROUP, groupOf(request))
                .or(() -> named(ResourceKind.TRANSACTIONAL_ID, transactionalIdOf(request)));
    }

    private static String groupOf(ApiMessage request) {
        return switch (request) {
            case JoinGroupRequest join -> join.groupId();
            case SyncGroupRequest sync -> sync.groupId();
            case HeartbeatRequest heartbeat -> heartbeat.groupId();
            case OffsetCommitRequest commit -> commit.groupId();
            case ConsumerGroupHeartbeatRequest heartbeat -> heartbeat.groupId();
            case ShareGroupHeartbeatRequest heartbeat -> heartbeat.groupId();
            case StreamsGroupHeartbeatRequest heartbeat -> heartbeat.groupId();
            case ShareFetchRequest fetch -> fetch.groupId();
            case ShareAcknowledgeRequest acknowledge -> acknowledge.groupId();
            default -> null;
        };
    }

    private static String transactionalIdOf(ApiMessage request) {
        return switch (request) {
            case InitProducerIdRequest init -> init.transactionalId();
            case AddPartitionsToTxnRequest add -> add.transactions().isEmpty() ? add.v3AndBelowTransactionalId() : null;
            case AddOffsetsToTxnRequest add -> add.transactionalId();
            case TxnOffsetCommitRequest commit -> commit.transactionalId();
            case EndTxnRequest end -> end.transactionalId();
            default -> null;
        };
    }
}
