package io.ottla.broker.monitoring.telemetry;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.PushTelemetryRequest;
import io.ottla.wire.message.PushTelemetryResponse;
import java.util.Optional;

/** PushTelemetry, version 0: takes the metrics of a client. Gauges and sums are kept, and histograms are left out. */
final class PushTelemetryHandler implements ApiHandler<PushTelemetryRequest, PushTelemetryResponse> {
    private final ClientTelemetry telemetry;

    PushTelemetryHandler(ClientTelemetry telemetry) {
        this.telemetry = telemetry;
    }

    @Override
    public ApiKey key() {
        return ApiKey.PUSH_TELEMETRY;
    }

    /** Takes null for no metrics. Some versions of librdkafka send it when a subscription matches none of theirs. */
    @Override
    public PushTelemetryRequest read(WireReader body, int version) {
        return PushTelemetryRequest.read(body.takingNullBytes(), version);
    }

    @Override
    public Permit<PushTelemetryRequest, PushTelemetryResponse> permit(
            RequestContext context, PushTelemetryRequest request) {
        return Permit.whole();
    }

    @Override
    public ErrorCode refusal(PushTelemetryRequest request) {
        Uuid id = request.clientInstanceId();
        boolean isReserved = id.isZero() || id.equals(Uuid.METADATA_TOPIC);
        return isReserved ? ErrorCode.INVALID_REQUEST : ErrorCode.NONE;
    }

    @Override
    public void handle(
            RequestContext context, PushTelemetryRequest request, Responder<PushTelemetryResponse> responder) {
        telemetry.push(TelemetryHandlers.sender(request.clientInstanceId(), context), request, responder);
    }

    @Override
    public Optional<PushTelemetryResponse> failure(
            RequestContext context, PushTelemetryRequest request, ErrorCode error) {
        return Optional.of(new PushTelemetryResponse().errorCode(error.code()));
    }
}
