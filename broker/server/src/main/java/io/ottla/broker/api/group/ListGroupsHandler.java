package io.ottla.broker.api.group;

import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.broker.dispatch.Permit;
import io.ottla.broker.dispatch.RequestContext;
import io.ottla.broker.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.ListGroupsRequest;
import io.ottla.wire.message.ListGroupsResponse;
import io.ottla.wire.message.ListGroupsResponse.ListedGroup;
import java.util.ArrayList;
import java.util.List;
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

    @Override
    public Permit<ListGroupsRequest, ListGroupsResponse> permit(RequestContext context, ListGroupsRequest request) {
        if (context.access().sees(Operation.DESCRIBE)) {
            return Permit.whole();
        }
        return new Permit.Partial<>(
                request,
                response -> response.groups(response.groups().stream()
                        .filter(group -> context.access().sees(Operation.DESCRIBE, ResourceKind.GROUP, group.groupId()))
                        .toList()));
    }

    @Override
    public void handle(RequestContext context, ListGroupsRequest request, Responder<ListGroupsResponse> responder) {
        groups.askEveryone(context, request, outcomes -> responder.send(merge(outcomes)), responder::fail);
    }

    /**
     * Joins the lists of all coordinators. Leaves out a coordinator that answers {@code NOT_COORDINATOR}, since it has
     * moved to another broker. Any other error fails the request, since clients could not see that the list is
     * incomplete.
     */
    private static ListGroupsResponse merge(List<Outcome<ApiMessage>> outcomes) {
        List<ListedGroup> listed = new ArrayList<>();
        for (Outcome<ApiMessage> outcome : outcomes) {
            if (outcome instanceof Outcome.Reply<ApiMessage> reply) {
                listed.addAll(((ListGroupsResponse) reply.response()).groups());
            } else if (outcome instanceof Outcome.Reject<ApiMessage> reject
                    && reject.error() != ErrorCode.NOT_COORDINATOR) {
                return failed(reject.error());
            }
        }
        return new ListGroupsResponse().groups(listed);
    }

    @Override
    public Optional<ListGroupsResponse> failure(RequestContext context, ListGroupsRequest request, ErrorCode error) {
        return Optional.of(failed(error));
    }

    private static ListGroupsResponse failed(ErrorCode error) {
        return new ListGroupsResponse().errorCode(error.code());
    }
}
