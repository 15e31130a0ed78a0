package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.OttlaProcess;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.FreePorts;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes the program of three nodes, one after the other, under load. Each program rolls, merges and deletes segments,
 * and the next one must not take that for damage.
 */
@Tag("long")
class RollingUpgradeTest {
    private static final String OLDER_HOME = "ottla.older.home";
    private static final String METRICS_LISTENER = "ottla.metrics.listener";
    private static final int PARTITIONS = 3;
    private static final TopicPartition MERGED = new TopicPartition("merged", 0);
    private static final TopicPartition EXPIRING = new TopicPartition("expiring", 0);
    private static final List<TopicPartition> NUMBERS = IntStream.range(0, PARTITIONS)
            .mapToObj(partition -> new TopicPartition("numbers", partition))
            .toList();

    private static final List<String> ALARMS = List.of(
            "ottla_log_damage_found_total",
            "ottla_logs_shortened_total",
            "ottla_replicas_damaged",
            "ottla_replica_repairs_total",
            "ottla_cut_records{state=\"committed\"}",
            "ottla_cluster_unclean_elections_total",
            "ottla_cluster_catching_up_controllers");

    @TempDir
    private Path folder;

    @AutoClose
    private ProcessCluster cluster;

    @AutoClose
    private Admin admin;

    private NumberedRecords numbers;

    private interface Steps {
        void take() throws IOException;
    }

    @Test
    @EnabledIfSystemProperty(named = OLDER_HOME, matches = ".+")
    @Guarantee("stored-data")
    void anOlderReleaseIsUpgradedAndOneNodeGoesBack() throws Exception {
        Path home = Path.of(System.getProperty(OLDER_HOME));
        Function<TargetSettings, Target> older = settings -> new OttlaProcess(settings, home);

        checkDuring(older, () -> {
            for (int id = 1; id <= 3; id++) {
                upgrade(id);
            }
            restart(1, older);
            upgrade(1);
        });
    }

    @Test
    void kafkaTakesOverAllNodesAndGivesOneBack() throws Exception {
        checkDuring(TargetKind.OTTLA::create, () -> {
            leaveCutFiles(cluster.node(1));
            for (int id = 1; id <= 3; id++) {
                restart(id, TargetKind.REFERENCE::create);
                assertOnlyKafkasFeatures();
            }
            upgrade(1);
            assertOnlyKafkasFeatures();
        });
    }

    private void checkDuring(Function<TargetSettings, Target> first, Steps steps) throws Exception {
        cluster = Clusters.ofThree(folder)
                .program(first)
                .set("log.roll.ms", "500")
                .set("log.cleaner.backoff.ms", "500")
                .set("log.retention.check.interval.ms", "500")
                .set("log.initial.task.delay.ms", "0")
                .set("log.segment.delete.delay.ms", "0")
                .configure(node -> node.with(METRICS_LISTENER, node.host() + ":" + FreePorts.pick()))
                .start();
        admin = cluster.admin();
        String topic = NUMBERS.getFirst().topic();
        Map<String, String> compacted = Map.of("cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0");
        try (NumberedRecords kept = write(topic, PARTITIONS, Map.of("min.insync.replicas", "2"));
                NumberedRecords merged = write(MERGED.topic(), 1, compacted);
                NumberedRecords expiring = write(EXPIRING.topic(), 1, Map.of("retention.ms", "5000"))) {
            numbers = kept;
            awaitSegments();
            steps.take();
            expiring.end();
            new NumberedLog(cluster, topic, PARTITIONS).check(kept.end());
            new NumberedLog(cluster, MERGED.topic(), 1).check(merged.end());
        }
        NUMBERS.forEach(new Replicas(admin, cluster.nodes())::awaitEqualLogs);
        assertNoAlarm(cluster.node(1));
    }

    private NumberedRecords write(String topic, int partitions, Map<String, String> configs) {
        Topics.create(admin, new NewTopic(topic, partitions, (short) 3).configs(configs));
        return new NumberedRecords(
                cluster, topic, partitions, Map.of("linger.ms", 100, "delivery.timeout.ms", 300_000));
    }

    private void upgrade(int id) throws IOException {
        restart(id, TargetKind.OTTLA::create);
        assertNoAlarm(cluster.node(id));
    }

    private void restart(int id, Function<TargetSettings, Target> program) {
        cluster.restartAs(id, program);
        awaitSegments();
    }

    /** Waits until all replicas are in sync, and have got several more segments. */
    private void awaitSegments() {
        Stream.concat(NUMBERS.stream(), Stream.of(MERGED, EXPIRING))
                .forEach(new Replicas(admin, cluster.nodes())::awaitInSync);
        numbers.awaitMore(0, 1_000);
    }

    /** Kills the node, and adds the files that a truncation and a damaged metadata log leave behind. */
    private static void leaveCutFiles(Target node) throws IOException {
        node.kill();
        String segment = "0".repeat(20) + ".log";
        Path log = node.dataFolder().resolve(NUMBERS.getFirst().toString());
        Files.copy(
                log.resolve(segment), log.resolve(segment + ".cut-" + System.currentTimeMillis() + "-1-0-0.diverged"));
        Path metadata = node.dataFolder().resolve("__cluster_metadata-0");
        Files.copy(metadata.resolve(segment), metadata.resolve(segment + ".damaged"));
    }

    private void assertOnlyKafkasFeatures() {
        assertThat(Clients.ask(() -> admin.describeFeatures().featureMetadata())
                        .supportedFeatures()
                        .keySet())
                .contains("metadata.version")
                .noneMatch(name -> name.startsWith("ottla"));
    }

    private static void assertNoAlarm(Target node) throws IOException {
        URI metrics = URI.create("http://" + node.settings().properties().get(METRICS_LISTENER) + "/metrics");
        try (InputStream page = metrics.toURL().openStream()) {
            assertThat(new String(page.readAllBytes(), StandardCharsets.UTF_8).lines())
                    .filteredOn(line -> ALARMS.stream().anyMatch(line::startsWith))
                    .hasSameSizeAs(ALARMS)
                    .allMatch(line -> line.matches(".* 0(\\.0)?"));
        }
    }
}
