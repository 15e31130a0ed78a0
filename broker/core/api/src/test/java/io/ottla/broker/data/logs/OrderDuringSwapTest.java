package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * While a log moves to another data folder, the broker gets new orders to move the log. In the end, the log must be in
 * the folder that the last order names.
 *
 * <p>Two threads take part in a move. The shard swaps the log for its copy in the other folder. The keeper, which owns
 * the data folders, hears of the swap later. Some orders come between these two moments.
 */
class OrderDuringSwapTest {
    private static final TopicPartition PARTITION = new TopicPartition("topic", 0);
    private static final Path A = Path.of("/data/a").toAbsolutePath();
    private static final Path B = Path.of("/data/b").toAbsolutePath();
    private static final int STEPS = 10;

    private SimulatedBroker broker;

    @Test
    void anOrderToMoveBackIsCarriedOut() {
        assertLastOrderDecides(A);
    }

    @Test
    void anOrderToMoveBackIsForgottenAfterTheNextOrder() {
        assertLastOrderDecides(A, B);
    }

    /**
     * Begins a move from A to B, and gives the orders after some steps of the move. Repeats this with 0 to 9 steps. In
     * one of these runs, the swap comes just after the orders.
     */
    private void assertLastOrderDecides(Path... orders) {
        int swaps = 0;
        for (int stepsBefore = 0; stepsBefore < STEPS; stepsBefore++) {
            beginMove();
            for (int i = 0; i < stepsBefore; i++) {
                step();
            }
            Path from = folder();
            List<ErrorCode> codes = new ArrayList<>();
            for (Path dir : orders) {
                order(dir, codes);
            }
            step();
            swaps += folder().equals(from) ? 0 : 1;
            broker.advance(5_000);

            assertThat(codes).hasSize(orders.length).containsOnly(ErrorCode.NONE);
            assertThat(broker.failures.dirs).isEmpty();
            assertThat(folder()).as("ordered after %d steps", stepsBefore).isEqualTo(orders[orders.length - 1]);
        }
        assertThat(swaps).isEqualTo(1);
    }

    private void beginMove() {
        broker = SimulatedBroker.start(1);
        broker.createTopic("topic", 1);
        new Requests(broker).append("topic", 0, Records.batch(broker.nowMs(), "value"));
        assertThat(folder()).isEqualTo(A);
        order(B, new ArrayList<>());
        broker.runKeeper();
    }

    /** Lets the shard and the copying threads work, but not the keeper. */
    private void step() {
        broker.advanceShardsOnly(100);
        broker.runCopies();
    }

    private void order(Path dir, List<ErrorCode> codes) {
        broker.service.moves().order(List.of(new ReplicaMoves.Order(PARTITION, dir.toString())), codes::addAll);
    }

    private Path folder() {
        return broker.partition("topic", 0).log().folder().getParent();
    }
}
