package io.ottla.broker.api.share;

import static io.ottla.broker.api.share.SimulatedQueue.ACCEPT;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.share.SimulatedQueue.Worker;
import io.ottla.broker.coordinator.share.StateBroker;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;

/** Base of tests with a real share coordinator. The group starts before five records of partition 0. */
abstract class OnStoredQueue {
    final StateBroker coordinator = StateBroker.withStateTopic();
    final SimulatedQueue queue = new SimulatedQueue(coordinator.broker, Optional.of(coordinator.states));
    final SharePartitionKey key = new SharePartitionKey(SimulatedQueue.GROUP, queue.topicId, 0);

    @BeforeEach
    void fill() {
        queue.append(0, "a", "b", "c", "d", "e");
        initialize(1, 0);
    }

    void initialize(int stateEpoch, long startOffset) {
        coordinator.states.initialize(key, stateEpoch, startOffset, answer -> {});
        queue.broker.settle();
    }

    /** A new worker takes all records, and accepts these. */
    Worker accept(long... offsets) {
        Worker worker = queue.worker(0).fetch();
        for (long offset : offsets) {
            assertThat(worker.acknowledge(offset, ACCEPT).acknowledgeError()).isEqualTo(ErrorCode.NONE);
        }
        return worker;
    }

    /** The records that a new worker gets. */
    List<String> delivered() {
        Worker worker = queue.worker(0).fetch();
        return worker.waits() ? List.of() : worker.acquired();
    }
}
