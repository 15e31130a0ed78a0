package io.ottla.broker.api.group;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Parted;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.security.audit.Actor;
import io.ottla.broker.security.audit.GroupLines;
import io.ottla.controller.access.Operation;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DeleteGroupsRequest;
import io.ottla.wire.message.DeleteGroupsResponse;
import io.ottla.wire.message.DeleteGroupsResponse.DeletableGroupResult;
import java.util.List;
import java.util.Optional;

/**
 * DeleteGroups, versions 0 to 3: deletes groups without members, and their offsets. Each group succeeds or fails by
 * itself.
 */
public final class DeleteGroupsHandler implements ApiHandler<DeleteGroupsRequest, DeleteGroupsResponse> {
    private final GroupRequests groups;

    public DeleteGroupsHandler(GroupRequests groups) {
        this.groups = groups;
    }

    @Override
    public ApiKey key() {
        return ApiKey.DELETE_GROUPS;
    }

    @Override
    public Permit<DeleteGroupsRequest, DeleteGroupsResponse> permit(
            RequestContext context, DeleteGroupsRequest request) {
        return Parted.groups(context, Operation.DELETE, request.groupsNames(), id -> id)
                .permit(
                        request::groupsNames,
                        (response, refused, error) -> response.results(Parted.joined(
                                response.results(),
                                failure(context, new DeleteGroupsRequest().groupsNames(refused), error)
                                        .orElseThrow()
                                        .results())));
    }

    @Override
    public void handle(RequestContext context, DeleteGroupsRequest request, Responder<DeleteGroupsResponse> responder) {
        groups.askAll(
                context,
                GroupRequests.Part.ofEach(
                        request.groupsNames().stream().distinct().toList(),
                        id -> new DeleteGroupsRequest().groupsNames(List.of(id)),
                        DeleteGroupsHandler::failed),
                response -> ((DeleteGroupsResponse) response).results().getFirst(),
                results -> {
                    results.stream()
                            .filter(result -> result.errorCode() == ErrorCode.NONE.code())
                            .forEach(result -> new GroupLines(Actor.of(context), result.groupId())
                                    .deleted()
                                    .write());
                    responder.send(new DeleteGroupsResponse().results(results));
                },
                responder::fail);
    }

    @Override
    public Optional<DeleteGroupsResponse> failure(
            RequestContext context, DeleteGroupsRequest request, ErrorCode error) {
        return Optional.of(new DeleteGroupsResponse()
                .results(request.groupsNames().stream()
                        .distinct()
                        .map(groupId -> failed(groupId, error))
                        .toList()));
    }

    private static DeletableGroupResult failed(String groupId, ErrorCode error) {
        return new DeletableGroupResult().groupId(groupId).errorCode(error.code());
    }
}
