package io.ottla.broker.api.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.OffsetForLeaderEpochRequest;
import io.ottla.wire.message.OffsetForLeaderEpochRequest.OffsetForLeaderPartition;
import io.ottla.wire.message.OffsetForLeaderEpochRequest.OffsetForLeaderTopic;
import io.ottla.wire.message.OffsetForLeaderEpochResponse;
import io.ottla.wire.message.OffsetForLeaderEpochResponse.EpochEndOffset;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests OffsetForLeaderEpoch, which finds the offset where the records of a leader epoch end. */
class OffsetForLeaderEpochTest {
    private final SimulatedBroker broker = SimulatedBroker.start(2);
    private final Requests requests = new Requests(broker);
    private final OffsetForLeaderEpochHandler handler = new OffsetForLeaderEpochHandler(broker.service.partitions());

    private Uuid topicId;

    @BeforeEach
    void fill() {
        topicId = broker.createTopic("topic", 1);
        requests.appendAll("topic", 0, "a", "b");
        broker.elect(topicId, 0, SimulatedBroker.NODE_ID);
        requests.appendAll("topic", 0, "c");
    }

    @Test
    void anEpochEndsWhereTheNextBegins() {
        EpochEndOffset first = ask(4, 0, -1);

        assertThat(first.leaderEpoch()).isZero();
        assertThat(first.endOffset()).isEqualTo(2);
    }

    @Test
    void theCurrentEpochEndsWithTheLog() {
        assertThat(ask(4, 1, 1).leaderEpoch()).isEqualTo(1);
        assertThat(ask(4, 1, 1).endOffset()).isEqualTo(3);
    }

    @Test
    void anUnknownEpochIsAnsweredWithMinusOne() {
        assertThat(ask(4, 9, -1).leaderEpoch()).isEqualTo(-1);
        assertThat(ask(4, 9, -1).endOffset()).isEqualTo(-1);
    }

    @Test
    void anOldOrUnknownCurrentEpochIsRefused() {
        for (int version = 2; version <= 4; version++) {
            assertThat(ErrorCode.forCode(ask(version, 0, 0).errorCode())).isEqualTo(ErrorCode.FENCED_LEADER_EPOCH);
            assertThat(ErrorCode.forCode(ask(version, 0, 7).errorCode())).isEqualTo(ErrorCode.UNKNOWN_LEADER_EPOCH);
        }
    }

    @Test
    void aFutureLeaderAnswersWhenItHearsOfItsEpoch() {
        broker.elect(topicId, 0, 2);

        Answered<OffsetForLeaderEpochResponse> early = broker.send(handler, 4, request(0, 3));
        broker.settle();
        assertThat(early.isAnswered()).isFalse();
        broker.elect(topicId, 0, SimulatedBroker.NODE_ID);

        assertThat(only(early.response()).errorCode()).isZero();
        assertThat(only(early.response()).endOffset()).isEqualTo(2);
    }

    @Test
    void aFollowerRefusesAnUnknownCurrentEpochAfterAWhile() {
        broker.elect(topicId, 0, 2);

        Answered<OffsetForLeaderEpochResponse> early = broker.send(handler, 4, request(0, 3));
        broker.advance(500);

        assertThat(ErrorCode.forCode(only(early.response()).errorCode())).isEqualTo(ErrorCode.UNKNOWN_LEADER_EPOCH);
    }

    private EpochEndOffset ask(int version, int epoch, int currentEpoch) {
        return only(broker.call(handler, version, request(epoch, currentEpoch)));
    }

    private static OffsetForLeaderEpochRequest request(int epoch, int currentEpoch) {
        OffsetForLeaderPartition partition =
                new OffsetForLeaderPartition().partition(0).leaderEpoch(epoch).currentLeaderEpoch(currentEpoch);
        return new OffsetForLeaderEpochRequest()
                .replicaId(-1)
                .topics(List.of(new OffsetForLeaderTopic().topic("topic").partitions(List.of(partition))));
    }

    private static EpochEndOffset only(OffsetForLeaderEpochResponse response) {
        return response.topics().getFirst().partitions().getFirst();
    }
}
