package io.ottla.broker.api.quorum;

import io.ottla.broker.control.quorum.InboundRequests;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.quorum.RemoveRaftVoterMessages;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.RemoveRaftVoterRequest;
import io.ottla.wire.message.RemoveRaftVoterResponse;
import java.util.Optional;

/** RemoveRaftVoter, version 0: removes a voter from the controller quorum. Answers when the change is committed. */
public final class RemoveRaftVoterHandler implements ApiHandler<RemoveRaftVoterRequest, RemoveRaftVoterResponse> {
    private final InboundRequests requests;
    private final String listener;

    /** @param listener the controllers' listener by which the nodes reach each other */
    public RemoveRaftVoterHandler(InboundRequests requests, String listener) {
        this.requests = requests;
        this.listener = listener;
    }

    @Override
    public ApiKey key() {
        return ApiKey.REMOVE_RAFT_VOTER;
    }

    @Override
    public Permit<RemoveRaftVoterRequest, RemoveRaftVoterResponse> permit(
            RequestContext context, RemoveRaftVoterRequest request) {
        return Permit.cluster(context, Operation.ALTER);
    }

    @Override
    public void handle(
            RequestContext context, RemoveRaftVoterRequest request, Responder<RemoveRaftVoterResponse> responder) {
        requests.change(
                RemoveRaftVoterMessages.check(requests.quorum(listener), request),
                result -> responder.send(RemoveRaftVoterMessages.response(result)));
    }

    @Override
    public Optional<RemoveRaftVoterResponse> failure(
            RequestContext context, RemoveRaftVoterRequest request, ErrorCode error) {
        return Optional.of(RemoveRaftVoterMessages.response(new ApiError(error, null)));
    }
}
