package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Requests;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Files of old segments get the ending {@code .deleted}, and are removed after {@code file.delete.delay.ms}. */
class DeletedFilesTest {
    @Test
    void oldFilesAreRemovedEvenIfNoRecoveryPointsAreWritten() throws IOException {
        // With the interval 0, the broker writes no recovery points. Old files must be removed all the same.
        SimulatedBroker broker = SimulatedBroker.start(1, Map.of("log.flush.offset.checkpoint.interval.ms", "0"));
        broker.createTopic("topic", 1, "retention.ms", "1000", "file.delete.delay.ms", "60000");
        new Requests(broker).appendAll("topic", 0, "a");

        broker.advance(310_000);
        assertThat(deletedFiles(broker)).isNotEmpty();

        broker.advance(120_000);
        assertThat(deletedFiles(broker)).isEmpty();
    }

    private static List<String> deletedFiles(SimulatedBroker broker) throws IOException {
        return broker.disk.list(broker.partition("topic", 0).log().folder()).stream()
                .filter(file -> file.endsWith(".deleted"))
                .toList();
    }
}
