package io.ottla.broker.api.quorum;

import io.ottla.broker.control.quorum.InboundRequests;
import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.broker.dispatch.Permit;
import io.ottla.broker.dispatch.RequestContext;
import io.ottla.broker.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.quorum.EndQuorumEpochMessages;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.EndQuorumEpochRequest;
import io.ottla.wire.message.EndQuorumEpochResponse;
import java.util.Optional;

/** EndQuorumEpoch, versions 0 and 1: the leader of the quorum announces that it resigns. */
public final class EndQuorumEpochHandler implements ApiHandler<EndQuorumEpochRequest, EndQuorumEpochResponse> {
    private final InboundRequests requests;

    public EndQuorumEpochHandler(InboundRequests requests) {
        this.requests = requests;
    }

    @Override
    public ApiKey key() {
        return ApiKey.END_QUORUM_EPOCH;
    }

    @Override
    public Permit<EndQuorumEpochRequest, EndQuorumEpochResponse> permit(
            RequestContext context, EndQuorumEpochRequest request) {
        return Permit.cluster(context, Operation.CLUSTER_ACTION);
    }

    @Override
    public EndQuorumEpochRequest read(WireReader body, int version) {
        return EndQuorumEpochRequest.read(body, version);
    }

    @Override
    public void handle(
            RequestContext context, EndQuorumEpochRequest request, Responder<EndQuorumEpochResponse> responder) {
        String listener = context.connection().listenerName();
        int version = context.apiVersion();
        requests.pass(
                context,
                EndQuorumEpochMessages.check(requests.quorum(listener), request, version),
                responder,
                (end, answer) -> EndQuorumEpochMessages.response(requests.quorum(listener), version, end, answer));
    }

    /** Never throttled, because a delay could leave the cluster without a leader. */
    @Override
    public boolean isThrottled(RequestContext context, EndQuorumEpochRequest request) {
        return false;
    }

    @Override
    public Optional<EndQuorumEpochResponse> failure(
            RequestContext context, EndQuorumEpochRequest request, ErrorCode error) {
        return Optional.of(EndQuorumEpochMessages.failure(error));
    }

    @Override
    public void countErrors(EndQuorumEpochResponse response, ErrorSink errors) {
        errors.error(response.errorCode());
        response.topics()
                .forEach(topic -> topic.partitions().forEach(partition -> errors.error(partition.errorCode())));
    }
}
