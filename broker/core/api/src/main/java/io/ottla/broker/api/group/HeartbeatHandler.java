package io.ottla.broker.api.group;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.HeartbeatRequest;
import io.ottla.wire.message.HeartbeatResponse;
import java.util.Optional;

/**
 * Heartbeat, versions 0 to 4: a member that uses the classic protocol shows that it is alive. The group's coordinator
 * answers.
 */
final class HeartbeatHandler implements ApiHandler<HeartbeatRequest, HeartbeatResponse> {
    private final GroupRequests groups;

    HeartbeatHandler(GroupRequests groups) {
        this.groups = groups;
    }

    @Override
    public ApiKey key() {
        return ApiKey.HEARTBEAT;
    }

    @Override
    public Permit<HeartbeatRequest, HeartbeatResponse> permit(RequestContext context, HeartbeatRequest request) {
        return Permit.group(context, Operation.READ, request.groupId());
    }

    @Override
    public void handle(RequestContext context, HeartbeatRequest request, Responder<HeartbeatResponse> responder) {
        groups.askNamed(
                context,
                request.groupId(),
                request,
                new GroupRequests.Answering<>(HeartbeatResponse.class, error -> refused(error), responder::send));
    }

    @Override
    public Optional<HeartbeatResponse> failure(RequestContext context, HeartbeatRequest request, ErrorCode error) {
        return Optional.of(failed(error));
    }

    /**
     * Returns the response for an error. A coordinator that still loads its groups does not know their members yet, so
     * the heartbeat then counts as successful.
     */
    private static HeartbeatResponse refused(ErrorCode error) {
        return failed(error == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS ? ErrorCode.NONE : error);
    }

    private static HeartbeatResponse failed(ErrorCode error) {
        return new HeartbeatResponse().errorCode(error.code());
    }
}
