package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Requests;
import io.ottla.broker.net.LogLines;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.storage.dirs.OffsetCheckpoint;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.recovery.LogRecovery;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.PartitionRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A start names the records that are gone, also if the broker's copy of the metadata was lost with them. */
class LostRecordsTest {
    private static final Uuid OLD_DISK = new Uuid(8, 8);
    private static final int HERE = SimulatedBroker.NODE_ID;

    private final ImageBuilder cluster = new ImageBuilder(ClusterImage.empty("cluster-of-the-test"));
    private final SimulatedDisk newDisk = SimulatedBroker.emptyDisk(1);

    @Test
    void aNewDiskNamesEachPartitionWithoutAnotherReplica() {
        cluster.apply(topic("alone", OLD_DISK, HERE));
        cluster.apply(topic("copied", OLD_DISK, HERE, 2));
        cluster.apply(topic("elsewhere", OLD_DISK, 2));
        cluster.apply(topic("moving", OLD_DISK, HERE, 2).isr(List.of(HERE)).addingReplicas(List.of(2)));
        cluster.apply(topic("new", DirectoryIds.UNASSIGNED, 2, HERE));

        assertThat(warningsOf(MissingLogs.class.getName(), this::join))
                .singleElement()
                .asString()
                .contains("no log for 3 partitions", "their records are gone: alone-0, moving-0. ");
    }

    @Test
    void logsWithOtherReplicasNeedNoStepsOfTheOperator() {
        cluster.apply(topic("copied", OLD_DISK, HERE, 2));

        assertThat(warningsOf(MissingLogs.class.getName(), this::join))
                .singleElement()
                .asString()
                .endsWith("such as copied-0. The broker copies their records from the other replicas");
    }

    @Test
    void aNewDiskIsNoticedIfTheMetadataNamesNoFolders() {
        cluster.apply(topic("alone", DirectoryIds.MIGRATING, HERE));

        assertThat(warningsOf(MissingLogs.class.getName(), this::join))
                .singleElement()
                .asString()
                .contains("their records are gone: alone-0. ");
    }

    @Test
    void aNewDiskGetsNoLogThatMayLieInAnOfflineFolder() {
        cluster.apply(topic("alone", OLD_DISK, HERE));
        newDisk.inject((operation, path) -> path.startsWith(SimulatedBroker.DIRS.getLast())
                ? Optional.of(new IOException("unplugged"))
                : Optional.empty());

        assertThat(join().partition("alone", 0)).isNull();
    }

    @ParameterizedTest
    @CsvSource({"00000000000000000000., 0 to 0", "0, 0 to 2"})
    void missingSegmentsAreNamedOnce(String lostFiles, String offsets) throws IOException {
        SimulatedBroker broker = withThreeSegments();
        Path log = broker.partition("topic", 0).log().folder();
        broker.stop();
        for (String name : broker.disk.list(log)) {
            if (name.startsWith(lostFiles)) {
                broker.disk.delete(log.resolve(name));
            }
        }

        assertThat(warningsOfRestart(broker))
                .singleElement()
                .asString()
                .startsWith("topic-0 has lost the records from offset " + offsets);
        assertThat(warningsOfRestart(broker)).isEmpty();
    }

    @Test
    void segmentsThatRetentionDeletedAreNoLoss() throws IOException {
        SimulatedBroker broker = withThreeSegments();
        broker.setConfig("topic", "retention.bytes", "100");
        broker.advance(600_000);
        PartitionLog log = broker.partition("topic", 0).log();
        assertThat(log.logStartOffset()).isPositive();
        broker.stop();
        // Kafka stores no start offset for a log that begins with its first segment.
        broker.disk.delete(log.folder().resolveSibling(OffsetCheckpoint.LOG_START_OFFSET.fileName()));

        assertThat(warningsOfRestart(broker)).isEmpty();
    }

    private static SimulatedBroker withThreeSegments() {
        SimulatedBroker broker = SimulatedBroker.start(1);
        broker.createTopic("topic", 1, "internal.segment.bytes", "100");
        new Requests(broker).appendAll("topic", 0, "a", "b", "c");
        return broker;
    }

    /** Creates a topic, and returns the record of its only partition. */
    private PartitionRecord topic(String name, Uuid folder, Integer... replicas) {
        Uuid id = new Uuid(7, name.hashCode());
        cluster.apply(new TopicRecord().name(name).topicId(id));
        return new PartitionRecord()
                .topicId(id)
                .partitionId(0)
                .replicas(List.of(replicas))
                .isr(List.of(replicas))
                .directories(Collections.nCopies(replicas.length, folder));
    }

    private SimulatedBroker join() {
        SimulatedBroker.Setup setup = new SimulatedBroker.Setup(HERE, 1, Map.of(), 1_000, new Random(1));
        return SimulatedBroker.join(newDisk, setup, cluster.image(), Set.of());
    }

    private static List<String> warningsOfRestart(SimulatedBroker stopped) {
        return warningsOf(
                LogRecovery.class.getName(),
                () -> stopped.startAgain(stopped.disk).stop());
    }

    private static List<String> warningsOf(String logger, Runnable start) {
        try (LogLines log = new LogLines(logger)) {
            start.run();
            return log.warnings();
        }
    }
}
