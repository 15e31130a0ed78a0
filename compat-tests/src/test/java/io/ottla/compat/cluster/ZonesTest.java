package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.Networks;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three zones are three network namespaces, each with a broker and a consumer group. Traffic within a zone stays on the
 * namespace's loopback, so the counters of the interfaces show what crosses zones.
 */
@Tag("long")
class ZonesTest {
    private static final String RANGES = "ottla.client.rack.ranges";
    private static final String TOPIC = "orders";

    /** Its partitions have one replica, so two thirds of its reads have to cross zones. */
    private static final String LONE_TOPIC = "lone";

    private static final int BROKERS_PORT = 9094;
    private static final int METRICS_PORT = 9404;
    private static final int RECORD_BYTES = 100_000;
    private static final int MANY = 300;
    private static final int FEW = 10;
    private static final Duration AT_MOST = Duration.ofMinutes(3);

    @TempDir
    private Path folder;

    private ProcessCluster cluster;
    private Admin admin;
    private TestReporter reporter;
    private List<Integer> writable = List.of(0, 1, 2);
    private final Map<String, Long> written = new HashMap<>();

    private interface Traffic {
        void run() throws Exception;
    }

    /** The bytes that have crossed zones, by the interfaces and by the brokers' metric. */
    private record Crossed(long byInterfaces, long byMetric) {}

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void consumersReadInTheirOwnZonesAndGoOnElsewhereAfterAFault(TestReporter given) throws Exception {
        assumeTrue(Networks.arePermitted(), "needs ip, nft, and the right to make network namespaces");
        assumeTrue(Files.isDirectory(ZoneConsumers.LIBRDKAFKA), "needs .ci/install-librdkafka");
        reporter = given;
        try (ProcessCluster started = Clusters.replicated(folder)
                        .networks(Networks.of(3))
                        .set("replica.lag.time.max.ms", "5000")
                        .configure(ZonesTest::inOwnZone)
                        .start();
                Admin connected = started.admin()) {
            cluster = started;
            admin = connected;
            admin.createTopics(List.of(new NewTopic(TOPIC, 3, (short) 3), new NewTopic(LONE_TOPIC, 3, (short) 1)))
                    .all()
                    .get();
            checkSavings();
            checkFaults();
        }
    }

    /** Brokers get a listener of their own, so that the test can cut their links and leave those of consumers. */
    private static TargetSettings inOwnZone(TargetSettings node) {
        String listener = ",BROKERS://" + node.host() + ":" + BROKERS_PORT;
        Map<String, String> keys = node.properties();
        return node.with("broker.rack", "zone-" + node.nodeId())
                .with("ottla.metrics.listener", node.host() + ":" + METRICS_PORT)
                .with("listeners", keys.get("listeners") + listener)
                .with("advertised.listeners", keys.get("advertised.listeners") + listener)
                .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,BROKERS:PLAINTEXT")
                .with("inter.broker.listener.name", "BROKERS");
    }

    private void checkSavings() throws Exception {
        write(TOPIC, MANY);
        Crossed before = measure("reads without ranges", () -> read(TOPIC));
        assertThat(before.byInterfaces()).isGreaterThan(2L * writable.size() * MANY * RECORD_BYTES);
        assertThat(status()).contains("reads-cross-zones", RANGES);

        setRanges();
        Crossed writes = measure("writes and replication", () -> write(TOPIC, MANY));
        Crossed after = measure("reads with ranges", () -> read(TOPIC));
        assertThat(after.byInterfaces()).isLessThan(before.byInterfaces() / 20);
        assertThat(status()).doesNotContain("reads-cross-zones");

        write(LONE_TOPIC, MANY);
        Crossed lone = measure("reads of single replicas", () -> read(LONE_TOPIC));
        assertThat(status()).contains("a replica in each zone");
        for (Crossed crossed : List.of(writes, lone)) {
            assertThat(crossed.byMetric()).isCloseTo(crossed.byInterfaces(), withinPercentage(5));
        }
    }

    private void checkFaults() throws Exception {
        try (ZoneConsumers groups = new ZoneConsumers(cluster, TOPIC, folder)) {
            writeAndAwait(groups, "all brokers run");
            cluster.kill(List.of(2));
            writeAndAwait(groups, "broker 2 is dead");
            cluster.start(List.of(2));
            awaitInSync();

            cluster.networks().cutPort(3, BROKERS_PORT);
            writeAndAwait(groups, "broker 3 lags");
            cluster.networks().heal(3);
            awaitInSync();
            writeAndAwait(groups, "all brokers run again");

            // Broker 1 never hears that it has left the in-sync replicas. It would also go on leading, which is not
            // tested here.
            writable = partitions().stream()
                    .filter(partition -> partition.leader().id() != 1)
                    .map(TopicPartitionInfo::partition)
                    .toList();
            assertThat(writable).isNotEmpty();
            cluster.networks().cutPort(1, BROKERS_PORT);
            cluster.networks().block(1, BROKERS_PORT);
            cluster.nodes()
                    .forEach(node ->
                            cluster.networks().cutPort(1, node.settings().controllerPort()));
            cluster.networks().block(1, cluster.node(1).settings().controllerPort());
            writeAndAwait(groups, "broker 1 is cut off from the other brokers");
        }
    }

    private void writeAndAwait(ZoneConsumers groups, String state) throws Exception {
        long startNanos = System.nanoTime();
        write(TOPIC, FEW);
        groups.awaitRead(written.get(TOPIC));
        reporter.publishEntry(
                state,
                "all groups had the next records after "
                        + Duration.ofNanos(System.nanoTime() - startNanos).toMillis() + " ms");
    }

    private void awaitInSync() {
        Await.until(
                AT_MOST,
                () -> "all replicas to be in sync",
                () -> partitions().stream()
                        .allMatch(partition -> partition.isr().size() == 3));
    }

    private List<TopicPartitionInfo> partitions() {
        return Clients.ask(() -> admin.describeTopics(List.of(TOPIC)).allTopicNames())
                .get(TOPIC)
                .partitions();
    }

    /** Follows the advice of {@code status}, and waits until each broker has the ranges. */
    private void setRanges() {
        String ranges = cluster.nodes().stream()
                .map(node ->
                        node.settings().host() + "/32:zone-" + node.settings().nodeId())
                .collect(Collectors.joining(","));
        ToolResult result = ottla(
                "configs",
                "--alter",
                "--entity-type=brokers",
                "--entity-default",
                "--add-config",
                RANGES + "=[" + ranges + "]");
        assertThat(result.exitCode()).as(result.toString()).isZero();
        for (int id : cluster.ids()) {
            var broker = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(id));
            Await.until(AT_MOST, () -> "the ranges at broker " + id, () -> {
                ConfigEntry entry = Clients.ask(
                                () -> admin.describeConfigs(List.of(broker)).all())
                        .get(broker)
                        .get(RANGES);
                return entry != null && ranges.equals(entry.value());
            });
        }
    }

    private String status() {
        return ottla("status", "--json").text();
    }

    private ToolResult ottla(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--bootstrap-server=" + cluster.bootstrap());
        return ToolProcess.run(Founding.BY_OTTLA.command(all), null, AT_MOST);
    }

    /** Writes so many records to each writable partition, from zone 2. */
    private void write(String topic, int records) throws IOException {
        Path input = Files.write(folder.resolve("input"), Collections.nCopies(records, "x".repeat(RECORD_BYTES)));
        for (int partition : writable) {
            List<String> command = new ArrayList<>(cluster.networks().ofNode(2).launcher());
            command.addAll(List.of(
                    "kcat", "-P", "-E", "-b", cluster.bootstrap(), "-t", topic, "-p", Integer.toString(partition)));
            command.addAll(List.of("-X", "enable.idempotence=true", "-X", "topic.metadata.refresh.interval.ms=2000"));
            ToolResult result = ToolProcess.run(command, input, AT_MOST);
            assertThat(result.exitCode()).as(result.toString()).isZero();
        }
        written.merge(topic, (long) records * writable.size(), Long::sum);
    }

    private void read(String topic) throws IOException {
        try (ZoneConsumers groups = new ZoneConsumers(cluster, topic, folder)) {
            groups.awaitRead(written.get(topic));
        }
    }

    private Crossed measure(String name, Traffic traffic) throws Exception {
        long metricBefore = metric();
        long interfacesBefore = interfaces();
        traffic.run();
        Crossed crossed = new Crossed(interfaces() - interfacesBefore, metric() - metricBefore);
        reporter.publishEntry(name, crossed.toString());
        return crossed;
    }

    private long interfaces() throws IOException {
        long bytes = 0;
        for (int id : cluster.ids()) {
            bytes += cluster.networks().bytesReceived(id);
        }
        return bytes;
    }

    private long metric() throws IOException {
        long bytes = 0;
        for (Target node : cluster.nodes()) {
            URI page = URI.create("http://" + node.settings().host() + ":" + METRICS_PORT + "/metrics");
            try (InputStream body = page.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
                bytes += new String(body.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.startsWith("ottla_cross_zone_bytes_total{"))
                        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                        .sum();
            }
        }
        return bytes;
    }
}
