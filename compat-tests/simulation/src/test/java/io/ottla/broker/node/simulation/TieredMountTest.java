package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A node with a wrong store puts no record out of reach, and the others serve what it cannot read. */
@Tag("full")
class TieredMountTest {
    private static final String DESTRUCTIVE_ADVICE = "kafka-delete-records";

    /** The nodes that free no disk, since their first round of retention is an hour away. */
    private final Set<Integer> keepers = new HashSet<>();

    private final ScriptedPartition partition = new ScriptedPartition(
            1,
            node -> "rsm.config.storage.s3.bucket.name=simulated\nremote.log.manager.task.interval.ms="
                    + (keepers.contains(node) ? 3_600_000 : 500) + "\n");
    private final SimulatedCluster cluster = partition.cluster;
    private final Logger tierLogger = (Logger) LoggerFactory.getLogger("io.ottla.broker.tier");
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    @BeforeEach
    void listen() {
        cluster.log().expectFindings();
        lines.start();
        tierLogger.setLevel(Level.WARN);
        tierLogger.addAppender(lines);
        cluster.run(1_000);
    }

    @AfterEach
    void end() {
        tierLogger.detachAppender(lines);
        tierLogger.setLevel(null);
        partition.close();
    }

    private String logged() {
        return lines.list.stream()
                .map(ILoggingEvent::getFormattedMessage)
                .toList()
                .toString();
    }

    private void tierAndFill() {
        partition.configure("remote.storage.enable", "true");
        partition.configure("local.retention.bytes", "1");
        partition.fill(7);
    }

    private void awaitFreedDisks(Integer... nodes) {
        partition.await(
                "the disks are freed",
                () -> List.of(nodes).stream()
                        .allMatch(node -> partition.log(node).tier().localStartOffset() == 6));
    }

    private void rebuildWithoutMount(int node) {
        partition.restart(node, () -> {
            new DiskFaults(cluster).empty(cluster.host(node));
            cluster.bucket().toggleMount(node);
        });
    }

    private void awaitFirstRecord() {
        partition.await(
                "the leader serves the first record",
                () -> partition.state().hasLeader()
                        && partition
                                        .read(partition.state().leader(), 0)
                                        .records()
                                        .sizeInBytes()
                                > 0);
    }

    private void loseSegments() {
        List.copyOf(cluster.bucket().below(KeyedWriter.TOPIC).keySet()).forEach(cluster.bucket()::remove);
    }

    @Test
    void aRebuiltNodeWithoutTheMountUploadsAndDeletesNothing() {
        rebuildWithoutMount(1);
        partition.create(ScriptedPartition.ALL);
        tierAndFill();
        cluster.run(3_000);

        assertThat(partition.state().leader()).isEqualTo(1);
        assertThat(cluster.bucket().seenBy(1).below("")).isEmpty();
        assertThat(partition.offsets(1)).hasSize(7);
        assertThat(logged()).contains("Mount the folder").doesNotContain(DESTRUCTIVE_ADVICE);

        cluster.bucket().toggleMount(1);
        awaitFreedDisks(1, 2, 3);
        awaitFirstRecord();
    }

    @Test
    void aRebuiltSoleReplicaWaitsForTheMountAndReusesNoOffset() {
        partition.create(List.of(3));
        tierAndFill();
        awaitFreedDisks(3);
        rebuildWithoutMount(3);
        cluster.run(3_000);
        assertThat(partition.node(3).partition(partition.id()).leadership().leads())
                .isFalse();

        cluster.bucket().toggleMount(3);
        awaitFirstRecord();
        assertThat(partition.log(3).logEndOffset()).isEqualTo(6);
    }

    @Test
    void anEmptyLeaderWithoutTheMountHandsOver() {
        partition.configure("remote.storage.enable", "true");
        rebuildWithoutMount(1);
        partition.awaitSound();
        partition.restart(2, () -> {});

        partition.fill(1);
        assertThat(partition.state().leader()).isNotEqualTo(1);
    }

    @Test
    void aLeaderWhoseMountVanishesHandsOver() {
        tierAndFill();
        awaitFreedDisks(1, 2, 3);
        cluster.bucket().toggleMount(1);

        awaitFirstRecord();
        assertThat(cluster.bucket().seenBy(1).below("")).isEmpty();
    }

    @Test
    void aLeaderStaysWhileNoReplicaReachesTheStore() {
        tierAndFill();
        awaitFreedDisks(1, 2, 3);
        int epoch = partition.state().leaderEpoch();
        ScriptedPartition.ALL.forEach(cluster.bucket()::toggleMount);
        cluster.run(8_000);

        assertThat(partition.state().leaderEpoch()).isEqualTo(epoch);
        assertThat(logged()).doesNotContain(DESTRUCTIVE_ADVICE);
    }

    @Test
    void aFollowerWithTheRecordsOfAGapTakesOverAndUploadsThem() {
        keepers.add(3);
        partition.restart(3, () -> {});
        partition.awaitSound();
        tierAndFill();
        awaitFreedDisks(1, 2);
        partition.restart(3, () -> {
            loseSegments();
            partition.read(1, 0);
            partition.await("the gap is logged", () -> logged().contains("The brokers [3] may have them"));
        });

        awaitFirstRecord();
        partition.await(
                "the records are uploaded again",
                () -> partition.read(1, 0).records().sizeInBytes() > 0);
        assertThat(logged()).doesNotContain(DESTRUCTIVE_ADVICE);
    }

    @Test
    void recordsThatNoReplicaHasMayBeGivenUp() {
        tierAndFill();
        awaitFreedDisks(1, 2, 3);
        loseSegments();
        partition.read(1, 0);

        partition.await("the advice", () -> logged().contains(DESTRUCTIVE_ADVICE));
        assertThat(partition.state().leader()).isEqualTo(1);
    }
}
