package io.ottla.broker.api.sharegroup;

import io.ottla.broker.api.group.GroupRequests;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Parted;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.ottla.wire.message.DescribeShareGroupOffsetsResponse;
import io.ottla.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseGroup;
import io.ottla.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseTopic;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * DescribeShareGroupOffsets, versions 0 and 1: the start offsets of share groups, and from version 1 on their lags. Only a
 * request for all partitions of a group needs the group's coordinator.
 */
record DescribeShareGroupOffsetsHandler(GroupRequests groups, ShareProtocol protocol, ShareOffsets offsets)
        implements ApiHandler<DescribeShareGroupOffsetsRequest, DescribeShareGroupOffsetsResponse> {
    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS;
    }

    @Override
    public ErrorCode refusal(DescribeShareGroupOffsetsRequest request) {
        return protocol.refusal();
    }

    /** Rights to topics are checked later, when all topics are known. */
    @Override
    public Permit<DescribeShareGroupOffsetsRequest, DescribeShareGroupOffsetsResponse> permit(
            RequestContext context, DescribeShareGroupOffsetsRequest request) {
        return Permit.unless(protocol.refusal(), () -> byRights(context, request));
    }

    private static Permit<DescribeShareGroupOffsetsRequest, DescribeShareGroupOffsetsResponse> byRights(
            RequestContext context, DescribeShareGroupOffsetsRequest request) {
        return Parted.groups(
                        context, Operation.DESCRIBE, request.groups(), DescribeShareGroupOffsetsRequestGroup::groupId)
                .permit(
                        request::groups,
                        (response, refused, error) ->
                                response.groups(Parted.joined(response.groups(), failed(refused, error))));
    }

    @Override
    public void handle(
            RequestContext context,
            DescribeShareGroupOffsetsRequest request,
            Responder<DescribeShareGroupOffsetsResponse> responder) {
        // The size of the request does not bound an answer with all offsets, so each group gets only one.
        Set<String> describedInFull = new HashSet<>();
        var answers = request.groups().stream()
                .filter(group -> group.topics() != null || describedInFull.add(group.groupId()))
                .map(group -> group.topics() == null ? describeAll(context, group) : describe(context.access(), group))
                .toList();
        CompletableFuture<Void> unused = Answers.all(answers)
                .thenAccept(all -> responder.send(new DescribeShareGroupOffsetsResponse().groups(all)))
                .exceptionally(cause -> {
                    responder.fail(cause);
                    return null;
                });
    }

    /** Asks the group's coordinator for its partitions, and describes those that the client may see. */
    private CompletableFuture<DescribeShareGroupOffsetsResponseGroup> describeAll(
            RequestContext context, DescribeShareGroupOffsetsRequestGroup group) {
        Access access = context.access();
        CompletableFuture<CompletableFuture<DescribeShareGroupOffsetsResponseGroup>> answer = new CompletableFuture<>();
        var part = new GroupRequests.Part<>(
                group.groupId(),
                new DescribeShareGroupOffsetsRequest().groups(List.of(group)),
                error -> CompletableFuture.completedFuture(failed(group, error)));
        groups.askAll(
                context,
                List.of(part),
                named -> describe(
                        access,
                        visible(
                                access,
                                ((DescribeShareGroupOffsetsRequest) named)
                                        .groups()
                                        .getFirst())),
                described -> answer.complete(described.getFirst()),
                answer::completeExceptionally);
        return answer.thenCompose(described -> described);
    }

    private static DescribeShareGroupOffsetsRequestGroup visible(
            Access access, DescribeShareGroupOffsetsRequestGroup group) {
        return group.topics(group.topics().stream()
                .filter(topic -> access.sees(Operation.DESCRIBE, ResourceKind.TOPIC, topic.topicName()))
                .toList());
    }

    private CompletableFuture<DescribeShareGroupOffsetsResponseGroup> describe(
            Access access, DescribeShareGroupOffsetsRequestGroup group) {
        List<CompletableFuture<DescribeShareGroupOffsetsResponseTopic>> topics = new ArrayList<>();
        for (var topic : group.topics()) {
            topics.add(
                    access.may(Operation.DESCRIBE, ResourceKind.TOPIC, topic.topicName())
                            ? offsets.of(group.groupId(), topic)
                            : CompletableFuture.completedFuture(
                                    ShareOffsets.unknown(topic, ErrorCode.TOPIC_AUTHORIZATION_FAILED)));
        }
        return Answers.all(topics)
                .thenApply(new DescribeShareGroupOffsetsResponseGroup().groupId(group.groupId())::topics);
    }

    @Override
    public Optional<DescribeShareGroupOffsetsResponse> failure(
            RequestContext context, DescribeShareGroupOffsetsRequest request, ErrorCode error) {
        return Optional.of(new DescribeShareGroupOffsetsResponse().groups(failed(request.groups(), error)));
    }

    private static List<DescribeShareGroupOffsetsResponseGroup> failed(
            List<DescribeShareGroupOffsetsRequestGroup> groups, ErrorCode error) {
        return groups.stream().map(group -> failed(group, error)).toList();
    }

    private static DescribeShareGroupOffsetsResponseGroup failed(
            DescribeShareGroupOffsetsRequestGroup group, ErrorCode error) {
        return new DescribeShareGroupOffsetsResponseGroup()
                .groupId(group.groupId())
                .errorCode(error.code());
    }
}
