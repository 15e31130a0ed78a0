package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A data folder that cannot be read at the start goes offline, and the others are served. */
class UnreadableFolderTest {
    private final SimulatedBroker broker = SimulatedBroker.start(2);

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void otherFoldersStayOnline(int unreadable) {
        broker.createTopic("topic", 2);
        Path file = broker.partition("topic", unreadable).log().folder().resolve("partition.metadata");
        SimulatedDisk disk = broker.disk.afterKill();
        disk.inject((operation, path) ->
                path.equals(file) ? Optional.of(new IOException("Input/output error")) : Optional.empty());

        SimulatedBroker after = broker.startAgain(disk);

        assertThat(after.partition("topic", 1 - unreadable)).isNotNull();
        assertThat(after.partition("topic", unreadable)).isNull();
        assertThat(after.failures.dirs)
                .extracting(dir -> dir.path())
                .containsExactly(file.getParent().getParent());
    }
}
