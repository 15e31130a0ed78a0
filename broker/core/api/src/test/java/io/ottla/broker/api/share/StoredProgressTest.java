package io.ottla.broker.api.share;

import static io.ottla.broker.api.share.SimulatedQueue.ACCEPT;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.share.SimulatedQueue.Worker;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.share.state.ShareState;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.data.share.state.StateBatch;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How a leader reads and writes the stored state of a share partition. */
class StoredProgressTest {
    private final SimulatedQueue queue = new SimulatedQueue();
    private final FakeStates states = queue.states;

    @BeforeEach
    void appendThreeRecords() {
        queue.append(0, "a", "b", "c");
    }

    private Worker holderOfOne() {
        return queue.worker(0).fetch(request -> request.maxRecords(1));
    }

    @Test
    void acknowledgementsWaitForTheirWriteAndShareTheNext() {
        List<Worker> workers = List.of(holderOfOne(), holderOfOne(), holderOfOne());
        states.hold();
        for (int offset = 0; offset < 3; offset++) {
            assertThat(workers.get(offset).acknowledge(offset, ACCEPT).waits()).isTrue();
        }

        queue.letStatesAnswer();

        assertThat(workers).map(Worker::acknowledgeError).containsOnly(ErrorCode.NONE);
        assertThat(states.writes).hasSize(2);
    }

    @Test
    void workersThatComeDuringTheReadWaitForIt() {
        states.hold();
        List<Worker> workers = List.of(holderOfOne(), holderOfOne());
        assertThat(workers).allMatch(Worker::waits);

        queue.letStatesAnswer();

        assertThat(workers).flatMap(Worker::acquired).containsExactlyInAnyOrder("0:0-0 x1", "0:1-1 x1");
        assertThat(states.readEpochs).hasSize(1);
    }

    @Test
    void aFetchOutwaitsAMissingCoordinator() {
        states.error = ErrorCode.COORDINATOR_NOT_AVAILABLE;
        assertThat(queue.worker(0).fetch(request -> request.maxWaitMs(0)).answers())
                .isEmpty();
        Worker worker = holderOfOne();

        states.error = ErrorCode.NONE;
        queue.broker.advance(1_000);

        assertThat(worker.acquired()).containsExactly("0:0-0 x1");
    }

    @Test
    void aMissingStateIsReportedAfterTheWait() {
        states.error = ErrorCode.INVALID_REQUEST;
        Worker worker = queue.worker(0).fetch(request -> request.maxWaitMs(100));
        assertThat(worker.waits()).isTrue();

        queue.broker.advance(100);

        assertThat(worker.fetchError()).isEqualTo(ErrorCode.UNKNOWN_SERVER_ERROR);
    }

    @Test
    void aFailedAcknowledgementCanBeRepeated() {
        Worker worker = holderOfOne();
        states.error = ErrorCode.COORDINATOR_NOT_AVAILABLE;
        assertThat(worker.acknowledge(0, ACCEPT).acknowledgeError()).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);

        states.error = ErrorCode.NONE;
        worker.acknowledge(0, ACCEPT);
        queue.broker.advance(1_000);

        assertThat(worker.acknowledgeError()).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void aFencedLeaderReadsTheStateAgain() {
        Worker worker = holderOfOne();
        states.error = ErrorCode.FENCED_STATE_EPOCH;
        assertThat(worker.acknowledge(0, ACCEPT).acknowledgeError()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);

        states.error = ErrorCode.NONE;
        states.stored = new ShareState(2, 2, List.of());

        assertThat(worker.fetch().acquired()).containsExactly("0:2-2 x1");
    }

    @Test
    void aNewLeaderEpochRefusesWaitingAcknowledgements() {
        Worker worker = holderOfOne();
        states.hold();
        worker.acknowledge(0, ACCEPT);

        queue.broker.elect(queue.topicId, 0, SimulatedBroker.NODE_ID);
        queue.letStatesAnswer();

        assertThat(worker.acknowledgeError()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        worker.fetch();
        assertThat(states.readEpochs).containsExactly(0, 1);
    }

    @Test
    void theNextWorkerReadsTheStateAfterTheWritesOfTheLastOne() {
        Worker worker = holderOfOne();
        states.hold();
        worker.disconnect();
        Worker next = holderOfOne();
        queue.broker.advance(10_000);
        states.stored = new ShareState(2, 2, List.of());

        queue.letStatesAnswer();

        assertThat(next.acquired()).containsExactly("0:2-2 x1");
    }

    @Test
    void theStartInAnEmptyPartitionIsStoredBeforeItsFirstDelivery() {
        states.stored = new ShareState(1, ShareStates.UNKNOWN, List.of());
        Worker worker = queue.worker(1).fetch();
        assertThat(states.writes).isEmpty();
        states.hold();

        queue.append(1, "a");

        assertThat(worker.waits()).isTrue();
        queue.letStatesAnswer();
        assertThat(worker.acquired()).containsExactly("1:0-0 x1");
    }

    @Test
    void aBackOffRunsOnWhileTheGroupHasNoWorkers() {
        queue.set("ottla.share.retry.backoff.ms", "1000");
        holderOfOne().disconnect();
        states.stored = new ShareState(1, 0, states.writes.getLast().batches());

        queue.broker.advance(1_000);

        assertThat(holderOfOne().acquired()).containsExactly("0:0-0 x2");
    }

    @Test
    void aStuckDeadLetterDoesNotHoldUpTheNextWorker() {
        queue.set("errors.deadletterqueue.topic.name", "dlq.orders");
        holderOfOne().acknowledge(0, SimulatedQueue.REJECT).disconnect();
        states.stored = new ShareState(1, 0, states.writes.getLast().batches());
        Worker next = holderOfOne();

        assertThat(next.acquired()).containsExactly("0:1-1 x1");
        assertThat(queue.letters).hasSize(1);
    }

    @Test
    void aDeadLetterIsFinishedAndCountedAfterTheLastWorkerHasLeft() {
        queue.set("errors.deadletterqueue.topic.name", "dlq.orders");
        holderOfOne().acknowledge(0, SimulatedQueue.REJECT).disconnect();
        assertThat(states.writes.getLast().startOffset()).isZero();

        queue.letters.getFirst().run();
        queue.broker.settle();

        assertThat(states.writes).hasSize(2);
        assertThat(queue.figures().getFirst().counts().deadLetters()).isEqualTo(1);
    }

    @Test
    void lettersThatWereNotWrittenAreCounted() {
        queue.set("errors.deadletterqueue.topic.name", "dlq.orders");
        states.stored = new ShareState(1, 0, List.of(new StateBatch(0, 2, (byte) 3, (short) 1)));
        queue.worker(0).fetch();

        queue.letters.getFirst().run();
        queue.broker.settle();

        assertThat(queue.figures().getFirst().counts().droppedLetters()).isEqualTo(2);
    }
}
