package io.ottla.broker.monitoring.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.api.TransactionBroker;
import io.ottla.broker.config.Settings;
import io.ottla.broker.control.health.BrokerHealth;
import io.ottla.broker.coordinator.share.StateBroker;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.metrics.RequestErrors;
import io.ottla.broker.metrics.Sample;
import io.ottla.broker.monitoring.scrape.AllValues;
import io.ottla.broker.monitoring.telemetry.TelemetryMetrics;
import io.ottla.broker.node.Traffic;
import io.ottla.broker.rest.RestClient;
import io.ottla.broker.schemas.http.RegistryClient;
import io.ottla.broker.security.sasl.SaslLogins;
import io.ottla.broker.security.sasl.SaslMechanism;
import io.ottla.broker.security.sasl.SaslSettings;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.SecurityImage;
import io.ottla.testkit.AppendixPage;
import io.ottla.testkit.FreePorts;
import io.ottla.wire.message.AddPartitionsToTxnRequest;
import io.ottla.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.Label;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Generates {@code docs/appendix/metrics.md} from the metrics that the parts of a node expose. */
@Timeout(120)
class MetricsAppendixTest {
    /** After this time, a coordinator has updated the metrics about its state. */
    private static final long CENSUS_MS = 30_000;

    private record Line(String name, String type, String labels, String meaning) {
        static Line of(MetricSnapshot metric) {
            MetricMetadata about = metric.getMetadata();
            String labels = metric.getDataPoints().getFirst().getLabels().stream()
                    .map(Label::getName)
                    .collect(Collectors.joining(", "));
            return switch (metric) {
                case CounterSnapshot _ -> new Line(about.getName() + "_total", "counter", labels, about.getHelp());
                case GaugeSnapshot _ -> new Line(about.getName(), "gauge", labels, about.getHelp());
                case InfoSnapshot _ -> new Line(about.getName() + "_info", "gauge", labels, about.getHelp());
                default -> new Line(about.getName(), "histogram", labels, about.getHelp());
            };
        }
    }

    @Test
    void thePageIsCurrent() throws Exception {
        List<Line> lines = Exposition.of(allSamples()).stream()
                .map(Line::of)
                .sorted(Comparator.comparing(Line::name))
                .toList();
        assertThat(lines).as("metrics without a line in HelpTexts").noneMatch(line -> line.meaning() == null);

        AppendixPage page = new AppendixPage("metrics.md", "All metrics", "a node's metrics, and their `HelpTexts`");
        page.paragraph("[Monitoring](../metrics.md) says how to scrape these metrics, and which to watch. Some appear"
                + " only with their feature, or with their first event. A controller listener has its own metrics of"
                + " requests and connections, such as `ottla_controller_requests_total`.");
        page.table("metric", "type", "labels", "meaning");
        lines.forEach(line -> page.row("`" + line.name() + "`", line.type(), line.labels(), line.meaning()));

        page.assertFileIsCurrent();
    }

    private static List<Sample> allSamples() throws Exception {
        Map<MetricName, Sample> samples = new HashMap<>();
        int controllerPort = FreePorts.pick();
        // Only a node that others can join has the metrics of faults and repairs.
        Settings settings = Settings.builder()
                .set("listeners", "PLAINTEXT://localhost:0,CONTROLLER://localhost:" + controllerPort)
                .set("controller.listener.names", "CONTROLLER")
                .set("controller.quorum.voters", "1@localhost:" + controllerPort)
                .temporaryData()
                .set("ottla.metrics.listener", "localhost:0")
                .set("broker.rack", "a")
                .set("ottla.schemas.listener", ":0")
                .set("ottla.rest.listener", ":0")
                .set("ottla.mirror.old.bootstrap.servers", "localhost:" + controllerPort)
                .build();
        try (Ottla broker = Ottla.start(settings)) {
            Traffic.produce(broker);
            RegistryClient.of(broker).get("/");
            RestClient.of(broker).v3("by-http", "{}");
            RestClient.of(broker).get("/");
            RequestErrors.count(broker.metrics(), "Fetch", "OFFSET_OUT_OF_RANGE", RequestErrors.CONSOLE_CLIENT_ID);
            add(broker.metrics(), samples);
        }
        samples.keySet().removeIf(name -> name.name().startsWith("controller_"));
        GroupTraffic groups = new GroupTraffic();
        groups.run();
        add(groups.metrics, samples);
        add(transactions(), samples);
        add(shareStates(), samples);
        add(replicas(), samples);
        add(logins(), samples);
        add(clients(), samples);
        AllValues.samples().forEach(sample -> samples.put(sample.name(), sample));
        return new ArrayList<>(samples.values());
    }

    private static void add(Metrics metrics, Map<MetricName, Sample> samples) {
        metrics.snapshot().forEach(sample -> samples.put(sample.name(), sample));
    }

    private static Metrics transactions() {
        TransactionBroker transactions = new TransactionBroker();
        transactions.init(5);
        transactions.broker.call(
                transactions.addPartitions,
                3,
                new AddPartitionsToTxnRequest()
                        .v3AndBelowTransactionalId(TransactionBroker.ID)
                        .v3AndBelowProducerId(4_000)
                        .v3AndBelowTopics(List.of(
                                new AddPartitionsToTxnTopic().name("accounts").partitions(List.of(0)))));
        transactions.end(5, 4_000, 0, true);
        transactions.broker.advance(CENSUS_MS);
        return transactions.metrics;
    }

    private static Metrics clients() {
        MetricsRegistry metrics = new MetricsRegistry();
        TelemetryMetrics unused = new TelemetryMetrics(metrics);
        return metrics;
    }

    private static Metrics logins() {
        MetricsRegistry metrics = new MetricsRegistry();
        SaslSettings settings = new SaslSettings(
                List.of(SaslMechanism.PLAIN),
                Map.of("alice", "a"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                1000,
                Map.of(),
                0,
                Set.of());
        SaslLogins unused =
                new SaslLogins(settings, () -> SecurityImage.EMPTY, metrics, "EXTERNAL", false, Optional.empty());
        return metrics;
    }

    private static Metrics shareStates() {
        StateBroker states = StateBroker.withStateTopic();
        states.broker.advance(CENSUS_MS);
        return states.metrics;
    }

    private static Metrics replicas() {
        ReplicatedTopic topic = new ReplicatedTopic(SimulatedBroker.start(1), 1, 1, 2);
        PartitionService service = topic.broker.service;
        ClusterImage image = service.views().current().image();
        MetricsRegistry metrics = new MetricsRegistry();
        new BrokerHealth(service.views(), service.partitions(), metrics).onImage(image, image, ImageDelta.ofAll(image));
        return metrics;
    }
}
