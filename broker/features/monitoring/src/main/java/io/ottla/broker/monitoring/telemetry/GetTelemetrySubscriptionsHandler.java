package io.ottla.broker.monitoring.telemetry;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.GetTelemetrySubscriptionsRequest;
import io.ottla.wire.message.GetTelemetrySubscriptionsResponse;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * GetTelemetrySubscriptions, version 0: tells a client which metrics to push, and how often. A client without an
 * instance id gets one.
 */
final class GetTelemetrySubscriptionsHandler
        implements ApiHandler<GetTelemetrySubscriptionsRequest, GetTelemetrySubscriptionsResponse> {
    private final ClientTelemetry telemetry;
    private final RandomGenerator random;

    GetTelemetrySubscriptionsHandler(ClientTelemetry telemetry, RandomGenerator random) {
        this.telemetry = telemetry;
        this.random = random;
    }

    @Override
    public ApiKey key() {
        return ApiKey.GET_TELEMETRY_SUBSCRIPTIONS;
    }

    @Override
    public Permit<GetTelemetrySubscriptionsRequest, GetTelemetrySubscriptionsResponse> permit(
            RequestContext context, GetTelemetrySubscriptionsRequest request) {
        return Permit.whole();
    }

    @Override
    public void handle(
            RequestContext context,
            GetTelemetrySubscriptionsRequest request,
            Responder<GetTelemetrySubscriptionsResponse> responder) {
        Uuid given = request.clientInstanceId();
        Uuid instanceId = given.isZero() ? new Uuid(random.nextLong(), random.nextLong()) : given;
        telemetry.get(TelemetryHandlers.sender(instanceId, context), responder);
    }

    @Override
    public Optional<GetTelemetrySubscriptionsResponse> failure(
            RequestContext context, GetTelemetrySubscriptionsRequest request, ErrorCode error) {
        return Optional.of(new GetTelemetrySubscriptionsResponse().errorCode(error.code()));
    }
}
