package io.ottla.broker.api.group;

import io.ottla.broker.coordinator.group.GroupListing;
import io.ottla.broker.coordinator.runtime.Listing;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ListGroupsRequest;
import io.ottla.wire.message.ListGroupsResponse;
import java.util.Optional;

/**
 * ListGroups, versions 0 to 5: lists all groups that this broker coordinates, or those with certain states and types.
 */
final class ListGroupsHandler implements ApiHandler<ListGroupsRequest, ListGroupsResponse> {
    private final GroupRequests groups;

    ListGroupsHandler(GroupRequests groups) {
        this.groups = groups;
    }

    @Override
    public ApiKey key() {
        return ApiKey.LIST_GROUPS;
    }

    /** {@link #handle} checks the right to each group. */
    @Override
    public Permit<ListGroupsRequest, ListGroupsResponse> permit(RequestContext context, ListGroupsRequest request) {
        return Permit.whole();
    }

    @Override
    public void handle(RequestContext context, ListGroupsRequest request, Responder<ListGroupsResponse> responder) {
        Access access = context.access();
        boolean seesAll = access.sees(Operation.DESCRIBE);
        groups.list(
                new GroupListing(request, id -> seesAll || access.sees(Operation.DESCRIBE, ResourceKind.GROUP, id)),
                access,
                new Listing.Ending<>(
                        listed -> responder.send(new ListGroupsResponse().groups(listed)),
                        error -> responder.send(failed(error)),
                        responder::fail));
    }

    @Override
    public Optional<ListGroupsResponse> failure(RequestContext context, ListGroupsRequest request, ErrorCode error) {
        return Optional.of(failed(error));
    }

    private static ListGroupsResponse failed(ErrorCode error) {
        return new ListGroupsResponse().errorCode(error.code());
    }
}
