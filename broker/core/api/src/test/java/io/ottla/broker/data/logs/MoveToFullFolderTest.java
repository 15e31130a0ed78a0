package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.NoPermissionException;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Moves a partition to another folder. One disk operation fails for lack of space or of a permission. */
class MoveToFullFolderTest {
    private static final TopicPartition PARTITION = new TopicPartition("topic", 0);
    private static final int RECORDS = 5;
    private static final int NONE = 0;

    private SimulatedBroker broker;
    private Requests requests;
    private int operations;

    @Test
    void aFullTargetStaysOnlineAndTheLogKeepsAllRecords() {
        assertNothingIsLostAfter(path -> new DiskFullException(path, null));
    }

    @Test
    void aTargetWithoutPermissionStaysOnlineAndTheLogKeepsAllRecords() {
        assertNothingIsLostAfter(path -> new NoPermissionException("write", path, null));
    }

    @Test
    void aLogThatMayNotBeRenamedStaysOnline() {
        Path from = start();
        broker.disk.inject((operation, path) -> operation == Operation.RENAME && path.startsWith(from)
                ? Optional.of(new NoPermissionException("rename", path, null))
                : Optional.empty());
        moveFrom(from);

        assertThat(requests.append("topic", 0, Records.batch(broker.nowMs(), "value"))
                        .errorCode())
                .isEqualTo(ErrorCode.NONE.code());
    }

    /** Repeats the move until each operation in the target folder, except reads and deletions, has failed once. */
    private void assertNothingIsLostAfter(Function<Path, IOException> refusal) {
        moveWithRefused(NONE, refusal);
        int last = operations;
        assertThat(last).isGreaterThan(10);
        for (int refused = 1; refused <= last; refused++) {
            moveWithRefused(refused, refusal);
            assertThat(broker.failures.dirs).as("refused operation %d", refused).isEmpty();
            assertThat(requests.append("topic", 0, Records.batch(broker.nowMs(), "value"))
                            .errorCode())
                    .as("refused operation %d", refused)
                    .isEqualTo(ErrorCode.NONE.code());
            assertThat(broker.partition("topic", 0).log().logEndOffset()).isEqualTo(RECORDS + 1);
        }
    }

    private void moveWithRefused(int refused, Function<Path, IOException> refusal) {
        Path from = start();
        operations = 0;
        broker.disk.inject((operation, path) -> {
            boolean needsRoom = operation != Operation.READ && operation != Operation.DELETE;
            return needsRoom && path.startsWith(targetOf(from)) && ++operations == refused
                    ? Optional.of(refusal.apply(path))
                    : Optional.empty();
        });
        moveFrom(from);
    }

    /** Starts a broker with a few records, and returns their data folder. */
    private Path start() {
        broker = SimulatedBroker.start(1);
        requests = new Requests(broker);
        broker.createTopic("topic", 1);
        for (int i = 0; i < RECORDS; i++) {
            requests.append("topic", 0, Records.batch(broker.nowMs(), "value"));
        }
        return broker.partition("topic", 0).log().folder().getParent();
    }

    private static Path targetOf(Path from) {
        return from.resolveSibling(from.endsWith("a") ? "b" : "a");
    }

    private void moveFrom(Path from) {
        ReplicaMoves.Order order =
                new ReplicaMoves.Order(PARTITION, targetOf(from).toString());
        broker.service.moves().order(List.of(order), codes -> {});
        broker.advance(5_000);
    }
}
