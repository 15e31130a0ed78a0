package io.ottla.broker.api.quorum;

import io.ottla.broker.control.quorum.InboundRequests;
import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.broker.dispatch.Permit;
import io.ottla.broker.dispatch.RequestContext;
import io.ottla.broker.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.quorum.VoteMessages;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.VoteRequest;
import io.ottla.wire.message.VoteResponse;
import java.util.Optional;

/** Vote, versions 0 to 2: a candidate asks for this node's vote, or asks in advance if it would get the vote. */
public final class VoteHandler implements ApiHandler<VoteRequest, VoteResponse> {
    private final InboundRequests requests;

    public VoteHandler(InboundRequests requests) {
        this.requests = requests;
    }

    @Override
    public ApiKey key() {
        return ApiKey.VOTE;
    }

    @Override
    public Permit<VoteRequest, VoteResponse> permit(RequestContext context, VoteRequest request) {
        return Permit.cluster(context, Operation.CLUSTER_ACTION);
    }

    @Override
    public VoteRequest read(WireReader body, int version) {
        return VoteRequest.read(body, version);
    }

    @Override
    public void handle(RequestContext context, VoteRequest request, Responder<VoteResponse> responder) {
        String listener = context.connection().listenerName();
        int version = context.apiVersion();
        requests.pass(
                context,
                VoteMessages.check(requests.quorum(listener), request, version),
                responder,
                (vote, answer) -> VoteMessages.response(requests.quorum(listener), version, vote, answer));
    }

    /** Members of the quorum are not throttled: a late vote could leave the cluster without a leader. */
    @Override
    public boolean isThrottled(RequestContext context, VoteRequest request) {
        return false;
    }

    @Override
    public Optional<VoteResponse> failure(RequestContext context, VoteRequest request, ErrorCode error) {
        return Optional.of(VoteMessages.failure(error));
    }

    @Override
    public void countErrors(VoteResponse response, ErrorSink errors) {
        errors.error(response.errorCode());
        response.topics()
                .forEach(topic -> topic.partitions().forEach(partition -> errors.error(partition.errorCode())));
    }
}
