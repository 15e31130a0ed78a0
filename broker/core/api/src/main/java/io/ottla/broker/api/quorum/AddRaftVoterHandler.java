package io.ottla.broker.api.quorum;

import io.ottla.broker.control.quorum.InboundRequests;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.quorum.AddRaftVoterMessages;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.AddRaftVoterRequest;
import io.ottla.wire.message.AddRaftVoterResponse;
import java.util.Optional;

/**
 * AddRaftVoter, versions 0 and 1: makes a node a voter of the controller quorum. In version 1, a request can ask for an
 * answer before the change is committed.
 */
public final class AddRaftVoterHandler implements ApiHandler<AddRaftVoterRequest, AddRaftVoterResponse> {
    private final InboundRequests requests;
    private final String listener;

    /** @param listener the listener by which voters reach each other. A new voter needs an address for it */
    public AddRaftVoterHandler(InboundRequests requests, String listener) {
        this.requests = requests;
        this.listener = listener;
    }

    @Override
    public ApiKey key() {
        return ApiKey.ADD_RAFT_VOTER;
    }

    @Override
    public Permit<AddRaftVoterRequest, AddRaftVoterResponse> permit(
            RequestContext context, AddRaftVoterRequest request) {
        return Permit.cluster(context, Operation.ALTER);
    }

    @Override
    public void handle(RequestContext context, AddRaftVoterRequest request, Responder<AddRaftVoterResponse> responder) {
        requests.change(
                AddRaftVoterMessages.check(requests.quorum(listener), request),
                result -> responder.send(AddRaftVoterMessages.response(result)));
    }

    @Override
    public Optional<AddRaftVoterResponse> failure(
            RequestContext context, AddRaftVoterRequest request, ErrorCode error) {
        return Optional.of(AddRaftVoterMessages.response(new ApiError(error, null)));
    }
}
