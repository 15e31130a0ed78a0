package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.NoPermissionException;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A move has marked the log for deletion. Then the disk refuses both the copy's new name and the log's old one. */
class MoveStuckHalfwayTest {
    private static final TopicPartition PARTITION = new TopicPartition("topic", 0);

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final List<String> acknowledged = new ArrayList<>();

    enum Refusal {
        FULL,
        /** Another program has a file of the folder open, on Windows. */
        HELD;

        IOException of(Path path) {
            return this == FULL ? new DiskFullException("full", null) : new NoPermissionException("rename", path, null);
        }
    }

    @ParameterizedTest
    @CsvSource({"FULL, FULL", "FULL, HELD", "HELD, HELD"})
    void eachAcknowledgedRecordIsThereAfterARestart(Refusal ofCopy, Refusal ofLog) throws IOException {
        broker.createTopic("topic", 1);
        append("before");
        Path folder = broker.partition("topic", 0).log().folder();
        Path to = folder.getParent().resolveSibling(folder.getParent().endsWith("a") ? "b" : "a");
        broker.disk.inject((operation, path) ->
                operation == Operation.RENAME && path.toString().matches(".*-(future|delete)")
                        ? Optional.of((path.startsWith(to) ? ofCopy : ofLog).of(path))
                        : Optional.empty());
        broker.service.moves().order(List.of(new ReplicaMoves.Order(PARTITION, to.toString())), codes -> {});
        broker.advance(1_000);
        assertThat(broker.disk.exists(folder)).isFalse();
        broker.disk.heal();

        append("after");

        assertThat(broker.failures.dirs).isEmpty();
        Requests restarted = new Requests(broker.startAgain(broker.disk.afterKill()));
        assertThat(Records.values(restarted.read("topic", 0, 0).records()))
                .isNotEmpty()
                .isEqualTo(acknowledged);
    }

    private void append(String value) {
        Requests requests = new Requests(broker);
        if (requests.append("topic", 0, Records.batch(broker.nowMs(), value)).errorCode() == 0) {
            acknowledged.add(acknowledged.size() + ":" + value);
        }
    }
}
