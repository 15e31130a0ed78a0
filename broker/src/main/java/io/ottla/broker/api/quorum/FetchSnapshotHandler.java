package io.ottla.broker.api.quorum;

import io.ottla.broker.control.quorum.InboundRequests;
import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.broker.dispatch.Permit;
import io.ottla.broker.dispatch.RequestContext;
import io.ottla.broker.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.quorum.FetchSnapshotMessages;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.FetchSnapshotRequest;
import io.ottla.wire.message.FetchSnapshotResponse;
import java.util.Optional;

/** FetchSnapshot, versions 0 and 1: sends pieces of a snapshot of the metadata log. */
public final class FetchSnapshotHandler implements ApiHandler<FetchSnapshotRequest, FetchSnapshotResponse> {
    private final InboundRequests requests;

    public FetchSnapshotHandler(InboundRequests requests) {
        this.requests = requests;
    }

    @Override
    public ApiKey key() {
        return ApiKey.FETCH_SNAPSHOT;
    }

    @Override
    public Permit<FetchSnapshotRequest, FetchSnapshotResponse> permit(
            RequestContext context, FetchSnapshotRequest request) {
        return Permit.cluster(context, Operation.CLUSTER_ACTION);
    }

    @Override
    public FetchSnapshotRequest read(WireReader body, int version) {
        return FetchSnapshotRequest.read(body, version);
    }

    @Override
    public void handle(
            RequestContext context, FetchSnapshotRequest request, Responder<FetchSnapshotResponse> responder) {
        String listener = context.connection().listenerName();
        int version = context.apiVersion();
        requests.pass(
                context,
                FetchSnapshotMessages.check(requests.quorum(listener), request),
                responder,
                (fetch, answer) -> FetchSnapshotMessages.response(requests.quorum(listener), version, fetch, answer));
    }

    /**
     * Requests of other nodes are never throttled, because the quorum's leader resigns if it does not hear from a
     * majority in time.
     */
    @Override
    public boolean isThrottled(RequestContext context, FetchSnapshotRequest request) {
        return false;
    }

    @Override
    public Optional<FetchSnapshotResponse> failure(
            RequestContext context, FetchSnapshotRequest request, ErrorCode error) {
        return Optional.of(FetchSnapshotMessages.failure(error));
    }

    @Override
    public void countErrors(FetchSnapshotResponse response, ErrorSink errors) {
        errors.error(response.errorCode());
        response.topics()
                .forEach(topic -> topic.partitions().forEach(partition -> errors.error(partition.errorCode())));
    }
}
