package io.ottla.broker.api.quorum;

import io.ottla.broker.control.quorum.InboundRequests;
import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.broker.dispatch.Permit;
import io.ottla.broker.dispatch.RequestContext;
import io.ottla.broker.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.quorum.FetchMessages;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.util.Optional;

/**
 * Fetch on a controller's listener, versions 13 to 18: sends records of the metadata log, the only log that can be
 * fetched there. As in Kafka, earlier versions are refused, because they have no topic ids.
 */
public final class MetadataFetchHandler implements ApiHandler<FetchRequest, FetchResponse> {
    private final InboundRequests requests;

    public MetadataFetchHandler(InboundRequests requests) {
        this.requests = requests;
    }

    @Override
    public ApiKey key() {
        return ApiKey.FETCH;
    }

    @Override
    public Permit<FetchRequest, FetchResponse> permit(RequestContext context, FetchRequest request) {
        return Permit.cluster(context, Operation.CLUSTER_ACTION);
    }

    @Override
    public FetchRequest read(WireReader body, int version) {
        return FetchRequest.read(body, version);
    }

    @Override
    public void handle(RequestContext context, FetchRequest request, Responder<FetchResponse> responder) {
        String listener = context.connection().listenerName();
        int version = context.apiVersion();
        requests.pass(
                context,
                FetchMessages.check(requests.quorum(listener), request, version),
                responder,
                (fetch, answer) -> FetchMessages.response(requests.quorum(listener), version, fetch, answer));
    }

    /**
     * Requests of other nodes are never throttled, because the quorum's leader resigns if a majority does not fetch in
     * time.
     */
    @Override
    public boolean isThrottled(RequestContext context, FetchRequest request) {
        return false;
    }

    @Override
    public Optional<FetchResponse> failure(RequestContext context, FetchRequest request, ErrorCode error) {
        return Optional.of(FetchMessages.failure(error));
    }

    @Override
    public void countErrors(FetchResponse response, ErrorSink errors) {
        errors.error(response.errorCode());
        response.responses()
                .forEach(topic -> topic.partitions().forEach(partition -> errors.error(partition.errorCode())));
    }
}
