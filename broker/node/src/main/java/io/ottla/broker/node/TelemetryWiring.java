package io.ottla.broker.node;

import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.metrics.prometheus.PageSection;
import io.ottla.broker.metrics.telemetry.ClientTelemetry;
import io.ottla.broker.metrics.telemetry.TelemetryHandlers;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.LazyHandler;
import io.ottla.broker.shard.Lazy;
import io.ottla.broker.shard.Shards;
import io.ottla.controller.Controller;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ApiKey;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The metrics that clients push. Nothing is made before a client asks for its subscriptions. */
final class TelemetryWiring implements BrokerPart {
    private static final Logger LOG = LoggerFactory.getLogger(TelemetryWiring.class);

    private final Node node;
    private Lazy<ClientTelemetry> telemetry;

    TelemetryWiring(Node node) {
        this.node = node;
    }

    /**
     * Tells if ApiVersions leaves out an API because client metrics are not in use, as Kafka does without a plug-in. A
     * Java client that misses these APIs never asks again. So a broker that could show metrics always lists them, and a
     * later subscription reaches the clients that run already.
     */
    static boolean hides(ApiKey key, NodeConfig settings, Controller controller) {
        return (key == ApiKey.GET_TELEMETRY_SUBSCRIPTIONS || key == ApiKey.PUSH_TELEMETRY)
                && settings.metricsListener().isEmpty()
                && !controller.image().configs().hasAny(ConfigResource.Type.CLIENT_METRICS);
    }

    @Override
    public List<ApiHandler<?, ?>> handlers(ControllerAccess cluster) {
        telemetry = new Lazy<>(() -> new ClientTelemetry(
                this::startShard,
                () -> cluster.controller().image().configs(),
                node.settings().configs().values().intValue("telemetry.max.bytes"),
                node.metrics(),
                node.budget()));
        node.parts().add("The metrics of clients", () -> telemetry.ifMade().ifPresent(ClientTelemetry::close));
        return LazyHandler.family(
                () -> TelemetryHandlers.of(telemetry.get(), node.random()),
                ApiKey.GET_TELEMETRY_SUBSCRIPTIONS,
                ApiKey.PUSH_TELEMETRY);
    }

    private Shards startShard() {
        if (node.settings().metricsListener().isEmpty()) {
            LOG.warn("The metrics that clients push are shown nowhere: set ottla.metrics.listener");
        }
        return node.threads().startShards("client-metrics", 1);
    }

    /** The clients' part of the page of metrics. Called on any thread, after {@link #handlers}. */
    PageSection page() {
        return telemetry.ifMade().map(ClientTelemetry::page).orElse(PageSection.EMPTY);
    }
}
