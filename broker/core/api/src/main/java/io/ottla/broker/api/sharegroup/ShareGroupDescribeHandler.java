package io.ottla.broker.api.sharegroup;

import io.ottla.broker.api.discovery.AuthorizedOperations;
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
import io.ottla.wire.message.ShareGroupDescribeRequest;
import io.ottla.wire.message.ShareGroupDescribeResponse;
import io.ottla.wire.message.ShareGroupDescribeResponse.DescribedGroup;
import java.util.List;
import java.util.Optional;

/**
 * ShareGroupDescribe, version 1: describes share groups and their members. Each group is described by its coordinator.
 */
record ShareGroupDescribeHandler(GroupRequests groups, ShareProtocol protocol)
        implements ApiHandler<ShareGroupDescribeRequest, ShareGroupDescribeResponse> {
    @Override
    public ApiKey key() {
        return ApiKey.SHARE_GROUP_DESCRIBE;
    }

    @Override
    public ErrorCode refusal(ShareGroupDescribeRequest request) {
        return protocol.refusal();
    }

    @Override
    public Permit<ShareGroupDescribeRequest, ShareGroupDescribeResponse> permit(
            RequestContext context, ShareGroupDescribeRequest request) {
        return Permit.unless(protocol.refusal(), () -> byRights(context, request));
    }

    private static Permit<ShareGroupDescribeRequest, ShareGroupDescribeResponse> byRights(
            RequestContext context, ShareGroupDescribeRequest request) {
        return Parted.groups(context, Operation.DESCRIBE, request.groupIds(), id -> id)
                .permit(
                        request::groupIds,
                        (response, refused, error) ->
                                response.groups(Parted.joined(failed(refused, error), response.groups())));
    }

    @Override
    public void handle(
            RequestContext context,
            ShareGroupDescribeRequest request,
            Responder<ShareGroupDescribeResponse> responder) {
        groups.askAllNamed(
                context,
                GroupRequests.Part.ofEach(
                        request.groupIds(),
                        id -> new ShareGroupDescribeRequest().groupIds(List.of(id)),
                        ShareGroupDescribeHandler::failed),
                response -> ((ShareGroupDescribeResponse) response).groups().getFirst(),
                described -> responder.send(new ShareGroupDescribeResponse()
                        .groups(described.stream()
                                .map(group -> shown(context.access(), request, group))
                                .toList())),
                responder::fail);
    }

    /** Returns an error instead of the group if the client has no right to describe one of its topics. */
    private static DescribedGroup shown(Access access, ShareGroupDescribeRequest request, DescribedGroup group) {
        boolean isVisible = group.members().stream()
                .flatMap(member -> member.assignment().topicPartitions().stream())
                .map(ShareGroupDescribeResponse.TopicPartitions::topicName)
                .distinct()
                .allMatch(topic -> access.may(Operation.DESCRIBE, ResourceKind.TOPIC, topic));
        if (!isVisible) {
            return failed(group.groupId(), ErrorCode.TOPIC_AUTHORIZATION_FAILED)
                    .errorMessage(
                            "The client needs the right DESCRIBE on each topic that the group's members are assigned.");
        }
        return request.includeAuthorizedOperations() && group.errorCode() == ErrorCode.NONE.code()
                ? group.authorizedOperations(AuthorizedOperations.ofGroup(access, group.groupId()))
                : group;
    }

    @Override
    public Optional<ShareGroupDescribeResponse> failure(
            RequestContext context, ShareGroupDescribeRequest request, ErrorCode error) {
        return Optional.of(new ShareGroupDescribeResponse().groups(failed(request.groupIds(), error)));
    }

    private static List<DescribedGroup> failed(List<String> groupIds, ErrorCode error) {
        return groupIds.stream().map(groupId -> failed(groupId, error)).toList();
    }

    private static DescribedGroup failed(String groupId, ErrorCode error) {
        return new DescribedGroup().groupId(groupId).errorCode(error.code());
    }
}
