package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** After a kill, a full disk prevents the recovery of one log. The broker tries again until it succeeds. */
class UnrecoveredLogsTest {
    private static final Path DIR = Path.of("/data/a");
    private static final Path OTHER_DIR = Path.of("/data/b");
    private static final String MARKER = ".kafka_cleanshutdown";

    private final SimulatedBroker before = SimulatedBroker.start(2);
    private final Uuid id = before.createTopic("topic", 1);
    private final SimulatedBroker broker = startWithoutRoomForTopic();

    @Test
    void theLogIsServedOnceThereIsRoom() {
        broker.disk.heal();
        broker.advance(1_000);
        assertThat(Records.values(new Requests(broker).read("topic", 0, 0).records()))
                .containsExactly("0:old");
    }

    @Test
    void theLogStaysOfflineIfTieringIsTurnedOnDuringItsRecovery() {
        broker.disk.inject((operation, path) -> {
            if (path.startsWith(DIR.resolve("topic-0"))) {
                broker.disk.heal();
                broker.setConfig("topic", "remote.storage.enable", "true");
            }
            return Optional.empty();
        });
        broker.advance(1_000);
        assertThat(broker.partition("topic", 0)).isNull();
    }

    @Test
    void theTopicCanBeDeletedToMakeRoom() {
        broker.deleteTopic(id);
        broker.advance(2_000);
        assertThat(broker.failures.dirs).isEmpty();
        assertThat(broker.partition("neighbour", 0)).isNotNull();
    }

    @Test
    void recoveryLeavesANewTopicOfTheSameNameAlone() {
        broker.deleteTopic(id);
        broker.disk.heal();
        broker.createTopic("topic", 1);
        new Requests(broker).appendAll("topic", 0, "new");
        Path folder = broker.partition("topic", 0).log().folder();
        assertThat(folder).isEqualTo(DIR.resolve("topic-0"));
        List<Path> touched = new ArrayList<>();
        broker.disk.inject((operation, path) -> {
            if (path.startsWith(folder)) {
                touched.add(path);
            }
            return Optional.empty();
        });
        broker.advance(2_000);
        assertThat(touched).isEmpty();
    }

    @Test
    void theFolderOfTheLogIsNotMarkedAsClean() throws IOException {
        broker.stop();
        assertThat(broker.disk.list(DIR)).doesNotContain(MARKER);
        assertThat(broker.disk.list(OTHER_DIR)).contains(MARKER);
    }

    private SimulatedBroker startWithoutRoomForTopic() {
        before.createTopic("elsewhere", 1);
        before.createTopic("neighbour", 1);
        new Requests(before).appendAll("topic", 0, "old");
        SimulatedDisk disk = before.disk.afterKill();
        disk.inject((operation, path) -> path.startsWith(DIR.resolve("topic-0"))
                        && operation != SimulatedDisk.Operation.READ
                        && operation != SimulatedDisk.Operation.RENAME
                ? Optional.of(new DiskFullException("No space left on device", null))
                : Optional.empty());
        SimulatedBroker after = before.startAgain(disk);
        assertThat(after.partition("topic", 0)).isNull();
        assertThat(after.partition("neighbour", 0).log().folder()).hasParentRaw(DIR);
        return after;
    }
}
