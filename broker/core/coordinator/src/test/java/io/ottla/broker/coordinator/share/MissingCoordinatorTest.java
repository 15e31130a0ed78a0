package io.ottla.broker.coordinator.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.share.state.StateWrite;
import io.ottla.controller.decide.ApiError;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that calls wait for a share coordinator, but not for ever. */
class MissingCoordinatorTest {
    private final StateBroker stored = new StateBroker();
    private final List<ErrorCode> answers = new ArrayList<>();

    private void initialize(int partition) {
        stored.states.initialize(stored.key(partition), 1, 0, answer -> answers.add(answer.error()));
    }

    @Test
    void theFirstCallsCreateTheTopicOnceAndEndSoonAfterIt() {
        initialize(0);
        initialize(1);
        stored.broker.advance(40);
        stored.createStateTopic();
        stored.broker.advance(10);

        assertThat(stored.creations).hasSize(1);
        assertThat(answers).containsExactly(ErrorCode.NONE, ErrorCode.NONE);
    }

    @Test
    void aRefusedCreationIsTriedAgain() {
        initialize(0);
        stored.creations.getFirst().refused(new ApiError(ErrorCode.INVALID_REPLICATION_FACTOR, "too few brokers"));
        stored.broker.advance(10);

        assertThat(stored.creations).hasSize(2);
    }

    @Test
    void aCallOutlastsTheSessionOfASilentBrokerAndThenFails() {
        stored.createStateTopic();
        stored.resign();
        initialize(0);
        stored.states.read(stored.key(0), 0, answer -> answers.add(answer.error()));
        stored.states.write(
                stored.key(0), new StateWrite(1, 0, 0, 0, List.of()), answer -> answers.add(answer.error()));
        stored.states.summary(stored.key(0), answer -> answers.add(answer.error()));
        stored.states.delete(stored.key(0), answer -> answers.add(answer.error()));

        stored.broker.advance(12_000);
        assertThat(answers).isEmpty();

        stored.broker.advance(12_000);
        assertThat(answers).hasSize(5).containsOnly(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    void aStoppingBrokerWaitsNoLonger() {
        initialize(0);
        stored.broker.advance(40);

        stored.states.stopRepeating();
        stored.broker.advance(10);

        assertThat(answers).containsExactly(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    }
}
