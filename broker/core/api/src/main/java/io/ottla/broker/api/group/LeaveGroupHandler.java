package io.ottla.broker.api.group;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.LeaveGroupRequest;
import io.ottla.wire.message.LeaveGroupResponse;
import java.util.Optional;

/** LeaveGroup, versions 0 to 5: removes members from a group. Before version 3, a request names only one member. */
final class LeaveGroupHandler implements ApiHandler<LeaveGroupRequest, LeaveGroupResponse> {
    private final GroupRequests groups;

    LeaveGroupHandler(GroupRequests groups) {
        this.groups = groups;
    }

    @Override
    public ApiKey key() {
        return ApiKey.LEAVE_GROUP;
    }

    @Override
    public Permit<LeaveGroupRequest, LeaveGroupResponse> permit(RequestContext context, LeaveGroupRequest request) {
        return Permit.group(context, Operation.READ, request.groupId());
    }

    @Override
    public void handle(RequestContext context, LeaveGroupRequest request, Responder<LeaveGroupResponse> responder) {
        Departures.left(
                context,
                request.groupId(),
                request.members().isEmpty()
                        ? null
                        : request.members().getFirst().reason());
        groups.askNamed(
                context,
                request.groupId(),
                request,
                new GroupRequests.Answering<>(LeaveGroupResponse.class, error -> failed(error), responder::send));
    }

    @Override
    public Optional<LeaveGroupResponse> failure(RequestContext context, LeaveGroupRequest request, ErrorCode error) {
        return Optional.of(failed(error));
    }

    private static LeaveGroupResponse failed(ErrorCode error) {
        return new LeaveGroupResponse().errorCode(error.code());
    }
}
