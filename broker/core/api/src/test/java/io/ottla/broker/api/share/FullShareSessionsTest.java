package io.ottla.broker.api.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Share sessions count against the budget for state. */
class FullShareSessionsTest {
    private static final int LIMIT_BYTES = 1 << 20;
    private static final String LONG_ID = "g".repeat(30_000);

    private final StateBudget budget = new StateBudget(LIMIT_BYTES, kind -> {});
    private final SimulatedQueue queue = new SimulatedQueue(SimulatedBroker.start(2), Optional.empty(), budget);

    private SimulatedQueue.Worker opened() {
        SimulatedQueue.Worker worker = queue.worker()
                .fetch(request -> request.groupId(LONG_ID).maxRecords(0).maxWaitMs(0));
        queue.broker.advance(100);
        return worker;
    }

    private static ErrorCode errorOf(SimulatedQueue.Worker worker) {
        return ErrorCode.forCode(worker.last.response().errorCode());
    }

    @Test
    void sessionsAreRefusedAtTheLimitUntilOthersEnd() {
        queue.append(0, "a");
        SimulatedQueue.Worker early = queue.worker(0).fetch(request -> request.maxRecords(0));
        List<SimulatedQueue.Worker> late = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            late.add(opened());
        }
        assertThat(errorOf(late.getLast())).isEqualTo(ErrorCode.SHARE_SESSION_LIMIT_REACHED);
        assertThat(budget.usedBytes(StateKind.SESSIONS)).isBetween(LIMIT_BYTES * 9L / 10, (long) LIMIT_BYTES);
        assertThat(early.fetch().acquired()).hasSize(1);

        late.forEach(SimulatedQueue.Worker::disconnect);
        early.disconnect();

        assertThat(budget.usedBytes(StateKind.SESSIONS)).isZero();
        assertThat(errorOf(opened())).isEqualTo(ErrorCode.NONE);
    }
}
