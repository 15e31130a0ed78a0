package io.ottla.broker.api.group;

import io.ottla.broker.api.discovery.AuthorizedOperations;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Parted;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeGroupsRequest;
import io.ottla.wire.message.DescribeGroupsResponse;
import io.ottla.wire.message.DescribeGroupsResponse.DescribedGroup;
import java.util.List;
import java.util.Optional;

/**
 * DescribeGroups, versions 0 to 6: describes groups of the classic protocol, and their members. Each group is described
 * by its coordinator.
 */
final class DescribeGroupsHandler implements ApiHandler<DescribeGroupsRequest, DescribeGroupsResponse> {
    private static final int FIRST_VERSION_WITH_OPERATIONS = 3;

    private final GroupRequests groups;

    DescribeGroupsHandler(GroupRequests groups) {
        this.groups = groups;
    }

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_GROUPS;
    }

    @Override
    public Permit<DescribeGroupsRequest, DescribeGroupsResponse> permit(
            RequestContext context, DescribeGroupsRequest request) {
        return Parted.groups(context, Operation.DESCRIBE, request.groups(), id -> id)
                .permit(
                        request::groups,
                        (response, refused, error) -> response.groups(Parted.joined(
                                response.groups(),
                                failure(context, new DescribeGroupsRequest().groups(refused), error)
                                        .orElseThrow()
                                        .groups())));
    }

    @Override
    public void handle(
            RequestContext context, DescribeGroupsRequest request, Responder<DescribeGroupsResponse> responder) {
        boolean withOperations =
                context.apiVersion() >= FIRST_VERSION_WITH_OPERATIONS && request.includeAuthorizedOperations();
        groups.askAll(
                context,
                GroupRequests.Part.ofEach(
                        request.groups(),
                        id -> new DescribeGroupsRequest().groups(List.of(id)),
                        DescribeGroupsHandler::failed),
                response -> ((DescribeGroupsResponse) response).groups().getFirst(),
                described -> {
                    if (withOperations) {
                        described.forEach(group -> addOperations(context, group));
                    }
                    responder.send(new DescribeGroupsResponse().groups(described));
                },
                responder::fail);
    }

    private static void addOperations(RequestContext context, DescribedGroup group) {
        if (group.errorCode() == ErrorCode.NONE.code()) {
            group.authorizedOperations(AuthorizedOperations.ofGroup(context.access(), group.groupId()));
        }
    }

    @Override
    public Optional<DescribeGroupsResponse> failure(
            RequestContext context, DescribeGroupsRequest request, ErrorCode error) {
        return Optional.of(new DescribeGroupsResponse()
                .groups(request.groups().stream()
                        .map(groupId -> failed(groupId, error))
                        .toList()));
    }

    private static DescribedGroup failed(String groupId, ErrorCode error) {
        return new DescribedGroup().groupId(groupId).errorCode(error.code());
    }
}
