package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.controller.ControllerSettings;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a controller starts when its metadata log or a snapshot is damaged. */
final class DamagedLogTest {
    private static final Path LOG = new MetadataFolder(Harness.FOLDER).log().resolve("00000000000000000000.log");

    private static Harness withTopics() throws IOException {
        Harness harness = new Harness(1).open();
        harness.startBroker();
        harness.call(Harness.topic("first", 1));
        harness.call(Harness.topic("second", 1));
        return harness;
    }

    @Test
    void anIncompleteBatchAtTheEndIsDropped() throws IOException {
        Harness harness = withTopics();
        long size = harness.disk.stat(LOG).sizeBytes();
        harness.disk = harness.disk.afterKill();
        try (DiskFile file = harness.disk.open(LOG, Disk.Mode.WRITE)) {
            file.truncate(size - 5);
        }
        harness.deleteCommittedOffset();

        harness.open();

        assertThat(harness.image().topics().topic("first")).isNotNull();
        assertThat(harness.image().topics().topic("second")).isNull();
        harness.startBroker();
        harness.call(Harness.topic("third", 1));
        assertThat(harness.killAndOpen().image().topics().byName()).containsOnlyKeys("first", "third");
    }

    /** The controller must not cut the log at the damage, because all later records would then be lost. */
    @Test
    void damageWithinTheLogPreventsTheStartAndChangesNothing() throws IOException {
        Harness harness = new Harness(1).open();
        harness.nowMs++;
        harness.startBroker();
        long position = harness.disk.stat(LOG).sizeBytes();
        for (String topic : List.of("first", "second")) {
            harness.nowMs++;
            harness.call(Harness.topic(topic, 1));
        }
        harness.disk = harness.disk.afterKill();
        harness.disk.flipBit(LOG, 8 * (position + 70));
        ByteBuffer before = AtomicFile.read(harness.disk, LOG).orElseThrow();
        List<String> files = harness.files("");

        assertThatThrownBy(harness::open)
                .isInstanceOf(IOException.class)
                .hasMessageContaining(LOG + " has no whole batch at position " + position);

        assertThat(AtomicFile.read(harness.disk, LOG)).contains(before);
        assertThat(harness.files("")).isEqualTo(files);
        harness.disk.flipBit(LOG, 8 * (position + 70));
        assertThat(harness.open().image().topics().byName()).containsOnlyKeys("first", "second");
    }

    @Test
    void theOperatorCanAcceptTheLogUpToTheDamage() throws IOException {
        Harness harness = new Harness(1).open();
        harness.startBroker();
        long position = 0;
        long offset = 0;
        for (String topic : List.of("first", "second", "third")) {
            harness.nowMs++;
            if (topic.equals("second")) {
                position = harness.disk.stat(LOG).sizeBytes();
                offset = harness.image().applied().offset() + 1;
            }
            harness.call(Harness.topic(topic, 1));
        }
        harness.disk = harness.disk.afterKill();
        harness.disk.flipBit(LOG, 8 * (position + 70));
        assertThatThrownBy(harness::open).hasMessageContaining(MetadataCheck.ACCEPTED_END_KEY + "=" + offset + " for");

        harness.acceptedEnd = OptionalLong.of(offset);
        assertThat(harness.open().image().topics().byName()).containsOnlyKeys("first");

        harness.acceptedEnd = OptionalLong.empty();
        assertThat(harness.killAndOpen().image().topics().byName()).containsOnlyKeys("first");
    }

    /**
     * A power failure may keep the end of a write and lose its beginning. No command of this write has a reply yet, so
     * the whole write can be dropped.
     */
    @Test
    void aLastWriteWithADamagedBeginningIsDropped() throws IOException {
        Harness harness = withTopics();
        harness.nowMs++;
        long position = harness.disk.stat(LOG).sizeBytes();
        harness.submit(Harness.topic("third", 1));
        harness.submit(Harness.topic("fourth", 1));
        harness.turn();
        harness.disk = harness.disk.afterKill();
        harness.deleteCommittedOffset();
        harness.disk.flipBit(LOG, 8 * (position + 70));

        assertThat(harness.open().image().topics().byName()).containsOnlyKeys("first", "second");
    }

    @Test
    void garbageAfterTheEndIsDropped() throws IOException {
        Harness harness = withTopics();
        harness.disk = harness.disk.afterKill();
        try (DiskFile file = harness.disk.open(LOG, Disk.Mode.WRITE)) {
            file.write(
                    file.size(),
                    ByteBuffer.wrap("no batch, and never was one, but long enough".getBytes(StandardCharsets.UTF_8)));
        }

        assertThat(harness.open().image().topics().byName()).containsOnlyKeys("first", "second");
    }

    @Test
    void theOperatorCanAcceptASnapshotAheadOfAnEmptiedLog() throws IOException {
        Harness harness = new Harness(1);
        harness.snapshots = new ControllerSettings.Snapshots(1, 0);
        harness.open();
        harness.startBroker();
        harness.call(Harness.topic("t", 1));
        harness.turn();
        harness.disk = harness.disk.afterKill();
        try (DiskFile file = harness.disk.open(LOG, Disk.Mode.WRITE)) {
            file.truncate(0);
        }
        assertThatThrownBy(harness::open).hasMessageContaining(LOG + " has no records, but ");

        harness.acceptedEnd = OptionalLong.of(0);
        harness.open();
        assertThat(harness.image().topics().topic("t")).isNotNull();
        assertThat(harness.killAndOpen().image().topics().topic("t")).isNotNull();
    }

    @Test
    void anUnfinishedSnapshotIsDeleted() throws IOException {
        Harness harness = withTopics();
        harness.disk = harness.disk.afterKill();
        Path unfinished = new MetadataFolder(Harness.FOLDER).unfinishedSnapshot(new OffsetAndEpoch(99, 1));
        AtomicFile.replace(harness.disk, unfinished, ByteBuffer.wrap(new byte[] {1, 2, 3}));

        assertThat(harness.open().image().topics().byName()).containsOnlyKeys("first", "second");
        assertThat(harness.files(".part")).isEmpty();
    }

    @Test
    void damagedSnapshotsAreRenamedWhileTheLogHasTheirRecords() throws IOException {
        Harness harness = new Harness(1);
        harness.snapshots = new ControllerSettings.Snapshots(1, 0);
        harness.open();
        harness.startBroker();
        harness.call(Harness.topic("t", 1));
        harness.turn();
        harness.disk = harness.disk.afterKill();
        List<String> snapshots = harness.files(".checkpoint");
        for (String name : snapshots) {
            harness.disk.flipBit(new MetadataFolder(Harness.FOLDER).log().resolve(name), 8 * 70);
        }

        harness.snapshots = Harness.NO_SNAPSHOTS;
        assertThat(harness.open().image().topics().byName()).containsOnlyKeys("t");

        assertThat(harness.files(".checkpoint")).isEmpty();
        assertThat(harness.files(".damaged")).hasSameSizeAs(snapshots);
        assertThat(harness.killAndOpen().image().topics().byName()).containsOnlyKeys("t");
    }

    @Test
    void aDamagedSnapshotWithoutItsLogPreventsTheStart() throws IOException {
        Harness harness = new Harness(1);
        harness.snapshots = new ControllerSettings.Snapshots(4_000, 0);
        harness.log = new ControllerSettings.Log(2_048, Long.MAX_VALUE, 60_000, -1);
        harness.open();
        harness.startBroker();
        for (int i = 0; i < 100; i++) {
            harness.call(Harness.topic("topic-" + i, 5));
        }
        harness.nowMs += 120_000;
        harness.turn();
        harness.disk = harness.disk.afterKill();
        Path last = new MetadataFolder(Harness.FOLDER)
                .log()
                .resolve(harness.files(".checkpoint").getLast());
        harness.disk.flipBit(last, 8 * 400);

        assertThatThrownBy(harness::open)
                .isInstanceOf(IOException.class)
                .hasMessageContaining(last + " is damaged")
                .hasMessageContaining("Put the file back from a copy");
    }

    /** A copy of an older folder over the newer one brings back segments that a snapshot has replaced. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oldSegmentsBeforeAGapThatASnapshotCoversAreSetAside(boolean bringsAllFiles) throws IOException {
        Harness harness = withShortRetention();
        createTopics(harness, 0, 20);
        Map<Path, ByteBuffer> older = new TreeMap<>();
        for (String name : harness.files(bringsAllFiles ? "" : ".log")) {
            Path file = LOG.resolveSibling(name);
            older.put(file, AtomicFile.read(harness.disk, file).orElseThrow());
        }
        harness.killAndOpen();
        createTopics(harness, 20, 200);
        harness.snapshots = Harness.NO_SNAPSHOTS;
        createTopics(harness.killAndOpen(), 200, 220);
        harness.disk = harness.disk.afterKill();
        for (Map.Entry<Path, ByteBuffer> file : older.entrySet()) {
            AtomicFile.replace(harness.disk, file.getKey(), file.getValue());
        }

        assertThat(harness.open().image().topics().byName()).hasSize(220);

        assertThat(harness.files(".damaged")).contains(LOG.getFileName() + ".damaged");
        harness.snapshots = new ControllerSettings.Snapshots(4_000, 0);
        createTopics(harness.losePowerAndOpen(), 220, 260);
        assertThat(harness.killAndOpen().image().topics().byName()).hasSize(260);
    }

    @Test
    void theSegmentsAfterAGapReplaceADamagedSnapshot() throws IOException {
        Harness harness = withShortRetention();
        harness.log = new ControllerSettings.Log(2_048, Long.MAX_VALUE, Long.MAX_VALUE, -1);
        createTopics(harness.killAndOpen(), 0, 200);
        harness.disk = harness.disk.afterKill();
        harness.disk.delete(LOG.resolveSibling(harness.files(".log").get(1)));
        harness.disk.flipBit(LOG.resolveSibling(harness.files(".checkpoint").getLast()), 8 * 400);

        assertThat(harness.open().image().topics().byName()).hasSize(200);
    }

    @Test
    void aGapAfterTheLatestSnapshotPreventsTheStartAndChangesNothing() throws IOException {
        Harness harness = withShortRetention();
        createTopics(harness, 0, 40);
        harness.snapshots = Harness.NO_SNAPSHOTS;
        createTopics(harness.killAndOpen(), 40, 80);
        harness.disk = harness.disk.afterKill();
        List<String> segments = harness.files(".log");
        harness.disk.delete(LOG.resolveSibling(segments.get(1)));
        harness.disk.delete(LOG.resolveSibling(segments.get(segments.size() - 3)));
        List<String> files = harness.files("");

        assertThatThrownBy(harness::open)
                .isInstanceOf(IOException.class)
                .hasMessageContaining(segments.get(segments.size() - 2) + " continues at offset");

        assertThat(harness.files("")).isEqualTo(files);
    }

    private static Harness withShortRetention() throws IOException {
        Harness harness = new Harness(1);
        harness.snapshots = new ControllerSettings.Snapshots(4_000, 0);
        harness.log = new ControllerSettings.Log(2_048, Long.MAX_VALUE, 60_000, -1);
        harness.open().startBroker();
        return harness;
    }

    private static void createTopics(Harness harness, int from, int to) throws IOException {
        for (int index = from; index < to; index++) {
            harness.nowMs++;
            harness.call(Harness.topic("topic-" + index, 5));
        }
        harness.turn();
    }
}
