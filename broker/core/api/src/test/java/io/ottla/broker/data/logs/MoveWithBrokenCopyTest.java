package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.storage.Invariant;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import io.ottla.wire.api.ErrorCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests that a partition stays online if its move to another data folder fails. The first run breaks the first write to
 * the copy, the second run the second write, and so on.
 */
class MoveWithBrokenCopyTest {
    private static final TopicPartition PARTITION = new TopicPartition("topic", 0);
    private static final int RECORDS = 5;

    private SimulatedBroker broker;
    private Requests requests;
    private int writes;

    @Test
    void theLogStaysOnline() {
        int broken = 0;
        do {
            broken++;
            moveWithBroken(broken);
            assertThat(broker.partition("topic", 0))
                    .as("broken write %d", broken)
                    .isNotNull();
            assertThat(requests.append("topic", 0, Records.batch(broker.nowMs(), "value"))
                            .errorCode())
                    .isEqualTo(ErrorCode.NONE.code());
            assertThat(broker.partition("topic", 0).log().logEndOffset()).isEqualTo(RECORDS + 1);
        } while (writes >= broken);
        assertThat(broken).isGreaterThan(2);
    }

    private void moveWithBroken(int broken) {
        broker = SimulatedBroker.start(1);
        requests = new Requests(broker);
        broker.createTopic("topic", 1);
        for (int i = 0; i < RECORDS; i++) {
            requests.append("topic", 0, Records.batch(broker.nowMs(), "value"));
        }
        Path from = broker.partition("topic", 0).log().folder().getParent();
        Path to = from.resolveSibling(from.endsWith("a") ? "b" : "a");
        // Counts the writes to the copy. The writes before the first .log file only create the folder.
        writes = 0;
        broker.disk.inject((operation, path) -> {
            boolean isCopied = writes > 0 || path.toString().endsWith(".log");
            if (operation == Operation.WRITE && path.getParent().toString().endsWith("-future") && isCopied) {
                writes++;
                Invariant.check(writes != broken, "an invariant of the copy");
            }
            return Optional.empty();
        });
        broker.service.moves().order(List.of(new ReplicaMoves.Order(PARTITION, to.toString())), codes -> {});
        broker.advance(5_000);
    }
}
