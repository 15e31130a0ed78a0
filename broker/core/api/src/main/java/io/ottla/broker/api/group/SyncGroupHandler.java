package io.ottla.broker.api.group;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.SyncGroupRequest;
import io.ottla.wire.message.SyncGroupResponse;
import java.util.Optional;

/**
 * SyncGroup, versions 0 to 5: a member of the classic protocol asks for its assignment. In a classic group, the leader
 * sends the assignments in its own request. The other members wait for that request.
 */
final class SyncGroupHandler implements ApiHandler<SyncGroupRequest, SyncGroupResponse> {
    /** Since this version, a member must name the protocol that it believes was chosen. */
    private static final int FIRST_VERSION_WITH_PROTOCOL = 5;

    private final GroupRequests groups;

    SyncGroupHandler(GroupRequests groups) {
        this.groups = groups;
    }

    @Override
    public ApiKey key() {
        return ApiKey.SYNC_GROUP;
    }

    /** A request that lacks its protocol needs no right, since {@link #handle} refuses it for any client. */
    @Override
    public Permit<SyncGroupRequest, SyncGroupResponse> permit(RequestContext context, SyncGroupRequest request) {
        return lacksProtocol(context, request)
                ? Permit.whole()
                : Permit.group(context, Operation.READ, request.groupId());
    }

    private static boolean lacksProtocol(RequestContext context, SyncGroupRequest request) {
        return context.apiVersion() >= FIRST_VERSION_WITH_PROTOCOL
                && (request.protocolType() == null || request.protocolName() == null);
    }

    @Override
    public void handle(RequestContext context, SyncGroupRequest request, Responder<SyncGroupResponse> responder) {
        if (lacksProtocol(context, request)) {
            responder.send(failed(ErrorCode.INCONSISTENT_GROUP_PROTOCOL));
            return;
        }
        groups.askNamed(
                context,
                request.groupId(),
                request,
                new GroupRequests.Answering<>(SyncGroupResponse.class, error -> refused(error), responder::send));
    }

    @Override
    public Optional<SyncGroupResponse> failure(RequestContext context, SyncGroupRequest request, ErrorCode error) {
        return Optional.of(failed(error));
    }

    /**
     * Returns the response for an error. While a coordinator loads its groups, the member is told to join again. Its
     * rebalance is lost, since unfinished rebalances are not stored. The member does not get {@code
     * COORDINATOR_LOAD_IN_PROGRESS}, since Kafka's consumers fail on this answer to SyncGroup.
     */
    private static SyncGroupResponse refused(ErrorCode error) {
        return failed(error == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS ? ErrorCode.REBALANCE_IN_PROGRESS : error);
    }

    private static SyncGroupResponse failed(ErrorCode error) {
        return new SyncGroupResponse().errorCode(error.code());
    }
}
