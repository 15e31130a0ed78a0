package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.dirs.MetaProperties;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.testkit.Guarantee;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files vanish under node 1, which leads a partition. */
@Tag("full")
@Guarantee("vanished-directory")
class VanishedFolderTest {
    private static final int NOTICE_MS = 10_000;

    private final ScriptedPartition partition = new ScriptedPartition(1);
    private final SimulatedCluster cluster = partition.cluster;
    private Path folder;

    @BeforeEach
    void fill() {
        partition.fill(4);
        folder = partition.log(1).folder();
        cluster.log().expectFindings();
    }

    @AfterEach
    void close() {
        partition.close();
    }

    private void awaitHandover() {
        cluster.runUntil(
                "the others take over",
                NOTICE_MS,
                () -> !partition.state().isr().contains(1));
    }

    @ParameterizedTest
    @CsvSource({"0, 1000", "1, 1000", "1, 1"})
    void aLogWithoutItsFolderGoesOfflineAloneAndIsCopiedAfterARestart(int writes, String flushMessages) {
        partition.configure("flush.messages", flushMessages);

        partition.files(1).delete(folder);
        partition.fill(writes);

        awaitHandover();
        assertThat(partition.node(1).conditions(Set.of(KeyedWriter.TOPIC), true))
                .anyMatch(text -> text.contains(folder.toString()));
        partition.restart(1, () -> {});
        partition.awaitSound();
        assertThat(partition.offsets(1)).hasSizeGreaterThanOrEqualTo(4).isEqualTo(partition.offsets(2));
    }

    @Test
    void aLogWithoutItsActiveSegmentIsRepaired() {
        partition.files(1).delete(partition.segments(1).getLast());

        partition.awaitDamage(1);
        partition.awaitSound();
        assertThat(partition.offsets(1)).hasSize(4);
    }

    @Test
    void aRemovedSegmentThatGoesOnTakingRecordsIsRepairedWithThem() {
        partition.create(List.of(1, 2));
        partition.fill(4);
        partition.files(1).delete(partition.segments(1).getLast());
        partition.awaitDamage(1);

        partition.fill(1);
        cluster.run(NOTICE_MS);

        assertThat(partition.offsets(1)).hasSize(5);
        assertThat(partition.log(1).health().isDamaged()).isFalse();
    }

    @Test
    void nothingIsWrittenBelowTheMountPointOfAnUnmountedDisk() {
        Path dir = folder.getParent();
        partition.files(1).unmount(dir, dir.resolveSibling("unmounted"));

        cluster.operator().createTopic("new", 4);

        awaitHandover();
        cluster.run(NOTICE_MS);
        assertThat(partition.files(1).in(dir)).isEmpty();
    }

    @Test
    void anOfflineFolderIsNotAlsoReportedForEachOfItsLogs() {
        String file = partition.segments(1).getLast().toString();
        partition.files(1).delete(folder);
        awaitHandover();

        partition.files(1).unmount(folder.getParent(), folder.getParent().resolveSibling("unmounted"));
        cluster.run(NOTICE_MS);

        assertThat(partition.node(1).conditions(Set.of(KeyedWriter.TOPIC), true))
                .noneMatch(text -> text.contains(file));
    }

    @Test
    void aFolderThatHasOnlyLostItsMetaPropertiesStaysInUse() {
        PartitionRegistration before = partition.state();

        partition.files(1).delete(folder.resolveSibling(MetaProperties.FILE_NAME));
        cluster.run(NOTICE_MS);

        assertThat(partition.state()).isEqualTo(before);
    }

    @Test
    void aLogWhoseActiveSegmentIsReplacedByACopyGoesOffline() {
        Path active = partition.segments(1).getLast();
        byte[] copy = partition.files(1).copyOf(active);
        partition.files(1).delete(active);
        partition.files(1).write(active, copy);
        partition.fill(1);

        awaitHandover();
        partition.restart(1, () -> {});
        partition.awaitSound();
        assertThat(partition.offsets(1)).hasSize(5);
    }

    @Test
    void aNodeWithoutItsMetadataLogEnds() {
        partition.files(1).delete(cluster.plan().metadataLog());

        assertThatThrownBy(() -> cluster.run(NOTICE_MS)).hasMessageContaining("the metadata log is gone");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, NOTICE_MS})
    void aTopicCanBeCreatedAgainAfterItsFolderWasRemoved(int pauseMs) {
        partition.files(1).delete(folder);
        cluster.run(pauseMs);

        partition.create(ScriptedPartition.ALL);

        assertDirsStayOnline();
        partition.awaitSound();
    }

    @Test
    void aCompactionThatMissesASegmentLeavesTheOtherLogsOnline() {
        partition.lose(1, 0);
        partition.configure("cleanup.policy", "compact");

        assertDirsStayOnline();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopyThatHasLostASegmentDoesNotReplaceItsLog(boolean isForced) {
        partition.create(List.of(1));
        partition.fill(11);
        Path target = partition.move(1);
        new SickDisks(cluster).delay(partition.node(1), SimulatedDisk.Operation.FORCE, target, 200);
        partition.await("all is copied", () -> copiedSegments(target).size() == 4);
        cluster.run(isForced ? 3_000 : 0);

        partition.files(1).delete(copiedSegments(target).get(1));

        assertDirsStayOnline();
        assertThat(partition.offsets(1)).hasSize(11);
    }

    private List<Path> copiedSegments(Path dir) {
        return partition
                .files(1)
                .below(dir)
                .filter(file -> StoredFiles.isSegment(file) && file.toString().contains("-future"))
                .toList();
    }

    private void assertDirsStayOnline() {
        cluster.run(65_000);
        assertThat(cluster.metadata().image().nodes().broker(1).directories()).hasSize(2);
    }
}
