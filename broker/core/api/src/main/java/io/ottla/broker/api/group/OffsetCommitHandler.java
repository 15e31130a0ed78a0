package io.ottla.broker.api.group;

import io.ottla.broker.api.group.CommitAnswer.Topic;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Parted;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.ottla.wire.message.OffsetCommitResponse;
import io.ottla.wire.message.OffsetCommitResponse.OffsetCommitResponsePartition;
import io.ottla.wire.message.OffsetCommitResponse.OffsetCommitResponseTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * OffsetCommit, versions 2 to 10: stores the offsets up to which a group has read. Requests name the topics up to
 * version 9, and give their ids since version 10. Topics and partitions that do not exist are refused here. The group's
 * coordinator decides about existing partitions.
 */
public final class OffsetCommitHandler implements ApiHandler<OffsetCommitRequest, OffsetCommitResponse> {
    private static final int FIRST_VERSION_BY_ID = 10;

    private final GroupRequests groups;
    private final Supplier<ClusterImage> images;

    public OffsetCommitHandler(GroupRequests groups, Supplier<ClusterImage> images) {
        this.groups = groups;
        this.images = images;
    }

    @Override
    public ApiKey key() {
        return ApiKey.OFFSET_COMMIT;
    }

    @Override
    public Permit<OffsetCommitRequest, OffsetCommitResponse> permit(
            RequestContext context, OffsetCommitRequest request) {
        return Permit.<OffsetCommitRequest, OffsetCommitResponse>group(context, Operation.READ, request.groupId())
                .and(() -> permitTopics(context, request));
    }

    private Permit<OffsetCommitRequest, OffsetCommitResponse> permitTopics(
            RequestContext context, OffsetCommitRequest request) {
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
                                failed(new OffsetCommitRequest().topics(refused), error)
                                        .topics())));
    }

    private CommitTopics topics(int version) {
        return new CommitTopics(images.get().topics(), version >= FIRST_VERSION_BY_ID);
    }

    @Override
    public void handle(RequestContext context, OffsetCommitRequest request, Responder<OffsetCommitResponse> responder) {
        CommitAnswer<OffsetCommitResponsePartition> answer = newAnswer();
        List<OffsetCommitRequestTopic> known = new ArrayList<>();
        CommitTopics topics = topics(context.apiVersion());
        for (OffsetCommitRequestTopic topic : request.topics()) {
            topics.existing(
                            new Topic(topic.name(), topic.topicId()),
                            topic.partitions(),
                            OffsetCommitRequestPartition::partitionIndex,
                            answer,
                            (found, existing) -> new OffsetCommitRequestTopic()
                                    .name(found.name())
                                    .topicId(found.id())
                                    .partitions(existing))
                    .ifPresent(known::add);
        }
        if (known.isEmpty()) {
            responder.send(response(answer));
            return;
        }
        OffsetCommitRequest ofKnown = new OffsetCommitRequest()
                .groupId(request.groupId())
                .memberId(request.memberId())
                .generationIdOrMemberEpoch(request.generationIdOrMemberEpoch())
                .retentionTimeMs(request.retentionTimeMs())
                .groupInstanceId(request.groupInstanceId())
                .topics(known);
        commit(context, ofKnown, decided -> {
            decided.topics().forEach(topic -> answer.add(new Topic(topic.name(), topic.topicId()), topic.partitions()));
            responder.send(response(answer));
        });
    }

    private void commit(RequestContext context, OffsetCommitRequest request, Consumer<OffsetCommitResponse> then) {
        String groupId = request.groupId();
        if (request.generationIdOrMemberEpoch() >= 0) {
            groups.ask(context, groupId, request, answering(request, then));
        } else {
            OutsideCommits commits = OutsideCommits.of(context);
            groups.askAudited(
                    context, groupId, request, commits.isRoutine(context, groupId), answering(request, decided -> {
                        commits.note(groupId, decided);
                        then.accept(decided);
                    }));
        }
    }

    private static GroupRequests.Answering<OffsetCommitResponse> answering(
            OffsetCommitRequest request, Consumer<OffsetCommitResponse> then) {
        return new GroupRequests.Answering<>(OffsetCommitResponse.class, error -> failed(request, error), then);
    }

    @Override
    public Optional<OffsetCommitResponse> failure(
            RequestContext context, OffsetCommitRequest request, ErrorCode error) {
        return Optional.of(failed(request, error));
    }

    /** Gives each partition the error, since the response has no field for an error of the whole request. */
    private static OffsetCommitResponse failed(OffsetCommitRequest request, ErrorCode error) {
        CommitAnswer<OffsetCommitResponsePartition> answer = newAnswer();
        request.topics().forEach(topic -> fail(answer, topic, error));
        return response(answer);
    }

    private static void fail(
            CommitAnswer<OffsetCommitResponsePartition> answer, OffsetCommitRequestTopic topic, ErrorCode error) {
        answer.fail(
                new Topic(topic.name(), topic.topicId()),
                topic.partitions(),
                OffsetCommitRequestPartition::partitionIndex,
                error);
    }

    private static CommitAnswer<OffsetCommitResponsePartition> newAnswer() {
        return new CommitAnswer<>((index, errorCode) ->
                new OffsetCommitResponsePartition().partitionIndex(index).errorCode(errorCode));
    }

    private static OffsetCommitResponse response(CommitAnswer<OffsetCommitResponsePartition> answer) {
        return new OffsetCommitResponse()
                .topics(answer.topics((topic, partitions) -> new OffsetCommitResponseTopic()
                        .name(topic.name())
                        .topicId(topic.id())
                        .partitions(partitions)));
    }
}
