package io.ottla.broker.api.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.share.state.StateWrite;
import java.util.List;
import org.junit.jupiter.api.Test;

/** After a power failure or an unclean election, new records may have the offsets of records that are done. */
class ShortenedLogTest extends OnStoredQueue {
    private void electLeaderWith(long endOffset) {
        queue.broker.elect(queue.topicId, 0, -1);
        queue.broker.partition(SimulatedQueue.TOPIC, 0).log().truncateTo(endOffset, queue.broker.nowMs());
        queue.broker.elect(queue.topicId, 0, SimulatedBroker.NODE_ID);
        coordinator.reload();
    }

    @Test
    void newRecordsBelowTheStartOffsetAreDelivered() {
        accept(0, 1, 2, 3, 4);
        electLeaderWith(3);
        queue.append(0, "x", "y", "z");

        assertThat(delivered()).containsExactly("0:3-5 x1");
    }

    @Test
    void onlyTheLostRecordsAreForgottenAndOnlyOnce() {
        accept(1, 2, 3, 4);
        electLeaderWith(3);
        queue.append(0, "x", "y");
        accept(3);
        electLeaderWith(5);

        assertThat(delivered()).containsExactly("0:0-0 x1", "0:4-4 x1");
    }

    @Test
    void aResetToTheRecordsOfALaterLeaderStays() {
        accept(0);
        electLeaderWith(5);
        queue.append(0, "f", "g");
        initialize(2, 6);

        assertThat(delivered()).containsExactly("0:6-6 x1");
    }

    @Test
    void aStartThatKafkaHasWrittenStays() {
        accept(0);
        electLeaderWith(5);
        queue.append(0, "f", "g");
        coordinator.states.write(key, new StateWrite(1, 0, 6, 0, List.of()), answer -> {});

        assertThat(delivered()).containsExactly("0:6-6 x1");
    }
}
