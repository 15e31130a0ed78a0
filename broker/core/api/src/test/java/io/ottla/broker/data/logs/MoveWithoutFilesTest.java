package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Moves a partition to another data folder. For one second of the move, no file can be opened. The first test repeats
 * the move, and begins this shortage at each disk operation in turn.
 */
class MoveWithoutFilesTest {
    private static final TopicPartition PARTITION = new TopicPartition("topic", 0);
    private static final int NEVER = 0;

    private SimulatedBroker broker;
    /** The number of disk operations in the target folder before the logs are swapped. */
    private int operations;

    @Test
    void theMoveGoesOnWhenFilesCanBeOpenedAgain() {
        moveWithShortageFrom(NEVER);
        int last = operations;
        assertThat(last).isGreaterThan(10);
        for (int first = 1; first < last; first++) {
            Path to = moveWithShortageFrom(first);
            assertThat(broker.failures.dirs)
                    .as("no file can be opened from operation %d on", first)
                    .isEmpty();
            assertThat(broker.partition("topic", 0).log().folder().getParent())
                    .as("no file can be opened from operation %d on", first)
                    .isEqualTo(to);
        }
    }

    @Test
    void theMoveGoesOnWhenTheLogCanBeReadAgain() {
        Path to = orderMove();
        broker.service
                .partitions()
                .wiringOf(broker.shards.all().getFirst())
                .environment()
                .files()
                .closeAll();
        broker.disk.limitOpenFiles(0);
        broker.advance(1_000);
        broker.disk.limitOpenFiles(Integer.MAX_VALUE);
        broker.advance(5_000);
        assertThat(broker.partition("topic", 0).log().folder().getParent()).isEqualTo(to);
    }

    /** Starts a broker with one record, and orders the move of its log. Returns the target folder. */
    private Path orderMove() {
        broker = SimulatedBroker.start(1);
        broker.createTopic("topic", 1);
        new Requests(broker).append("topic", 0, Records.batch(broker.nowMs(), "value"));
        Path from = broker.partition("topic", 0).log().folder().getParent();
        Path to = from.resolveSibling(from.endsWith("a") ? "b" : "a");
        broker.service.moves().order(List.of(new ReplicaMoves.Order(PARTITION, to.toString())), codes -> {});
        broker.runKeeper();
        return to;
    }

    private Path moveWithShortageFrom(int first) {
        Path to = orderMove();
        Path folder = broker.partition("topic", 0).log().folder();
        operations = 0;
        boolean[] swaps = {false};
        broker.disk.inject((operation, path) -> {
            swaps[0] |= operation == Operation.RENAME && path.equals(folder);
            if (!swaps[0] && path.startsWith(to) && ++operations == first) {
                broker.disk.limitOpenFiles(0);
            }
            return Optional.empty();
        });
        broker.advance(1_000);
        broker.disk.limitOpenFiles(Integer.MAX_VALUE);
        broker.advance(5_000);
        return to;
    }
}
