package io.ottla.compat.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.testkit.Await;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Cuts the power of three nodes under load. Each has ext4 on a loop device. The nodes are frozen, the devices are copied
 * without the page cache, and the nodes start from the copies. {@code -Dpower.cuts=20} sets the number of cuts.
 */
@Tag("long")
@Timeout(value = 60, unit = TimeUnit.MINUTES)
@Guarantee("durability")
class PowerCutTest {
    private static final int CUTS = Integer.getInteger("power.cuts", 3);

    /** The kernel may happen to write its page cache just before a cut. */
    private static final int CUTS_FOR_A_LOSS = 5;

    private final Random random = new Random(Long.getLong("ottla.seed", 1));
    private final ConfirmedLoad load = new ConfirmedLoad();

    @TempDir
    private Path folder;

    private ProcessCluster cluster;

    @AfterEach
    void removeAll() {
        cluster.close();
        load.stop();
    }

    @ParameterizedTest
    @CsvSource({"ottla.defaults, ottla", "log.flush.interval.messages, 1"})
    void nothingAcknowledgedIsLost(String key, String value, TestReporter reporter) throws Exception {
        String bootstrap = found(key, value);
        for (int cut = 1; cut <= CUTS; cut++) {
            Confirmed confirmed = cutUnderLoad();
            // By default, only leaders need the journal.
            assertThat(cluster.nodes())
                    .anyMatch(one -> Files.isDirectory(one.dataFolder().resolve("ottla-journal")));
            startAll();

            confirmed.assertAllAreKept(bootstrap);
            reporter.publishEntry("kept after cut " + cut, confirmed.toString());
        }
    }

    @Test
    void withKafkasDefaultsRecordsAreLost(TestReporter reporter) throws Exception {
        String bootstrap = found("ottla.defaults", "kafka");
        int lost = 0;
        for (int cut = 1; cut <= CUTS_FOR_A_LOSS && lost == 0; cut++) {
            Confirmed confirmed = cutUnderLoad();
            startAll();
            lost = confirmed.lostRecords(bootstrap).size();
            reporter.publishEntry(
                    "lost by cut " + cut, lost + " of " + confirmed.records().size() + " records");
        }
        assertThat(lost).isPositive();
    }

    /** Starts the cluster, creates the topics, and returns the address of a node. */
    private String found(String key, String value) throws IOException {
        cluster = ProcessCluster.in(folder)
                .replicated()
                .set(key, value)
                // Under this small load, the journal's files are still used again, and segments roll.
                .set("ottla.journal.max.bytes", "1048576")
                .set("log.segment.bytes", "1048576")
                .create();
        for (int id : cluster.ids()) {
            // The format tool creates the log directory, and so has to make it durable.
            assumeTrue(cluster.mountSpareDisk(id, node -> SmallDisk.mount(node, 512 << 20)), SmallDisk.MISSING);
            Path logDirectory = cluster.disk(id).folder().resolve("data");
            cluster.configure(id, cluster.node(id).settings().withDataFolder(logDirectory));
        }
        cluster.format();
        startAll();
        for (List<TopicPartition> topic : List.of(ConfirmedLoad.RECORDS, ConfirmedLoad.PAIR)) {
            Clients.createTopic(cluster.node(1), topic.getFirst().topic(), topic.size(), Map.of());
        }
        return cluster.node(1).bootstrap();
    }

    /** Returns when all replicas are in sync. */
    private void startAll() {
        cluster.start();
        try (Admin admin = Clients.admin(cluster.node(1))) {
            Set<String> topics = Clients.ask(() -> admin.listTopics().names());
            Await.until(
                    ConfirmedLoad.PATIENCE,
                    () -> "all replicas to be in sync",
                    () -> Clients.ask(() -> admin.describeTopics(topics).allTopicNames()).values().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .allMatch(partition ->
                                    partition.isr().size() == cluster.nodes().size()));
        }
    }

    private Confirmed cutUnderLoad() throws IOException, InterruptedException {
        load.start(cluster.node(1).bootstrap(), 20 + random.nextInt(60));
        List<String> freeze = new ArrayList<>(List.of("kill", "-STOP"));
        cluster.nodes().forEach(node -> freeze.add(Long.toString(node.pid())));
        assertThat(new ProcessBuilder(freeze).start().waitFor()).isZero();
        load.stop();
        for (SmallDisk disk : cluster.disks()) {
            disk.copyDevice();
        }
        cluster.kill(cluster.ids());
        for (SmallDisk disk : cluster.disks()) {
            disk.mountCopy();
        }
        return load.confirmed();
    }
}
