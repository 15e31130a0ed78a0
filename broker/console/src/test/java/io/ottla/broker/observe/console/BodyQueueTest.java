package io.ottla.broker.observe.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class BodyQueueTest {
    private static final int MIB = 1 << 20;

    /** Has room for 2 MiB. */
    private final BodyQueue queue = new BodyQueue(64L * MIB);

    @Test
    void aLargeBodyWaitsForRoomAndASmallOneDoesNot() throws Exception {
        int first = queue.enter(MIB);
        assertThat(queue.enter(MIB)).isEqualTo(MIB);
        FutureTask<Integer> third = new FutureTask<>(() -> queue.enter(MIB));
        Thread thread = Thread.ofPlatform().start(third);
        while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }

        assertThat(third).isNotDone();
        assertThat(queue.enter(1_000)).isZero();
        queue.leave(first);
        assertThat(third.get()).isEqualTo(MIB);
    }

    @Test
    void aHugeBodyLeavesRoomForOthers() throws InterruptedException {
        assertThat(queue.enter(8 * MIB)).isEqualTo(MIB);
        assertThat(queue.enter(MIB)).isEqualTo(MIB);
    }
}
