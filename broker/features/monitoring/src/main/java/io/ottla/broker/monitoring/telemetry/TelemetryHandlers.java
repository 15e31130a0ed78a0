package io.ottla.broker.monitoring.telemetry;

import io.ottla.broker.net.ClientSoftware;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.random.RandomGenerator;

/** The handlers of the APIs for client metrics. */
public final class TelemetryHandlers {
    private TelemetryHandlers() {}

    /** @param random the source of the ids of client instances */
    public static List<ApiHandler<?, ?>> of(ClientTelemetry telemetry, RandomGenerator random) {
        return List.of(new GetTelemetrySubscriptionsHandler(telemetry, random), new PushTelemetryHandler(telemetry));
    }

    static ClientIdentity sender(Uuid instanceId, RequestContext context) {
        ClientSoftware software = context.connection().attachments().software();
        return new ClientIdentity(instanceId, software.name(), software.version(), context);
    }
}
