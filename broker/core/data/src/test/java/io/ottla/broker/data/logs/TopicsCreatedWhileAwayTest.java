package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.LogLines;
import io.ottla.storage.disk.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the start of a broker that got partitions while it was down. They have no logs yet, and cause no warning. */
class TopicsCreatedWhileAwayTest {
    private final SimulatedBroker broker = SimulatedBroker.start(1);

    @Test
    void aNewTopicCausesNoWarning() {
        broker.createTopic("old", 1);
        broker.stop();
        broker.applyTopic("new", 1);

        try (LogLines log = new LogLines(MissingLogs.class.getName())) {
            SimulatedBroker back = broker.startAgain(broker.disk.afterKill());
            assertThat(back.partition("new", 0).log().logEndOffset()).isZero();
            assertThat(log.warnings()).isEmpty();
        }
    }

    @Test
    void aNewTopicGetsALogWhileADataFolderIsOffline() {
        broker.createTopic("old", 2);
        Path offline = broker.partition("old", 1).log().folder().getParent();
        broker.stop();
        broker.applyTopic("new", 2);
        SimulatedDisk left = broker.disk.afterKill();
        left.inject((operation, path) ->
                path.startsWith(offline) ? Optional.of(new IOException("unplugged")) : Optional.empty());

        SimulatedBroker back = broker.startAgain(left);

        assertThat(back.partition("new", 0)).isNotNull();
        assertThat(back.partition("new", 1)).isNotNull();
        assertThat(back.partition("old", 0)).isNotNull();
        assertThat(back.partition("old", 1)).isNull();
    }

    @Test
    void aLogWhoseFolderFailsDuringTheStartIsNotCreatedAgain() {
        broker.createTopic("old", 2);
        Path failing = broker.partition("old", 1).log().folder().getParent();
        broker.stop();
        broker.applyTopic("new", 2);

        SimulatedDisk left = broker.disk.afterKill();
        left.inject(
                (operation, path) -> path.startsWith(failing) && path.toString().contains("new-")
                        ? Optional.of(new IOException("unplugged"))
                        : Optional.empty());
        SimulatedBroker back = broker.startAgain(left);

        assertThat(back.partition("new", 1)).isNotNull();
        assertThat(back.partition("old", 1)).isNull();
    }

    @Test
    void aMissingLogOfAnOldTopicIsReported() throws IOException {
        broker.createTopic("old", 1);
        Path folder = broker.partition("old", 0).log().folder();
        broker.stop();
        broker.applyTopic("new", 1);
        SimulatedDisk left = broker.disk.afterKill();
        left.rename(folder, folder.resolveSibling("elsewhere"));

        try (LogLines log = new LogLines(MissingLogs.class.getName())) {
            broker.startAgain(left);
            assertThat(log.warnings())
                    .singleElement()
                    .asString()
                    .startsWith("Found no log for 1 partitions, such as old-0.");
        }
    }
}
