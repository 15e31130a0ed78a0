package io.ottla.broker.api.fetch;

import static io.ottla.broker.api.ReplicatedTopic.THREE;
import static io.ottla.broker.api.ReplicatedTopic.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.fetchsession.FetchPartition;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import org.junit.jupiter.api.Test;

/** Broker 2 has the only record, and waits in a session. Then the fetch of broker 3 commits the record. */
class CommitsInFollowerSessionsTest {
    private static final int WAIT_MS = 500;

    private final ReplicatedTopic topic = new ReplicatedTopic(SimulatedBroker.start(2), 1, 1, 2, 3);

    private Answered<FetchResponse> waitThroughACommit(long knownHighWatermark) {
        topic.produce("a");
        topic.broker.settle();
        FetchRequest request = topic.fetchRequest(TWO, 1).sessionEpoch(0);
        request.topics().getFirst().partitions().getFirst().highWatermark(knownHighWatermark);
        int sessionId = topic.broker
                .call(topic.requests.fetch, ReplicatedTopic.FETCH, request)
                .sessionId();
        request.sessionId(sessionId).sessionEpoch(1).maxWaitMs(WAIT_MS);
        Answered<FetchResponse> waiting = topic.broker.send(topic.requests.fetch, ReplicatedTopic.FETCH, request);
        topic.broker.settle();
        assertThat(waiting.isAnswered()).isFalse();
        topic.fetch(THREE, 1);
        return waiting;
    }

    @Test
    void aFollowerThatNamesItsHighWatermarkIsToldAtOnce() {
        Answered<FetchResponse> waiting = waitThroughACommit(0);

        assertThat(Requests.only(waiting.response()).highWatermark()).isEqualTo(1);
    }

    @Test
    void anotherFollowerIsToldWhenItsTimeIsUp() {
        Answered<FetchResponse> waiting = waitThroughACommit(FetchPartition.NOT_TOLD);
        assertThat(waiting.isAnswered()).isFalse();

        topic.broker.advance(WAIT_MS);

        assertThat(Requests.only(waiting.response()).highWatermark()).isEqualTo(1);
    }

    @Test
    void theNextRecordStillEndsTheWait() {
        Answered<FetchResponse> waiting = waitThroughACommit(FetchPartition.NOT_TOLD);

        topic.produce("b");
        topic.broker.settle();

        assertThat(Records.values(Requests.only(waiting.response()).records())).containsExactly("1:b");
    }
}
