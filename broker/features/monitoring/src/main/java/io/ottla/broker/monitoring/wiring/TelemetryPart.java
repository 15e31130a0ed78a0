package io.ottla.broker.monitoring.wiring;

import io.ottla.broker.monitoring.prometheus.MetricsKeys;
import io.ottla.broker.monitoring.prometheus.PageSection;
import io.ottla.broker.monitoring.telemetry.ClientTelemetry;
import io.ottla.broker.monitoring.telemetry.TelemetryHandlers;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.LazyHandler;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.shard.Lazy;
import io.ottla.broker.shard.Shards;
import io.ottla.controller.Controller;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ApiKey;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The metrics that clients push. Nothing is made before a client asks for its subscriptions. */
final class TelemetryPart implements BrokerPart {
    private static final Logger LOG = LoggerFactory.getLogger(TelemetryPart.class);

    private final Node node;
    private Lazy<ClientTelemetry> telemetry;

    TelemetryPart(Node node) {
        this.node = node;
    }

    /**
     * Tells if ApiVersions lists the APIs of client metrics. Like Kafka without a plug-in, it leaves out unused ones. A
     * Java client that misses these APIs never asks again. So a broker that could show metrics always lists them, and a
     * later subscription reaches the clients that run already.
     */
    private boolean isInUse(Controller controller) {
        return MetricsKeys.address(node.settings()).isPresent()
                || controller.image().configs().hasAny(ConfigResource.Type.CLIENT_METRICS);
    }

    @Override
    public List<ApiHandler<?, ?>> handlers(ControllerAccess cluster) {
        node.hooks().offerOnlyIf(ApiKey.GET_TELEMETRY_SUBSCRIPTIONS, () -> isInUse(cluster.controller()));
        node.hooks().offerOnlyIf(ApiKey.PUSH_TELEMETRY, () -> isInUse(cluster.controller()));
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
        if (MetricsKeys.address(node.settings()).isEmpty()) {
            LOG.warn("The metrics that clients push are shown nowhere: set ottla.metrics.listener");
        }
        return node.threads().startShards("client-metrics", 1);
    }

    /** The clients' part of the page of metrics. Called on any thread, after {@link #handlers}. */
    PageSection page() {
        return telemetry.ifMade().map(ClientTelemetry::page).orElse(PageSection.EMPTY);
    }
}
