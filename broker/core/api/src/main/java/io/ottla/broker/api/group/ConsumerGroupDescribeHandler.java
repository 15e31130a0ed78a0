package io.ottla.broker.api.group;

import io.ottla.broker.api.discovery.AuthorizedOperations;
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
import io.ottla.wire.message.ConsumerGroupDescribeRequest;
import io.ottla.wire.message.ConsumerGroupDescribeResponse;
import io.ottla.wire.message.ConsumerGroupDescribeResponse.DescribedGroup;
import io.ottla.wire.message.ConsumerGroupDescribeResponse.TopicPartitions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * ConsumerGroupDescribe, versions 0 and 1: describes groups of the consumer protocol, and their members (KIP-848). Each
 * group is described by its coordinator.
 */
final class ConsumerGroupDescribeHandler
        implements ApiHandler<ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse> {
    private final GroupRequests groups;
    private final ConsumerProtocol protocol;

    ConsumerGroupDescribeHandler(GroupRequests groups, ConsumerProtocol protocol) {
        this.groups = groups;
        this.protocol = protocol;
    }

    @Override
    public ApiKey key() {
        return ApiKey.CONSUMER_GROUP_DESCRIBE;
    }

    @Override
    public Permit<ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse> permit(
            RequestContext context, ConsumerGroupDescribeRequest request) {
        return Permit.unless(protocol.refusal(), () -> byRights(context, request));
    }

    private Permit<ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse> byRights(
            RequestContext context, ConsumerGroupDescribeRequest request) {
        return Parted.groups(context, Operation.DESCRIBE, request.groupIds(), id -> id)
                .permit(
                        request::groupIds,
                        (response, refused, error) -> response.groups(Parted.joined(
                                response.groups(),
                                failure(context, new ConsumerGroupDescribeRequest().groupIds(refused), error)
                                        .orElseThrow()
                                        .groups())));
    }

    @Override
    public ErrorCode refusal(ConsumerGroupDescribeRequest request) {
        return protocol.refusal();
    }

    @Override
    public void handle(
            RequestContext context,
            ConsumerGroupDescribeRequest request,
            Responder<ConsumerGroupDescribeResponse> responder) {
        groups.askAllNamed(
                context,
                GroupRequests.Part.ofEach(
                        request.groupIds(),
                        id -> new ConsumerGroupDescribeRequest().groupIds(List.of(id)),
                        ConsumerGroupDescribeHandler::failed),
                response -> ((ConsumerGroupDescribeResponse) response).groups().getFirst(),
                described -> responder.send(new ConsumerGroupDescribeResponse()
                        .groups(described.stream()
                                .map(group -> shown(context.access(), request, group))
                                .toList())),
                responder::fail);
    }

    /** Returns an error instead of the group if the client has no permission to describe one of its topics. */
    private static DescribedGroup shown(Access access, ConsumerGroupDescribeRequest request, DescribedGroup group) {
        boolean isVisible = access.isUnlimited()
                || group.members().stream()
                        .flatMap(member -> Stream.of(member.assignment(), member.targetAssignment()))
                        .flatMap(assignment -> assignment.topicPartitions().stream())
                        .map(TopicPartitions::topicName)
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
    public Optional<ConsumerGroupDescribeResponse> failure(
            RequestContext context, ConsumerGroupDescribeRequest request, ErrorCode error) {
        return Optional.of(new ConsumerGroupDescribeResponse()
                .groups(request.groupIds().stream()
                        .map(groupId -> failed(groupId, error))
                        .toList()));
    }

    private static DescribedGroup failed(String groupId, ErrorCode error) {
        return new DescribedGroup().groupId(groupId).errorCode(error.code());
    }
}
