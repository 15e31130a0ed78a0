package io.ottla.broker.api.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.share.SimulatedQueue.Worker;
import io.ottla.broker.data.share.state.ShareStates;
import org.junit.jupiter.api.Test;

/** A share partition may outlast the group's members: a worker that hangs keeps its session, and letters may wait. */
class LingeringShareTest extends OnStoredQueue {
    @Test
    void aNewWorkerFollowsAReset() {
        accept(0, 1, 2, 3, 4);
        initialize(2, 1);

        assertThat(delivered()).containsExactly("0:1-4 x1");
    }

    @Test
    void aGroupThatIsCreatedAgainInheritsNothing() {
        accept(0, 1, 2, 3, 4);
        coordinator.states.delete(key, answer -> {});
        queue.set("share.auto.offset.reset", "earliest");
        initialize(1, ShareStates.UNKNOWN);

        assertThat(delivered()).containsExactly("0:0-4 x1");
    }

    @Test
    void aNewWorkerLeavesTheLocksOfOthersAlone() {
        accept(0);

        assertThat(delivered()).isEmpty();
    }

    @Test
    void aWaitingLetterIsOrderedOnceWhileWorkersComeAndGo() {
        queue.set("errors.deadletterqueue.topic.name", "dlq.orders");
        accept(1, 2, 3, 4).acknowledge(0, SimulatedQueue.REJECT).disconnect();
        for (int i = 0; i < 3; i++) {
            Worker worker = queue.worker(0).fetch();
            queue.broker.advance(3_000);
            worker.disconnect();
        }
        queue.append(0, "f");

        assertThat(queue.letters).hasSize(1);
        assertThat(delivered()).containsExactly("0:5-5 x1");
    }

    @Test
    void aResetIsFollowedWhileALetterWaits() {
        queue.set("errors.deadletterqueue.topic.name", "dlq.orders");
        accept(1, 2, 3, 4).acknowledge(0, SimulatedQueue.REJECT).disconnect();
        initialize(2, 3);

        assertThat(delivered()).containsExactly("0:3-4 x1");
    }
}
