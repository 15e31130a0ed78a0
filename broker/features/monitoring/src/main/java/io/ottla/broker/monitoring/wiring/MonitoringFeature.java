package io.ottla.broker.monitoring.wiring;

import io.ottla.broker.config.FeatureKeys;
import io.ottla.broker.monitoring.prometheus.MetricsKeys;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Feature;
import io.ottla.broker.part.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** MBeans, the endpoint for Prometheus with its health checks, and the metrics that clients push. */
public final class MonitoringFeature implements Feature {
    @Override
    public FeatureKeys keys() {
        return new MetricsKeys();
    }

    @Override
    public List<BrokerPart> partsOf(Node node) throws IOException {
        List<BrokerPart> parts = new ArrayList<>();
        // The launcher sets this property for a JVM with an agent or with remote JMX.
        if (Boolean.getBoolean("ottla.jmx")) {
            JmxPart.ifNamesAreFree(node).ifPresent(parts::add);
        }
        TelemetryPart telemetry = new TelemetryPart(node);
        if (MetricsKeys.address(node.settings()).isPresent()) {
            parts.add(new MetricsPort(node, telemetry));
        }
        parts.add(telemetry);
        return parts;
    }
}
