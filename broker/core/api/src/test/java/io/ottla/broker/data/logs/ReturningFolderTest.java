package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the start of a broker when two data folders have a log of the same name. For example, a topic was deleted and
 * created again while one folder was offline.
 */
class ReturningFolderTest {
    private static final Path STAYING = Path.of("/data/a");
    private static final Path RETURNING = Path.of("/data/b");

    private final SimulatedBroker broker = SimulatedBroker.start(2);

    @Test
    void theLogOfADeletedTopicIsRenamedToStray() throws IOException {
        broker.createTopic("other", 1);
        Uuid earlier = broker.createTopic("topic", 1);
        new Requests(broker).appendAll("topic", 0, "old");
        assertThat(broker.partition("topic", 0).log().folder()).hasParentRaw(RETURNING);
        SimulatedDisk halved = broker.disk.afterKill();
        halved.inject((operation, path) ->
                path.startsWith(RETURNING) ? Optional.of(new IOException("unplugged")) : Optional.empty());
        SimulatedBroker without = broker.startAgain(halved);
        without.deleteTopic(earlier);
        without.createTopic("topic", 1);
        new Requests(without).appendAll("topic", 0, "new");

        SimulatedBroker after = without.startAgain(without.disk.afterKill());

        assertThat(Records.values(new Requests(after).read("topic", 0, 0).records()))
                .containsExactly("0:new");
        assertThat(after.disk.list(RETURNING))
                .anyMatch(name -> name.matches("topic-0\\.[0-9a-f]{32}-stray"))
                .doesNotContain("topic-0");
    }

    @Test
    void aSecondLogOfTheSamePartitionStopsTheStart() throws IOException {
        Uuid id = broker.createTopic("topic", 1);
        assertThat(broker.partition("topic", 0).log().folder()).hasParentRaw(STAYING);
        SimulatedDisk disk = broker.disk.afterKill();
        Path second = RETURNING.resolve("topic-0");
        disk.createFolders(second);
        AtomicFile.replace(
                disk,
                second.resolve("partition.metadata"),
                StandardCharsets.UTF_8.encode("version: 0\ntopic_id: " + id));

        SimulatedBroker after = broker.startAgain(disk);

        assertThatThrownBy(after.opened::join).hasMessageContaining("/data/a and /data/b hold the partition topic-0");
    }
}
