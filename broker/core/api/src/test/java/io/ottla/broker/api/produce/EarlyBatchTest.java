package io.ottla.broker.api.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ProduceResponse;
import io.ottla.wire.message.ProduceResponse.PartitionProduceResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests early batches: a partition's new leader gets them before it knows that it leads. They wait for this news.
 *
 * <p>At the start of each test, broker 2 has led the partition for several minutes, so all producers know this leader.
 * If a batch then reaches the tested broker, it is a sign of a newer election.
 */
class EarlyBatchTest {
    private static final int OTHER = 2;

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Requests requests = new Requests(broker);
    private Uuid topic;

    @BeforeEach
    void follow() {
        topic = broker.createTopic("topic", 1);
        broker.elect(topic, 0, OTHER);
        broker.advance(400_000);
    }

    private Answered<ProduceResponse> send(String value) {
        return broker.send(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(1, "topic", 0, Records.batch(broker.nowMs(), value)));
    }

    private Answered<ProduceResponse> produce(String value) {
        Answered<ProduceResponse> answered = send(value);
        broker.settle();
        return answered;
    }

    private static PartitionProduceResponse only(Answered<ProduceResponse> answered) {
        return answered.response().responses().getFirst().partitionResponses().getFirst();
    }

    private static ErrorCode errorOf(Answered<ProduceResponse> answered) {
        return ErrorCode.forCode(only(answered).errorCode());
    }

    @Test
    void earlyBatchesAreWrittenWhenTheBrokerHearsThatItLeads() {
        Answered<ProduceResponse> early = produce("a");
        assertThat(early.isAnswered()).isFalse();

        broker.elect(topic, 0, SimulatedBroker.NODE_ID);

        assertThat(errorOf(early)).isEqualTo(ErrorCode.NONE);
        assertThat(only(early).baseOffset()).isZero();
    }

    @Test
    void earlyBatchesKeepTheirPlaceBeforeLaterOnes() {
        Answered<ProduceResponse> first = produce("a");
        Answered<ProduceResponse> second = produce("b");

        broker.electWithoutSettling(topic, 0, SimulatedBroker.NODE_ID);
        broker.runKeeper();
        Answered<ProduceResponse> third = send("c");
        broker.settle();

        assertThat(only(first).baseOffset()).isZero();
        assertThat(only(second).baseOffset()).isEqualTo(1);
        assertThat(only(third).baseOffset()).isEqualTo(2);
    }

    @Test
    void earlyBatchesAreRefusedAtOnceWhenYetAnotherBrokerLeads() {
        Answered<ProduceResponse> early = produce("a");

        broker.elect(topic, 0, 3);

        assertThat(errorOf(early)).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void earlyBatchesAreRefusedWhenNoElectionFollowsInTime() {
        Answered<ProduceResponse> outdated = produce("a");

        broker.advance(500);

        assertThat(errorOf(outdated)).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void earlyBatchesAreRefusedWhenTheTopicIsDeletedMeanwhile() {
        Answered<ProduceResponse> early = produce("a");

        broker.deleteTopic(topic);
        broker.advance(500);

        assertThat(errorOf(early)).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    }

    /** Here, the producer's metadata is outdated, not the broker's. */
    @Test
    void batchesAreRefusedAtOnceIfThisBrokerLedUntilRecently() {
        broker.elect(topic, 0, SimulatedBroker.NODE_ID);
        broker.elect(topic, 0, OTHER);
        broker.advance(60_000);

        assertThat(errorOf(produce("a"))).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }
}
