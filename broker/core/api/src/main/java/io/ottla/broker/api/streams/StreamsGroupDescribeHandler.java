package io.ottla.broker.api.streams;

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
import io.ottla.wire.message.StreamsGroupDescribeRequest;
import io.ottla.wire.message.StreamsGroupDescribeResponse;
import io.ottla.wire.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.ottla.wire.message.StreamsGroupDescribeResponse.Subtopology;
import io.ottla.wire.message.StreamsGroupDescribeResponse.TopicInfo;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * StreamsGroupDescribe, versions 0 and 1: describes streams groups with their topologies, members and tasks. On
 * request, it adds the graph of their processors (KIP-1331).
 */
final class StreamsGroupDescribeHandler
        implements ApiHandler<StreamsGroupDescribeRequest, StreamsGroupDescribeResponse> {
    private static final byte DESCRIPTION_NOT_STORED = 1;
    private static final byte DESCRIPTION_AVAILABLE = 3;

    private final GroupRequests groups;
    private final StreamsProtocol protocol;

    StreamsGroupDescribeHandler(GroupRequests groups, StreamsProtocol protocol) {
        this.groups = groups;
        this.protocol = protocol;
    }

    @Override
    public ApiKey key() {
        return ApiKey.STREAMS_GROUP_DESCRIBE;
    }

    @Override
    public Permit<StreamsGroupDescribeRequest, StreamsGroupDescribeResponse> permit(
            RequestContext context, StreamsGroupDescribeRequest request) {
        return Permit.unless(protocol.refusal(), () -> byRights(context, request));
    }

    private static Permit<StreamsGroupDescribeRequest, StreamsGroupDescribeResponse> byRights(
            RequestContext context, StreamsGroupDescribeRequest request) {
        return Parted.groups(context, Operation.DESCRIBE, request.groupIds(), id -> id)
                .permit(
                        request::groupIds,
                        (response, refused, error) ->
                                response.groups(Parted.joined(allFailed(refused, error), response.groups())));
    }

    @Override
    public ErrorCode refusal(StreamsGroupDescribeRequest request) {
        return protocol.refusal();
    }

    @Override
    public void handle(
            RequestContext context,
            StreamsGroupDescribeRequest request,
            Responder<StreamsGroupDescribeResponse> responder) {
        groups.askAllNamed(
                context,
                GroupRequests.Part.ofEach(
                        new LinkedHashSet<>(request.groupIds()),
                        id -> new StreamsGroupDescribeRequest().groupIds(List.of(id)),
                        StreamsGroupDescribeHandler::failed),
                response -> ((StreamsGroupDescribeResponse) response).groups().getFirst(),
                described -> responder.send(new StreamsGroupDescribeResponse()
                        .groups(described.stream()
                                .map(group -> forClient(context.access(), request, group))
                                .toList())),
                responder::fail);
    }

    private static DescribedGroup forClient(Access access, StreamsGroupDescribeRequest request, DescribedGroup group) {
        if (group.errorCode() != ErrorCode.NONE.code()) {
            return group;
        }
        boolean isVisible = group.topology().subtopologies().stream()
                .flatMap(StreamsGroupDescribeHandler::topicsOf)
                .allMatch(topic -> access.may(Operation.DESCRIBE, ResourceKind.TOPIC, topic));
        if (!isVisible) {
            return failed(group.groupId(), ErrorCode.TOPIC_AUTHORIZATION_FAILED)
                    .errorMessage("The client needs the right DESCRIBE on each topic of the group's topology.");
        }
        if (request.includeAuthorizedOperations()) {
            group.authorizedOperations(AuthorizedOperations.ofGroup(access, group.groupId()));
        }
        if (!request.includeTopologyDescription()) {
            return group.topologyDescription(null);
        }
        return group.topologyDescriptionStatus(
                group.topologyDescription() == null ? DESCRIPTION_NOT_STORED : DESCRIPTION_AVAILABLE);
    }

    private static Stream<String> topicsOf(Subtopology subtopology) {
        return Stream.concat(
                Stream.concat(subtopology.sourceTopics().stream(), subtopology.repartitionSinkTopics().stream()),
                Stream.concat(
                                subtopology.repartitionSourceTopics().stream(),
                                subtopology.stateChangelogTopics().stream())
                        .map(TopicInfo::name));
    }

    @Override
    public Optional<StreamsGroupDescribeResponse> failure(
            RequestContext context, StreamsGroupDescribeRequest request, ErrorCode error) {
        return Optional.of(new StreamsGroupDescribeResponse().groups(allFailed(request.groupIds(), error)));
    }

    private static List<DescribedGroup> allFailed(List<String> groupIds, ErrorCode error) {
        return groupIds.stream().map(groupId -> failed(groupId, error)).toList();
    }

    private static DescribedGroup failed(String groupId, ErrorCode error) {
        return new DescribedGroup().groupId(groupId).errorCode(error.code());
    }
}
