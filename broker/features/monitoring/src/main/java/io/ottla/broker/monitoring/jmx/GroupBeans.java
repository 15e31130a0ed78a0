package io.ottla.broker.monitoring.jmx;

import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.MetricsRegistry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** The beans of the group coordinator. */
final class GroupBeans {
    private static final String COORDINATOR = "kafka.server:type=group-coordinator-metrics";
    private static final String CLASSIC = "kafka.coordinator.group:type=GroupMetadataManager,name=";
    private static final Map<String, List<String>> STATES = Map.of(
            "classic", List.of("Empty", "PreparingRebalance", "CompletingRebalance", "Stable", "Dead"),
            "consumer", List.of("Empty", "Assigning", "Reconciling", "Stable", "Dead"),
            "share", List.of("Empty", "Stable", "Dead"),
            "streams", List.of("Empty", "NotReady", "Assigning", "Reconciling", "Stable", "Dead"));

    /** Kafka's names of events, with the names of their counters. */
    private static final Map<String, String> EVENTS = Map.of(
            "offset-commit", "offset_commits_total",
            "consumer-group-rebalance", "consumer_group_rebalances_total",
            "share-group-rebalance", "share_group_rebalances_total",
            "streams-group-rebalance", "streams_group_rebalances_total");

    private GroupBeans() {}

    static List<Bean<?>> of(MetricsRegistry metrics, LongSupplier clockNs) {
        Map<String, Shape<MetricsRegistry>> shapes = new HashMap<>();
        shapes.put(CLASSIC + "NumOffsets", Shape.gauge(sum("offsets", Map.of())));
        shapes.put(CLASSIC + "NumGroups", Shape.gauge(sum("groups", Map.of("protocol", "classic"))));
        for (String state : STATES.get("classic")) {
            shapes.put(CLASSIC + "NumGroups" + state, Shape.gauge(groups("classic", state)));
        }
        STATES.forEach((protocol, states) -> {
            add(shapes, ",protocol=" + protocol, "group-count", sum("groups", Map.of("protocol", protocol)));
            states.forEach(state -> add(shapes, ",state=" + state, protocol + "-group-count", groups(protocol, state)));
        });
        for (String state : List.of("loading", "active", "failed")) {
            add(shapes, ",state=" + state, "num-partitions", sum("partitions", Map.of("state", state)));
        }
        List<Bean<?>> beans = new ArrayList<>();
        shapes.forEach((name, shape) -> beans.add(shape.bean(name, metrics)));
        beans.add(ofEvents(metrics, clockNs));
        return beans;
    }

    private static void add(
            Map<String, Shape<MetricsRegistry>> shapes,
            String key,
            String attribute,
            Function<MetricsRegistry, Long> value) {
        String name = COORDINATOR + key;
        shapes.put(name, shapes.getOrDefault(name, new Shape<>()).with(attribute, value));
    }

    private static Bean<?> ofEvents(MetricsRegistry metrics, LongSupplier clockNs) {
        Shape<Ticking> shape = new Shape<>();
        List<Meter> meters = new ArrayList<>();
        for (Map.Entry<String, String> event : EVENTS.entrySet()) {
            Function<MetricsRegistry, Long> count = sum(event.getValue(), Map.of());
            Meter meter = new Meter(event.getKey(), () -> count.apply(metrics), clockNs);
            meters.add(meter);
            shape = shape.with(event.getKey() + "-count", unused -> (double) meter.count())
                    .with(event.getKey() + "-rate", unused -> meter.oneMinuteRate());
        }
        return shape.bean(COORDINATOR, () -> meters.forEach(Meter::tick));
    }

    private static Function<MetricsRegistry, Long> groups(String protocol, String state) {
        return sum("groups", Map.of("protocol", protocol, "state", state));
    }

    private static Function<MetricsRegistry, Long> sum(String metric, Map<String, String> labels) {
        MetricName name = new MetricName("group_coordinator_" + metric, labels);
        return metrics -> metrics.sum(name);
    }
}
