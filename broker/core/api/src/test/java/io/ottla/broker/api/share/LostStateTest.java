package io.ottla.broker.api.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.part.PartitionSet;
import io.ottla.broker.coordinator.group.share.StateCalls;
import io.ottla.broker.coordinator.group.share.StateJob;
import io.ottla.broker.data.share.state.ShareStates;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A group with {@code share.auto.offset.reset=latest} skips no record when its stored state is lost. */
class LostStateTest extends OnStoredQueue {
    @BeforeEach
    void loseAndRestoreTheState() {
        queue.set("share.auto.offset.reset", "latest");
        coordinator.states.delete(key, answer -> {});
        queue.broker.settle();
        PartitionSet.Builder partitions = new PartitionSet.Builder();
        partitions.add(key.topicId(), key.partition());
        var check = new StateJob.Check(new StateJob.Restoration(key.groupId(), partitions.build()));
        StateCalls.start(check, coordinator.states, result -> {});
        queue.broker.settle();
    }

    @Test
    void theGroupStartsAtTheOldestRecord() {
        queue.broker.partition(SimulatedQueue.TOPIC, 0).log().advanceLogStartOffset(2);

        assertThat(delivered()).containsExactly("0:2-4 x1");
    }

    @Test
    void aRepeatedRestorationKeepsTheProgress() {
        accept(0, 1).disconnect();

        initialize(ShareStates.RESTORED_EPOCH, 0);

        assertThat(delivered()).containsExactly("0:2-4 x2");
    }
}
