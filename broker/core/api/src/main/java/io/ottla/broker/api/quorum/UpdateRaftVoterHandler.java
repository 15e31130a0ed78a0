package io.ottla.broker.api.quorum;

import io.ottla.broker.control.quorum.InboundRequests;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.quorum.UpdateRaftVoterMessages;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.UpdateRaftVoterRequest;
import io.ottla.wire.message.UpdateRaftVoterResponse;
import java.util.Optional;

/** UpdateRaftVoter, version 0: stores the present addresses of a voter of the controller quorum. */
public final class UpdateRaftVoterHandler implements ApiHandler<UpdateRaftVoterRequest, UpdateRaftVoterResponse> {
    private final InboundRequests requests;

    public UpdateRaftVoterHandler(InboundRequests requests) {
        this.requests = requests;
    }

    @Override
    public ApiKey key() {
        return ApiKey.UPDATE_RAFT_VOTER;
    }

    @Override
    public Permit<UpdateRaftVoterRequest, UpdateRaftVoterResponse> permit(
            RequestContext context, UpdateRaftVoterRequest request) {
        return Permit.cluster(context, Operation.CLUSTER_ACTION);
    }

    @Override
    public void handle(
            RequestContext context, UpdateRaftVoterRequest request, Responder<UpdateRaftVoterResponse> responder) {
        String listener = context.connection().listenerName();
        requests.change(
                UpdateRaftVoterMessages.check(requests.quorum(listener), request),
                result -> responder.send(UpdateRaftVoterMessages.response(requests.quorum(listener), result.code())));
    }

    @Override
    public Optional<UpdateRaftVoterResponse> failure(
            RequestContext context, UpdateRaftVoterRequest request, ErrorCode error) {
        // The client may have no right to learn of the leader.
        return Optional.of(new UpdateRaftVoterResponse().errorCode(error.code()));
    }
}
