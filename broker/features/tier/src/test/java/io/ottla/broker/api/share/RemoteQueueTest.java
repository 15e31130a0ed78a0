package io.ottla.broker.api.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.share.state.ShareState;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.tier.read.RemoteSide;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A share group gets records that are in the bucket alone. */
class RemoteQueueTest {
    private final SimulatedQueue queue =
            new SimulatedQueue(SimulatedBroker.start(1, RemoteSide.SETTINGS), Optional.empty());
    private final RemoteSide remote = new RemoteSide(queue.broker);

    @ParameterizedTest
    @CsvSource({"earliest, 0:0-2 x1", "by_duration:PT30S, 0:1-2 x1"})
    void aWorkerWaitsForTheDownload(String reset, String acquired) {
        queue.set("share.auto.offset.reset", reset);
        queue.states.stored = new ShareState(1, ShareStates.UNKNOWN, List.of());
        queue.append(0, "a");
        queue.broker.advanceByOneStep(60_000);
        queue.append(0, "b", "c");
        remote.moveAll(SimulatedQueue.TOPIC, 0);

        SimulatedQueue.Worker worker = queue.worker(0).fetch();
        assertThat(worker.waits()).isTrue();
        remote.work();

        assertThat(worker.acquired()).containsExactly(acquired);
        assertThat(Records.values(worker.answers().getFirst().records())).endsWith("1:b", "2:c");
    }

    @Test
    void aNewLeaderEndsTheWaitForTheDownload() {
        queue.append(0, "a");
        remote.moveAll(SimulatedQueue.TOPIC, 0);
        SimulatedQueue.Worker worker = queue.worker(0).fetch();
        assertThat(worker.waits()).isTrue();

        queue.broker.elect(queue.topicId, 0, 2);

        assertThat(worker.fetchError()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }
}
