package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.share.Claim;
import io.ottla.storage.budget.Sender;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class BodyQueueTest {
    private static final int MIB = 1 << 20;
    private static final Sender ANN = Sender.ofUser("User:ann");

    /** Has room for 2 MiB. */
    private final BodyQueue queue = new BodyQueue(64L * MIB, "bodies");

    @Test
    void aLargeBodyWaitsForRoomAndNeitherASmallOneNorAnotherUsersDoes() throws Exception {
        Claim first = queue.enter(ANN, MIB).orElseThrow();
        assertThat(queue.enter(ANN, MIB)).isPresent();
        FutureTask<Optional<Claim>> third = new FutureTask<>(() -> queue.enter(ANN, MIB));
        Thread thread = Thread.ofPlatform().start(third);
        while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }

        assertThat(third).isNotDone();
        assertThat(queue.enter(ANN, 1_000)).isEmpty();
        queue.enter(Sender.ofUser("User:bob"), MIB / 4).orElseThrow().close();
        first.close();
        assertThat(third.get()).isPresent();
    }

    @Test
    void aHugeBodyLeavesRoomForOthers() throws Exception {
        assertThat(queue.enter(ANN, 8 * MIB)).isPresent();
        assertThat(queue.enter(ANN, MIB)).isPresent();
    }
}
