package io.ottla.broker.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.replica.FollowerId;
import io.ottla.wire.message.FetchResponse;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A follower that is out of sync asks for history while the disk's background work pauses. */
class PacedFollowerFetchTest {
    private static final int READS = 10;

    private final SimulatedBroker broker = SimulatedBroker.start(1);

    private ReplicatedTopic coldTopic(int minInSync) {
        ReplicatedTopic topic = new ReplicatedTopic(broker, minInSync, 1, 3);
        for (int i = 0; i < 60; i++) {
            broker.call(
                    topic.requests.produce,
                    Requests.PRODUCE,
                    Requests.produceRequest(
                            1, ReplicatedTopic.NAME, 0, Records.batch(broker.nowMs(), "x".repeat(64 << 10))));
        }
        topic.fetch(ReplicatedTopic.THREE, 60);
        topic.decide(1);
        topic.partition().log().share().noteCongested();
        return topic;
    }

    private boolean isAnsweredAtOnce(ReplicatedTopic topic, FollowerId reader, long offset) {
        topic.partition().log().coldReads().distrust();
        Answered<FetchResponse> fetch = topic.sendFetch(reader, offset, 0);
        broker.settle();
        return fetch.isAnswered();
    }

    @Test
    void aReplayDoesNotQueueBehindPacedCopies() {
        ReplicatedTopic topic = coldTopic(1);
        IntStream.range(0, READS).forEach(offset -> isAnsweredAtOnce(topic, ReplicatedTopic.TWO, offset));

        assertThat(isAnsweredAtOnce(topic, ReplicatedTopic.TWO, READS)).isFalse();
        assertThat(isAnsweredAtOnce(topic, SessionClient.CONSUMER, 0)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void itIsPacedUnlessWritesNeedIt(int minInSync, boolean isNeeded) {
        ReplicatedTopic topic = coldTopic(minInSync);

        assertThat(IntStream.range(0, READS).allMatch(offset -> isAnsweredAtOnce(topic, ReplicatedTopic.TWO, offset)))
                .isEqualTo(isNeeded);
    }
}
