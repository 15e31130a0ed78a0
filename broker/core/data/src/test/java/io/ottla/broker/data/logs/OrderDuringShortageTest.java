package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.OutOfFilesException;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests orders to move a log to another data folder while the disk is full, or while no more files can be opened. A
 * refused or cancelled move must leave no copy behind.
 */
class OrderDuringShortageTest {
    private final SimulatedBroker broker = SimulatedBroker.start(1);

    @Test
    void aRefusedOrderLeavesNoCopy() throws IOException {
        refuseCopies(broker.disk);
        List<ErrorCode> codes = new ArrayList<>();
        Path to = order(codes);
        broker.runKeeper();

        assertThat(codes).containsExactly(ErrorCode.KAFKA_STORAGE_ERROR);
        assertThat(broker.disk.list(to)).noneMatch(name -> name.endsWith("-future"));
    }

    /**
     * Listing a folder also needs an open file. So the broker cannot empty the copy's folder, and renames it instead.
     */
    @Test
    void anOrderRefusedForLackOfOpenFilesLeavesNoCopy() throws IOException {
        List<ErrorCode> codes = new ArrayList<>();
        Path to = order(codes);
        broker.disk.limitOpenFiles(0);
        broker.runKeeper();
        broker.disk.limitOpenFiles(Integer.MAX_VALUE);

        assertThat(codes).containsExactly(ErrorCode.KAFKA_STORAGE_ERROR);
        assertThat(broker.disk.list(to)).noneMatch(name -> name.endsWith("-future"));
    }

    @Test
    void theCopyOfACancelledMoveIsRemovedWhenFilesCanBeOpenedAgain() throws IOException {
        Path to = order(new ArrayList<>());
        broker.runKeeper();
        Path from = folderOf(broker);
        broker.disk.inject((operation, path) -> operation == Operation.FORCE && path.equals(from)
                ? Optional.of(new OutOfFilesException(path, null))
                : Optional.empty());
        orderTo(from, new ArrayList<>());
        broker.advance(1_000);
        broker.disk.heal();
        broker.advance(3_000);

        assertThat(folderOf(broker)).isEqualTo(from);
        assertThat(broker.disk.list(to)).noneMatch(name -> name.endsWith("-future"));
    }

    @Test
    void aMoveOrderedBeforeARestartGoesOnWhenThereIsRoom() {
        Path to = order(new ArrayList<>());
        broker.runKeeper();
        SimulatedDisk left = broker.disk.afterKill();
        refuseCopies(left);
        SimulatedBroker next = broker.startAgain(left);
        next.advance(5_000);
        assertThat(folderOf(next)).isNotEqualTo(to);

        left.heal();
        next.advance(5_000);

        assertThat(folderOf(next)).isEqualTo(to);
    }

    /** Creates a topic, and orders the move of its log. Returns the target. */
    private Path order(List<ErrorCode> codes) {
        broker.createTopic("topic", 1);
        Path from = folderOf(broker);
        Path to = from.resolveSibling(from.endsWith("a") ? "b" : "a");
        orderTo(to, codes);
        return to;
    }

    private void orderTo(Path to, List<ErrorCode> codes) {
        ReplicaMoves.Order order = new ReplicaMoves.Order(new TopicPartition("topic", 0), to.toString());
        broker.service.moves().order(List.of(order), codes::addAll);
    }

    private static Path folderOf(SimulatedBroker broker) {
        return broker.partition("topic", 0).log().folder().getParent();
    }

    private static void refuseCopies(SimulatedDisk disk) {
        disk.inject((operation, path) ->
                operation == Operation.WRITE && path.toString().contains("-future")
                        ? Optional.of(new DiskFullException(path, null))
                        : Optional.empty());
    }
}
