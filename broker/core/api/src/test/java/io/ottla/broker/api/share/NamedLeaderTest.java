package io.ottla.broker.api.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.share.SimulatedQueue.Worker;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ShareAcknowledgeResponse;
import io.ottla.wire.message.ShareFetchResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Beside an error, an answer names the real leader or none. franz-go moves to any broker that is named there. */
class NamedLeaderTest {
    private static final List<Integer> NOBODY = List.of(-1, -1);
    private static final int AFTER_THE_LOCK_MS = 31_000;

    private final SimulatedQueue queue = new SimulatedQueue();

    private Worker holder() {
        queue.append(0, "a");
        return queue.worker(0).fetch();
    }

    private static List<Integer> leaderIn(ShareFetchResponse.PartitionData answer) {
        return List.of(answer.currentLeader().leaderId(), answer.currentLeader().leaderEpoch());
    }

    private static List<Integer> leaderIn(ShareAcknowledgeResponse.PartitionData answer) {
        return List.of(answer.currentLeader().leaderId(), answer.currentLeader().leaderEpoch());
    }

    @Test
    void aLateAcknowledgementNamesNobody() {
        Worker worker = holder();
        queue.broker.advance(AFTER_THE_LOCK_MS);

        var answer = worker.acceptAlone(0);

        assertThat(answer.errorCode()).isEqualTo(ErrorCode.INVALID_RECORD_STATE.code());
        assertThat(leaderIn(answer)).isEqualTo(NOBODY);
    }

    @Test
    void aLateAcknowledgementInAFetchNamesNobody() {
        Worker worker = holder();
        queue.broker.advance(AFTER_THE_LOCK_MS);

        worker.acknowledge(0, SimulatedQueue.ACCEPT);

        assertThat(worker.acknowledgeError()).isEqualTo(ErrorCode.INVALID_RECORD_STATE);
        assertThat(leaderIn(worker.answers().getFirst())).isEqualTo(NOBODY);
    }

    @Test
    void aFetchOfAnUnknownPartitionNamesNobody() {
        Worker worker = queue.worker(7).fetch();

        assertThat(worker.fetchError()).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(leaderIn(worker.answers().getFirst())).isEqualTo(NOBODY);
    }

    @Test
    void aFailedLoadNamesNobody() {
        queue.states.error = ErrorCode.INVALID_REQUEST;

        Worker worker = holder();
        queue.broker.advance(SimulatedQueue.WAIT_MS);

        assertThat(worker.fetchError()).isEqualTo(ErrorCode.UNKNOWN_SERVER_ERROR);
        assertThat(leaderIn(worker.answers().getFirst())).isEqualTo(NOBODY);
    }

    @Test
    void anAcknowledgementAtAFormerLeaderNamesTheNewOne() {
        Worker worker = holder();
        queue.broker.elect(queue.topicId, 0, 2);

        assertThat(leaderIn(worker.acceptAlone(0))).containsExactly(2, 1);
        assertThat(leaderIn(
                        worker.acknowledge(0, SimulatedQueue.ACCEPT).answers().getFirst()))
                .containsExactly(2, 1);
    }
}
