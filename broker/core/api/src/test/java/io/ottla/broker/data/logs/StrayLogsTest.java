package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.net.LogLines;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Logs that the cluster's metadata does not know are renamed, not deleted. */
class StrayLogsTest {
    private static final Path DIR = Path.of("/data/a");

    private final SimulatedBroker broker = SimulatedBroker.start(2);

    @Test
    void aLogMissingFromTheMetadataIsKept() throws IOException {
        SimulatedBroker after = startWithoutMetadataOf(topicWith("a", "b"));
        after.advance(200_000);

        List<String> kept = folders(after.disk);
        assertThat(kept).hasSize(1).allMatch(name -> name.matches("topic-0\\.[0-9a-f]{32}-stray"));
        SimulatedBroker again = after.startAgain(after.disk.afterKill());
        again.advance(200_000);
        assertThat(folders(again.disk)).isEqualTo(kept);
    }

    @Test
    void aStartHasOneWarningForTheStrayLogsOfADataFolder() {
        SimulatedBroker after = startWithoutMetadataOf(broker.createTopic("topic", 8));
        try (LogLines log = new LogLines("io.ottla.storage.dirs.FolderContent")) {
            after.startAgain(after.disk.afterKill());
            assertThat(log.warnings()).hasSize(2).allMatch(line -> line.startsWith("Ignoring 4 directories in "));
        }
    }

    @Test
    void aNewTopicCanUseTheNameOfAStrayLog() throws IOException {
        SimulatedBroker after = startWithoutMetadataOf(topicWith("a", "b"));
        after.createTopic("topic", 1);
        Requests requests = new Requests(after);
        requests.appendAll("topic", 0, "new");

        assertThat(Records.values(requests.read("topic", 0, 0).records())).containsExactly("0:new");
        assertThat(folders(after.disk)).hasSize(2);
    }

    /** Follows the instructions in the broker's log line. Also damages the end of the stray log, as a kill can. */
    @Test
    void theRecordsOfAStrayLogCanBeRestored() throws IOException {
        SimulatedBroker after = startWithoutMetadataOf(topicWith("a", "b"));
        Path stray = DIR.resolve(folders(after.disk).getFirst());
        try (DiskFile file = after.disk.open(stray.resolve("00000000000000000000.log"), Disk.Mode.WRITE)) {
            file.write(
                    file.size(), ByteBuffer.allocate(100).putLong(2).putInt(500).rewind());
        }
        after.createTopic("topic", 1);
        after.stop();
        Path folder = DIR.resolve("topic-0");
        after.disk.rename(folder, DIR.resolve("replaced"));
        after.disk.rename(stray, folder);
        after.disk.delete(folder.resolve("partition.metadata"));

        Requests requests = new Requests(after.startAgain(after.disk));

        requests.appendAll("topic", 0, "c");
        assertThat(Records.values(requests.read("topic", 0, 0).records())).containsExactly("0:a", "1:b", "2:c");
    }

    @Test
    void aDeletionInterruptedByAKillIsCompleted() throws IOException {
        Uuid id = topicWith("a", "b");
        broker.apply(new RemoveTopicRecord().topicId(id));
        SimulatedBroker after = broker.startAgain(broker.disk.afterKill(), Set.of(id));
        assertThat(folders(after.disk)).hasSize(1).allMatch(name -> name.endsWith("-delete"));
        after.advance(200_000);

        assertThat(folders(after.disk)).isEmpty();
    }

    /** Flips each bit of {@code partition.metadata} in turn. The file may then contain a valid id that no topic has. */
    @Test
    void aDamagedTopicIdFileDoesNotLoseTheLog() throws IOException {
        Uuid id = topicWith("a", "b");
        Path file = DIR.resolve("topic-0/partition.metadata");
        int bits = ("version: 0\ntopic_id: " + id).length() * Byte.SIZE;
        for (int bit = 0; bit < bits; bit++) {
            SimulatedDisk disk = broker.disk.afterKill();
            disk.flipBit(file, bit);
            SimulatedBroker after = broker.startAgain(disk);
            assertThat(Records.values(new Requests(after).read("topic", 0, 0).records()))
                    .as("bit " + bit)
                    .containsExactly("0:a", "1:b");
            assertThat(topicIdIn(after.disk, file)).as("bit " + bit).isEqualTo(id);
        }
    }

    private static Uuid topicIdIn(Disk disk, Path file) throws IOException {
        String text = StandardCharsets.UTF_8
                .decode(AtomicFile.read(disk, file).orElseThrow())
                .toString();
        return Uuid.parse(text.substring(text.lastIndexOf(' ') + 1));
    }

    private Uuid topicWith(String... values) {
        Uuid id = broker.createTopic("topic", 1);
        new Requests(broker).appendAll("topic", 0, values);
        return id;
    }

    private SimulatedBroker startWithoutMetadataOf(Uuid topicId) {
        broker.apply(new RemoveTopicRecord().topicId(topicId));
        return broker.startAgain(broker.disk.afterKill());
    }

    private static List<String> folders(Disk disk) throws IOException {
        return disk.list(DIR).stream().filter(name -> name.startsWith("topic")).toList();
    }
}
