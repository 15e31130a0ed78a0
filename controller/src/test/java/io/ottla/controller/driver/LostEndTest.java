package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.controller.raft.Forgotten;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a node does not start, and changes nothing, when its metadata log has lost its end. A node that can copy
 * the lost records from the controllers does start.
 *
 * <p>Other files reveal the loss. {@code Traces} holds the evidence from two kinds of files: the offsets in markers of
 * clean stops, and the topic ids of partition logs.
 */
final class LostEndTest {
    private static final Path LOG = new MetadataFolder(Harness.FOLDER).log().resolve("00000000000000000000.log");
    private static final Path TOPIC_LOG = Harness.FOLDER.resolve("t-0");

    private final Harness harness = new Harness(1);
    private long brokerEpoch;
    private long bytesBeforeTopic;

    @BeforeEach
    void createTopic() throws IOException {
        harness.open();
        brokerEpoch = harness.startBroker();
        bytesBeforeTopic = harness.disk.stat(LOG).sizeBytes();
        harness.call(Harness.topic("t", 1));
        Uuid topicId = harness.image().topics().topic("t").id();
        harness.traces = new MetadataCheck.Traces(Map.of(), () -> Map.of(TOPIC_LOG, topicId));
        harness.disk = harness.disk.afterKill();
    }

    private void cut(long sizeBytes) throws IOException {
        try (DiskFile file = harness.disk.open(LOG, Disk.Mode.WRITE)) {
            file.truncate(sizeBytes);
        }
    }

    private void assertRefused(String message) throws IOException {
        Disk.Entry before = harness.disk.stat(LOG);
        assertThatThrownBy(harness::open)
                .isInstanceOf(IOException.class)
                .hasMessageContaining(message)
                .hasMessageContaining("Nothing was changed");
        assertThat(harness.disk.stat(LOG)).isEqualTo(before);
    }

    @Test
    void aPartitionLogOfAnUnknownTopicRevealsACutLog() throws IOException {
        harness.deleteCommittedOffset();
        cut(bytesBeforeTopic + 10);
        assertRefused("lacks the topic of the partition log " + TOPIC_LOG);
    }

    @Test
    void aPartitionLogOfAnUnknownTopicRevealsAnEmptiedLog() throws IOException {
        harness.deleteCommittedOffset();
        cut(0);
        assertRefused(LOG + " has no records, and lacks the topic of the partition log " + TOPIC_LOG);
    }

    @Test
    void aPartitionLogOfAnUnknownTopicRevealsAMissingLog() throws IOException {
        harness.deleteCommittedOffset();
        harness.disk.delete(LOG);
        assertRefused(LOG + " is missing, and lacks the topic of the partition log " + TOPIC_LOG);
    }

    /** A data folder that was offline when a topic was deleted may come back with a log of this topic. */
    @Test
    void aPartitionLogOfAnUnknownTopicDoesNoHarmWhenTheMetadataLogIsUndamaged() throws IOException {
        harness.traces = new MetadataCheck.Traces(Map.of(), () -> Map.of(TOPIC_LOG, new Uuid(8, 8)));
        assertThat(harness.open().image().topics().byName()).containsOnlyKeys("t");
    }

    @Test
    void theMarkerOfACleanStopRevealsALogThatEndsTooEarly() throws IOException {
        Path marker = Harness.FOLDER.resolve(".kafka_cleanshutdown");
        harness.traces = new MetadataCheck.Traces(Map.of(marker, brokerEpoch), Map::of);
        harness.open();

        harness.traces = new MetadataCheck.Traces(
                Map.of(marker, harness.image().applied().offset() + 5), Map::of);
        harness.disk = harness.disk.afterKill();
        assertRefused(marker + " shows that it once reached offset");
    }

    @Test
    void theCommittedOffsetRevealsACutLog() throws IOException {
        harness.traces = MetadataCheck.Traces.NONE;
        cut(bytesBeforeTopic);
        assertRefused("committed-offset shows that it once reached offset");
    }

    /** Without the read error, the last batch would pass for a torn write. */
    @Test
    void anUnreadableLastBatchIsNoTornWrite() throws IOException {
        harness.traces = MetadataCheck.Traces.NONE;
        harness.deleteCommittedOffset();
        harness.disk.breakSector(LOG, harness.disk.stat(LOG).sizeBytes() - 1);
        assertRefused("the disk cannot read");

        harness.disk.healSectors(LOG);
        assertThat(harness.open().image().topics().byName()).containsOnlyKeys("t");
    }

    @Test
    void oneOfSeveralControllersChangesNothingWhileTheDiskRefusesAllReads() throws IOException {
        harness.others = MetadataCheck.Others.FELLOW_CONTROLLERS;
        List<String> names = harness.disk.list(LOG.getParent());
        harness.disk.inject((operation, path) -> operation == SimulatedDisk.Operation.READ
                ? Optional.of(new IOException("Input/output error"))
                : Optional.empty());

        assertThatThrownBy(this::check).hasMessageContaining("the disk cannot read");
        assertThat(harness.disk.list(LOG.getParent())).isEqualTo(names);
    }

    @Test
    void theErrorNamesTheFolderThatHoldsTheMetadataLog() throws IOException {
        harness.disk.delete(LOG);
        Path elsewhere = Path.of("/other/__cluster_metadata-0");
        harness.traces =
                new MetadataCheck.Traces(Map.of(), () -> Map.of(TOPIC_LOG, new Uuid(8, 8), elsewhere, new Uuid(0, 1)));
        assertThatThrownBy(harness::open).hasMessageContaining("Set metadata.log.dir=/other");
    }

    @Test
    void aBrokerCopiesALostLogFromTheControllers() throws IOException {
        Path marker = Path.of("/other/.kafka_cleanshutdown");
        harness.traces = new MetadataCheck.Traces(Map.of(marker, brokerEpoch), Map::of);
        harness.disk.delete(LOG);
        harness.others = MetadataCheck.Others.CONTROLLERS;
        assertThatCode(this::check).doesNotThrowAnyException();

        // The first check has deleted the file with the committed offset. So the second check finds no sign of the
        // loss.
        harness.traces = MetadataCheck.Traces.NONE;
        harness.others = MetadataCheck.Others.NONE;
        assertThatCode(this::check).doesNotThrowAnyException();
    }

    @Test
    void oneOfSeveralControllersRemembersItsLossOverRestarts() throws IOException {
        harness.disk.delete(LOG);
        harness.others = MetadataCheck.Others.FELLOW_CONTROLLERS;
        check();
        harness.traces = MetadataCheck.Traces.NONE;
        harness.disk = harness.disk.afterPowerLoss();
        check();

        assertThat(new CatchingUpFile(harness.disk, new MetadataFolder(Harness.FOLDER)).read())
                .contains(new Forgotten(1, false));
    }

    private void check() throws IOException {
        MetadataCheck.run(harness.disk, Harness.FOLDER, harness.traces, harness.others, harness.acceptedEnd);
    }
}
