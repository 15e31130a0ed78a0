package io.ottla.broker.api.group;

import io.ottla.broker.api.group.CommitAnswer.Topic;
import io.ottla.broker.coordinator.guard.ClientProtocol;
import io.ottla.broker.coordinator.guard.GuardedPartitions;
import io.ottla.broker.coordinator.guard.TransactionalBatch;
import io.ottla.broker.coordinator.runtime.TransactionalWrite;
import io.ottla.broker.coordinator.transaction.TransactionalProducer;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Parted;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.message.TxnOffsetCommitRequest;
import io.ottla.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.ottla.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.ottla.wire.message.TxnOffsetCommitResponse;
import io.ottla.wire.message.TxnOffsetCommitResponse.TxnOffsetCommitResponsePartition;
import io.ottla.wire.message.TxnOffsetCommitResponse.TxnOffsetCommitResponseTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * TxnOffsetCommit, versions 0 to 6: commits offsets of a group as part of a transaction (KIP-98). Up to version 5, a
 * request has the names of topics. Version 6 has their ids.
 *
 * <p>The partition with the group's offsets must belong to the transaction. Before version 5, the producer adds this
 * partition by AddOffsetsToTxn. From version 5 on, this handler adds it. Then the group's coordinator checks and stores
 * the offsets.
 */
public final class TxnOffsetCommitHandler implements ApiHandler<TxnOffsetCommitRequest, TxnOffsetCommitResponse> {
    private static final int FIRST_VERSION_BY_ID = 6;

    /** Up to this version, clients may fail on COORDINATOR_LOAD_IN_PROGRESS. They get another error in its place. */
    private static final int LAST_VERSION_WITHOUT_LOADING = 1;

    private final GroupRequests groups;
    private final Supplier<ClusterImage> images;
    private final GuardedPartitions partitions;

    public TxnOffsetCommitHandler(GroupRequests groups, Supplier<ClusterImage> images, GuardedPartitions partitions) {
        this.groups = groups;
        this.images = images;
        this.partitions = partitions;
    }

    @Override
    public ApiKey key() {
        return ApiKey.TXN_OFFSET_COMMIT;
    }

    @Override
    public Permit<TxnOffsetCommitRequest, TxnOffsetCommitResponse> permit(
            RequestContext context, TxnOffsetCommitRequest request) {
        return Permit.<TxnOffsetCommitRequest, TxnOffsetCommitResponse>transactionalId(
                        context, request.transactionalId())
                .and(() -> Permit.group(context, Operation.READ, request.groupId()))
                .and(() -> permitTopics(context, request));
    }

    private Permit<TxnOffsetCommitRequest, TxnOffsetCommitResponse> permitTopics(
            RequestContext context, TxnOffsetCommitRequest request) {
        CommitTopics topics = topics(context.apiVersion());
        return Parted.topics(
                        context,
                        Operation.READ,
                        request.topics(),
                        topic -> topics.nameOf(topic.name(), topic.topicId()))
                .permit(
                        request::topics,
                        (response, refused, error) -> response.topics(Parted.joined(
                                response.topics(),
                                failed(context, new TxnOffsetCommitRequest().topics(refused), error)
                                        .topics())));
    }

    private CommitTopics topics(int version) {
        return new CommitTopics(images.get().topics(), version >= FIRST_VERSION_BY_ID);
    }

    @Override
    public void handle(
            RequestContext context, TxnOffsetCommitRequest request, Responder<TxnOffsetCommitResponse> responder) {
        CommitAnswer<TxnOffsetCommitResponsePartition> answer = newAnswer();
        TxnOffsetCommitRequest ofKnown = existing(request, context.apiVersion(), answer);
        if (ofKnown.topics().isEmpty()) {
            responder.send(response(answer));
            return;
        }
        if (request.groupId().isEmpty()) {
            ofKnown.topics().forEach(topic -> fail(answer, topic, ErrorCode.INVALID_GROUP_ID));
            responder.send(response(answer));
            return;
        }
        GroupRequests.Answering<TxnOffsetCommitResponse> answering = new GroupRequests.Answering<>(
                TxnOffsetCommitResponse.class, error -> failed(context, ofKnown, error), decided -> {
                    decided.topics()
                            .forEach(topic -> answer.add(new Topic(topic.name(), topic.topicId()), topic.partitions()));
                    responder.send(response(answer));
                });
        TransactionalBatch batch = new TransactionalBatch(
                new TransactionalProducer(request.transactionalId(), request.producerId(), request.producerEpoch()),
                RecordBatch.NO_SEQUENCE,
                ClientProtocol.ofTxnOffsetCommit(context.apiVersion()));
        partitions.admit(groups.partitionOf(request.groupId()), batch, new GuardedPartitions.Answer() {
            @Override
            public void admitted(long ticket) {
                // Without verification, no transaction coordinator has seen these values. No marker could end them.
                if (request.producerId() < 0 || request.producerEpoch() < 0) {
                    answering.reject(
                            request.producerId() < 0
                                    ? ErrorCode.INVALID_PRODUCER_ID_MAPPING
                                    : ErrorCode.INVALID_PRODUCER_EPOCH);
                    return;
                }
                groups.askInTransaction(
                        context,
                        ofKnown,
                        new TransactionalWrite(request.producerId(), request.producerEpoch(), ticket),
                        answering);
            }

            @Override
            public void refused(ErrorCode error) {
                answering.reject(asOfCoordinator(error));
            }
        });
    }

    /** Translates the error of the group's partition into one that clients expect from a coordinator. */
    private static ErrorCode asOfCoordinator(ErrorCode ofPartition) {
        return switch (ofPartition) {
            // OPERATION_NOT_ATTEMPTED: this broker asked the transaction coordinator about several partitions at once.
            // The coordinator does not know another of these partitions yet, and so checked none.
            case NETWORK_EXCEPTION, OPERATION_NOT_ATTEMPTED -> ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;
            case UNKNOWN_TOPIC_OR_PARTITION, NOT_ENOUGH_REPLICAS, REQUEST_TIMED_OUT ->
                ErrorCode.COORDINATOR_NOT_AVAILABLE;
            case NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR -> ErrorCode.NOT_COORDINATOR;
            default -> ofPartition;
        };
    }

    /** Copies the request without unknown topics and partitions, and adds their errors to {@code answer}. */
    private TxnOffsetCommitRequest existing(
            TxnOffsetCommitRequest request, int version, CommitAnswer<TxnOffsetCommitResponsePartition> answer) {
        CommitTopics topics = topics(version);
        List<TxnOffsetCommitRequestTopic> known = new ArrayList<>();
        for (TxnOffsetCommitRequestTopic topic : request.topics()) {
            topics.existing(
                            new Topic(topic.name(), topic.topicId()),
                            topic.partitions(),
                            TxnOffsetCommitRequestPartition::partitionIndex,
                            answer,
                            (found, existing) -> new TxnOffsetCommitRequestTopic()
                                    .name(found.name())
                                    .topicId(found.id())
                                    .partitions(existing))
                    .ifPresent(known::add);
        }
        return new TxnOffsetCommitRequest()
                .transactionalId(request.transactionalId())
                .groupId(request.groupId())
                .producerId(request.producerId())
                .producerEpoch(request.producerEpoch())
                .generationIdOrMemberEpoch(request.generationIdOrMemberEpoch())
                .memberId(request.memberId())
                .groupInstanceId(request.groupInstanceId())
                .topics(known);
    }

    @Override
    public Optional<TxnOffsetCommitResponse> failure(
            RequestContext context, TxnOffsetCommitRequest request, ErrorCode error) {
        return Optional.of(failed(context, request, error));
    }

    /** Sets the error on each partition. The response has no field for an error of the whole request. */
    private static TxnOffsetCommitResponse failed(
            RequestContext context, TxnOffsetCommitRequest request, ErrorCode error) {
        boolean unknownToClient =
                error == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS && context.apiVersion() <= LAST_VERSION_WITHOUT_LOADING;
        ErrorCode known = unknownToClient ? ErrorCode.COORDINATOR_NOT_AVAILABLE : error;
        CommitAnswer<TxnOffsetCommitResponsePartition> answer = newAnswer();
        request.topics().forEach(topic -> fail(answer, topic, known));
        return response(answer);
    }

    private static void fail(
            CommitAnswer<TxnOffsetCommitResponsePartition> answer, TxnOffsetCommitRequestTopic topic, ErrorCode error) {
        answer.fail(
                new Topic(topic.name(), topic.topicId()),
                topic.partitions(),
                TxnOffsetCommitRequestPartition::partitionIndex,
                error);
    }

    private static CommitAnswer<TxnOffsetCommitResponsePartition> newAnswer() {
        return new CommitAnswer<>((index, errorCode) ->
                new TxnOffsetCommitResponsePartition().partitionIndex(index).errorCode(errorCode));
    }

    private static TxnOffsetCommitResponse response(CommitAnswer<TxnOffsetCommitResponsePartition> answer) {
        return new TxnOffsetCommitResponse()
                .topics(answer.topics((topic, partitions) -> new TxnOffsetCommitResponseTopic()
                        .name(topic.name())
                        .topicId(topic.id())
                        .partitions(partitions)));
    }
}
