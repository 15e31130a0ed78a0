package io.ottla.broker.monitoring.telemetry;

import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.telemetry.internals.MetricKey;
import org.apache.kafka.common.telemetry.internals.SinglePointMetric;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.MetricsData;

/** Builds payloads with the code of Kafka's Java client. */
final class Otlp {
    private Otlp() {}

    static SinglePointMetric gauge(String name, Number value) {
        return gauge(name, value, Map.of());
    }

    static SinglePointMetric gauge(String name, Number value, Map<String, String> attributes) {
        return SinglePointMetric.gauge(new MetricKey(name, attributes), value, Instant.EPOCH, Set.of());
    }

    static SinglePointMetric delta(String name, double value) {
        return SinglePointMetric.deltaSum(new MetricKey(name), value, true, Instant.EPOCH, Instant.EPOCH, Set.of());
    }

    static SinglePointMetric sum(String name, double value) {
        return SinglePointMetric.sum(new MetricKey(name), value, true, Instant.EPOCH, Set.of());
    }

    /** The payload of a member of the group "billing". */
    static MetricsData of(SinglePointMetric... points) {
        MetricsData.Builder data = MetricsData.newBuilder();
        for (SinglePointMetric point : points) {
            var metrics = data.addResourceMetricsBuilder();
            metrics.getResourceBuilder()
                    .addAttributesBuilder()
                    .setKey("group_id")
                    .getValueBuilder()
                    .setStringValue("billing");
            metrics.addScopeMetricsBuilder().addMetrics(point.builder());
        }
        return data.build();
    }
}
