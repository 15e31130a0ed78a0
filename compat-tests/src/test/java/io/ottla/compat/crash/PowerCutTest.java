package io.ottla.compat.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Founders;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    private final List<SmallDisk> disks = new ArrayList<>();
    private final List<Target> nodes = new ArrayList<>();
    private final ConfirmedLoad load = new ConfirmedLoad();

    @TempDir
    private Path folder;

    @AfterEach
    void removeAll() {
        nodes.forEach(Target::close);
        load.stop();
        disks.forEach(SmallDisk::close);
    }

    @Test
    void withTheSettingNothingAcknowledgedIsLost(TestReporter reporter) throws Exception {
        Target node = found(1);
        for (int cut = 1; cut <= CUTS; cut++) {
            Confirmed confirmed = cutUnderLoad();
            nodes.forEach(
                    one -> assertThat(one.dataFolder().resolve("ottla-journal")).isDirectory());
            startAll();

            assertThat(confirmed.lostRecords(node))
                    .as("records lost by cut " + cut)
                    .isEmpty();
            assertThat(confirmed.lostCommits(node))
                    .as("commits of offsets lost by cut " + cut)
                    .isZero();
            assertThat(confirmed.lostTransactions(node))
                    .as("transactions lost by cut " + cut)
                    .isEmpty();
            reporter.publishEntry(
                    "kept after cut " + cut,
                    confirmed.records().size() + " records, " + confirmed.offset() + " commits of offsets, "
                            + confirmed.transactions().size() + " transactions");
        }
    }

    @Test
    void withoutTheSettingRecordsAreLost(TestReporter reporter) throws Exception {
        Target node = found(Long.MAX_VALUE);
        int lost = 0;
        for (int cut = 1; cut <= CUTS_FOR_A_LOSS && lost == 0; cut++) {
            Confirmed confirmed = cutUnderLoad();
            startAll();
            lost = confirmed.lostRecords(node).size();
            reporter.publishEntry(
                    "lost by cut " + cut, lost + " of " + confirmed.records().size() + " records");
        }
        assertThat(lost).isPositive();
    }

    /** Starts the cluster, creates the topics, and returns a node. */
    private Target found(long flushMessages) throws IOException {
        List<TargetSettings> all = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            all.add(onNewDisk(id).with("log.flush.interval.messages", Long.toString(flushMessages)));
        }
        Founders founders = new Founders(all, Founding.BY_OTTLA, Founders.Quorum.DYNAMIC, List.of());
        for (TargetSettings plain : all) {
            TargetSettings settings = founders.withAddresses(plain, "PLAINTEXT");
            founders.format(settings);
            nodes.add(TargetKind.OTTLA.create(settings));
        }
        startAll();
        for (List<TopicPartition> topic : List.of(ConfirmedLoad.RECORDS, ConfirmedLoad.PAIR)) {
            Clients.createTopic(nodes.getFirst(), topic.getFirst().topic(), topic.size(), Map.of());
        }
        return nodes.getFirst();
    }

    private TargetSettings onNewDisk(int id) throws IOException {
        Path work = Files.createDirectory(folder.resolve("node-" + id));
        Optional<SmallDisk> mounted = SmallDisk.mount(work, 512 << 20);
        assumeTrue(mounted.isPresent(), SmallDisk.MISSING);
        disks.add(mounted.get());
        return TargetSettings.in(work)
                .withDataFolder(mounted.get().folder().resolve("data"))
                .with("node.id", Integer.toString(id))
                .with("default.replication.factor", "3")
                .with("min.insync.replicas", "2")
                .with("offsets.topic.replication.factor", "3")
                .with("transaction.state.log.replication.factor", "3")
                .with("transaction.state.log.min.isr", "2")
                // Under this small load, the journal's files are still used again, and segments roll.
                .with("ottla.journal.max.bytes", "1048576")
                .with("log.segment.bytes", "1048576");
    }

    /** Returns when all replicas are in sync. */
    private void startAll() {
        nodes.forEach(Target::launch);
        nodes.forEach(Target::awaitReady);
        try (Admin admin = Clients.admin(nodes.getFirst())) {
            Set<String> topics = Clients.ask(() -> admin.listTopics().names());
            Await.until(
                    ConfirmedLoad.PATIENCE,
                    () -> "all replicas to be in sync",
                    () -> Clients.ask(() -> admin.describeTopics(topics).allTopicNames()).values().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .allMatch(partition -> partition.isr().size() == nodes.size()));
        }
    }

    private Confirmed cutUnderLoad() throws IOException, InterruptedException {
        load.start(nodes.getFirst(), 20 + random.nextInt(60));
        List<String> freeze = new ArrayList<>(List.of("kill", "-STOP"));
        nodes.forEach(node -> freeze.add(Long.toString(node.pid())));
        assertThat(new ProcessBuilder(freeze).start().waitFor()).isZero();
        load.stop();
        for (SmallDisk disk : disks) {
            disk.copyDevice();
        }
        nodes.forEach(Target::kill);
        for (SmallDisk disk : disks) {
            disk.mountCopy();
        }
        return load.confirmed();
    }
}
