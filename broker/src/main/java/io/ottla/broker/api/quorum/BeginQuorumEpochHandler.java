package io.ottla.broker.api.quorum;

import io.ottla.broker.control.quorum.InboundRequests;
import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.broker.dispatch.Permit;
import io.ottla.broker.dispatch.RequestContext;
import io.ottla.broker.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.quorum.BeginQuorumEpochMessages;
import io.ottla.controller.quorum.CheckedRequest;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.BeginQuorumEpochRequest;
import io.ottla.wire.message.BeginQuorumEpochResponse;
import java.util.Optional;

/** BeginQuorumEpoch, versions 0 and 1: a new leader of the quorum tells this node that it was elected. */
public final class BeginQuorumEpochHandler implements ApiHandler<BeginQuorumEpochRequest, BeginQuorumEpochResponse> {
    private final InboundRequests requests;

    public BeginQuorumEpochHandler(InboundRequests requests) {
        this.requests = requests;
    }

    @Override
    public ApiKey key() {
        return ApiKey.BEGIN_QUORUM_EPOCH;
    }

    @Override
    public Permit<BeginQuorumEpochRequest, BeginQuorumEpochResponse> permit(
            RequestContext context, BeginQuorumEpochRequest request) {
        return Permit.cluster(context, Operation.CLUSTER_ACTION);
    }

    @Override
    public BeginQuorumEpochRequest read(WireReader body, int version) {
        return BeginQuorumEpochRequest.read(body, version);
    }

    @Override
    public void handle(
            RequestContext context, BeginQuorumEpochRequest request, Responder<BeginQuorumEpochResponse> responder) {
        String listener = context.connection().listenerName();
        int version = context.apiVersion();
        CheckedRequest<RaftMessage.BeginEpoch, BeginQuorumEpochResponse> checked =
                BeginQuorumEpochMessages.check(requests.quorum(listener), request, version);
        if (checked instanceof CheckedRequest.Valid<RaftMessage.BeginEpoch, BeginQuorumEpochResponse> valid) {
            request.leaderEndpoints().stream()
                    .filter(endpoint -> endpoint.name().equals(listener))
                    .forEach(endpoint -> requests.foundLeader().note(valid.sender(), endpoint.host(), endpoint.port()));
        }
        requests.pass(
                context,
                checked,
                responder,
                (begin, answer) ->
                        BeginQuorumEpochMessages.response(requests.quorum(listener), version, begin, answer));
    }

    /** Never throttled. A voter that learns too late of the new leader may stand for election itself. */
    @Override
    public boolean isThrottled(RequestContext context, BeginQuorumEpochRequest request) {
        return false;
    }

    @Override
    public Optional<BeginQuorumEpochResponse> failure(
            RequestContext context, BeginQuorumEpochRequest request, ErrorCode error) {
        return Optional.of(BeginQuorumEpochMessages.failure(error));
    }

    @Override
    public void countErrors(BeginQuorumEpochResponse response, ErrorSink errors) {
        errors.error(response.errorCode());
        response.topics()
                .forEach(topic -> topic.partitions().forEach(partition -> errors.error(partition.errorCode())));
    }
}
