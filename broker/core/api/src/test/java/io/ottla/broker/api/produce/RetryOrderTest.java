package io.ottla.broker.api.produce;

import static io.ottla.wire.api.ErrorCode.NONE;
import static io.ottla.wire.api.ErrorCode.NOT_ENOUGH_REPLICAS;
import static io.ottla.wire.api.ErrorCode.NOT_LEADER_OR_FOLLOWER;
import static io.ottla.wire.api.ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER;
import static io.ottla.wire.api.ErrorCode.UNKNOWN_TOPIC_ID;
import static io.ottla.wire.api.ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import io.ottla.wire.record.metadata.PartitionRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A producer's later batches do not overtake its first one, which the broker has refused for a moment (KAFKA-15591). */
@Guarantee("idempotence")
class RetryOrderTest {
    private static final String TOPIC = ReplicatedTopic.NAME;
    private static final long PRODUCER = 7;
    private static final int BY_ID = 13;

    private final SimulatedBroker broker = SimulatedBroker.start(2);
    private final Requests requests = new Requests(broker);

    private ProduceRequest request(long producerId, int epoch, int sequence) {
        return Requests.produceRequest(
                1,
                TOPIC,
                0,
                Records.records(
                        Records.builder(broker.nowMs(), "v" + sequence).producer(producerId, (short) epoch, sequence)));
    }

    private ErrorCode send(int version, ProduceRequest request) {
        return errorOf(broker.send(requests.produce, version, request));
    }

    private ErrorCode send(int sequence) {
        return send(Requests.PRODUCE, request(PRODUCER, 0, sequence));
    }

    private ErrorCode errorOf(Answered<ProduceResponse> answered) {
        broker.settle();
        return ErrorCode.forCode(answered.response()
                .responses()
                .getFirst()
                .partitionResponses()
                .getFirst()
                .errorCode());
    }

    private void refuseAndCreate(int sequence) {
        assertThat(send(sequence)).isEqualTo(UNKNOWN_TOPIC_OR_PARTITION);
        broker.createTopic(TOPIC, 1);
    }

    private void assertOnlyTheRetryComesFirst() {
        assertThat(send(1)).isEqualTo(OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(send(2)).isEqualTo(OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(List.of(send(0), send(1), send(2))).containsOnly(NONE);
    }

    @Test
    void aBatchForATopicThatWasNotKnownYetComesFirst() {
        assertThat(send(0)).isEqualTo(UNKNOWN_TOPIC_OR_PARTITION);
        refuseAndCreate(1);

        assertOnlyTheRetryComesFirst();
        assertThat(Records.values(requests.read(TOPIC, 0, 0).records())).containsExactly("0:v0", "1:v1", "2:v2");
    }

    @Test
    void aBatchForATopicIdThatWasNotKnownYetComesFirst() {
        Uuid id = new Uuid(5, 5);
        ProduceRequest first = request(PRODUCER, 0, 0);
        first.topicData().getFirst().name("").topicId(id);
        assertThat(send(BY_ID, first)).isEqualTo(UNKNOWN_TOPIC_ID);
        broker.apply(new TopicRecord().name(TOPIC).topicId(id));
        broker.apply(new PartitionRecord()
                .topicId(id)
                .partitionId(0)
                .replicas(List.of(1))
                .isr(List.of(1))
                .leader(1)
                .leaderEpoch(0)
                .partitionEpoch(0));
        broker.publishWithoutSettling();
        broker.settle();

        assertOnlyTheRetryComesFirst();
    }

    @Test
    void aBatchThatWaitsForItsLogIsHeldBackToo() {
        assertThat(send(0)).isEqualTo(UNKNOWN_TOPIC_OR_PARTITION);
        broker.createTopicWithoutSettling(TOPIC, 1);

        assertOnlyTheRetryComesFirst();
    }

    @Test
    void aBatchThatCameBeforeTheLeadComesFirst() {
        ReplicatedTopic topic = new ReplicatedTopic(broker, 1, 1, 2);
        topic.elect(2);
        broker.advance(10_000);
        var first = broker.send(requests.produce, Requests.PRODUCE, request(PRODUCER, 0, 0));
        broker.advance(10_000);
        assertThat(errorOf(first)).isEqualTo(NOT_LEADER_OR_FOLLOWER);
        topic.leadAgain();

        assertOnlyTheRetryComesFirst();
    }

    private void takeOverFromAnotherLeader() {
        ReplicatedTopic topic = new ReplicatedTopic(broker, 1, 1, 2);
        topic.elect(2);
        broker.advance(600_000);
        topic.leadAgain();
    }

    @Test
    void aBatchThatWentToTheFormerLeaderComesFirst() {
        takeOverFromAnotherLeader();

        assertThat(send(1)).isEqualTo(NOT_LEADER_OR_FOLLOWER);
        assertThat(send(2)).isEqualTo(OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(List.of(send(0), send(1), send(2))).containsOnly(NONE);
    }

    private void expireAndTakeOver() {
        ReplicatedTopic topic = new ReplicatedTopic(broker, 1, 1);
        assertThat(send(0)).isEqualTo(NONE);
        broker.partition(TOPIC, 0).log().producers().removeExpired(Long.MAX_VALUE);
        topic.elect(2);
        topic.leadAgain();
    }

    @Test
    void anElectionCostsAnExpiredProducerNoRetry() {
        expireAndTakeOver();

        assertThat(List.of(send(1), send(2))).containsOnly(NONE);
    }

    @Test
    void anExpiredProducersBatchThatWentToTheFormerLeaderComesFirst() {
        expireAndTakeOver();

        assertThat(List.of(send(2), send(1), send(2))).containsExactly(NOT_LEADER_OR_FOLLOWER, NONE, NONE);
    }

    @Test
    void aGapThatNoBatchFillsCostsOneRetryAndOnlySoonAfterAnElection() {
        takeOverFromAnotherLeader();

        assertThat(List.of(send(8), send(8), send(9))).containsExactly(NOT_LEADER_OR_FOLLOWER, NONE, NONE);
        assertThat(send(Requests.PRODUCE, request(PRODUCER + 1, 0, 0))).isEqualTo(NONE);
        broker.advance(121_000);
        assertThat(send(Requests.PRODUCE, request(PRODUCER + 2, 0, 8))).isEqualTo(NONE);
    }

    /** Another broker has led meanwhile, and has got the first batch. */
    @Test
    void aLeaderThatHasMissedTwoElectionsLearnsOfThemFromAFollower() {
        ReplicatedTopic topic = new ReplicatedTopic(broker, 1, 1, 2);

        topic.fetch(ReplicatedTopic.TWO, 0, 2);

        assertThat(List.of(send(1), send(0), send(1))).containsExactly(NOT_LEADER_OR_FOLLOWER, NONE, NONE);
    }

    @Test
    void anElectionCostsNoRetryInTheVersionsOfKafkajs() {
        takeOverFromAnotherLeader();

        assertThat(send(7, request(PRODUCER, 0, 3))).isEqualTo(NONE);
        assertThat(send(8, request(PRODUCER + 1, 0, 3))).isEqualTo(NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void aBatchThatFoundTooFewReplicasComesFirstOnAnyConnection() {
        new ReplicatedTopic(broker, 2, 1);
        assertThat(send(Requests.PRODUCE, request(PRODUCER, 0, 0).acks((short) -1)))
                .isEqualTo(NOT_ENOUGH_REPLICAS);
        broker.reconnect();

        assertOnlyTheRetryComesFirst();
    }

    @Test
    void aProducerGoesOnWithItsSequenceInATopicThatWasCreatedAnew() {
        Uuid id = broker.createTopic(TOPIC, 1);
        assertThat(send(0)).isEqualTo(NONE);
        broker.deleteTopic(id);
        id = broker.createTopic(TOPIC, 1);
        assertThat(send(1)).isEqualTo(NONE);

        broker.deleteTopic(id);
        refuseAndCreate(2);
        assertThat(send(2)).isEqualTo(NONE);
    }

    @Test
    void aRefusalHoldsOnlyForTheNextTopicOfItsName() {
        assertThat(send(0)).isEqualTo(UNKNOWN_TOPIC_OR_PARTITION);
        Uuid id = broker.createTopic(TOPIC, 1);
        broker.advance(1_000);
        broker.deleteTopic(id);
        broker.createTopic(TOPIC, 1);

        assertThat(send(9)).isEqualTo(NONE);
    }

    @Test
    void otherProducersAndEpochsAreNotHeldBack() {
        refuseAndCreate(0);

        assertThat(send(Requests.PRODUCE, request(PRODUCER + 1, 0, 1))).isEqualTo(NONE);
        assertThat(send(Requests.PRODUCE, request(PRODUCER, 1, 1))).isEqualTo(NONE);
    }

    @Test
    void theWaitEndsAfterTwoMinutes() {
        refuseAndCreate(0);
        broker.advance(119_000);
        assertThat(send(1)).isEqualTo(OUT_OF_ORDER_SEQUENCE_NUMBER);

        broker.advance(2_000);
        assertThat(send(1)).isEqualTo(NONE);
    }

    @Test
    void theWaitEndsWhenTheRetryIsRefusedForGood() {
        refuseAndCreate(0);
        broker.setConfig(TOPIC, "cleanup.policy", "compact");
        assertThat(send(0)).isEqualTo(ErrorCode.INVALID_RECORD);
        broker.setConfig(TOPIC, "cleanup.policy", "delete");

        assertThat(send(1)).isEqualTo(NONE);
    }

    @Test
    void theOrderHoldsWhereTheSequenceWrapsAround() {
        refuseAndCreate(Integer.MAX_VALUE);

        assertThat(send(0)).isEqualTo(OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(List.of(send(Integer.MAX_VALUE), send(0))).containsOnly(NONE);
    }

    /** A request with as many other producers as a shard remembers. */
    private ProduceRequest flood(int sequence) {
        ProduceRequest flood = request(PRODUCER, 0, 0);
        flood.topicData()
                .getFirst()
                .partitionData(LongStream.rangeClosed(1, 10_000)
                        .mapToObj(i -> request(PRODUCER + i, 0, sequence)
                                .topicData()
                                .getFirst()
                                .partitionData()
                                .getFirst())
                        .toList());
        return flood;
    }

    @Test
    void aFloodOfUnknownProducersCostsNoSecondRetry() {
        takeOverFromAnotherLeader();
        assertThat(send(8)).isEqualTo(NOT_LEADER_OR_FOLLOWER);
        assertThat(send(Requests.PRODUCE, flood(8))).isEqualTo(NOT_LEADER_OR_FOLLOWER);

        assertThat(send(8)).isEqualTo(NONE);
    }

    @Test
    void aFloodOfRefusalsDisplacesTheOldest() {
        assertThat(send(0)).isEqualTo(UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(send(Requests.PRODUCE, flood(0))).isEqualTo(UNKNOWN_TOPIC_OR_PARTITION);
        broker.createTopic(TOPIC, 1);

        assertThat(send(1)).isEqualTo(NONE);
        assertThat(send(Requests.PRODUCE, request(PRODUCER + 1, 0, 1))).isEqualTo(OUT_OF_ORDER_SEQUENCE_NUMBER);
    }
}
