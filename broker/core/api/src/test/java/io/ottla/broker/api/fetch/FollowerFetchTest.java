package io.ottla.broker.api.fetch;

import static io.ottla.broker.api.ReplicatedTopic.THREE;
import static io.ottla.broker.api.ReplicatedTopic.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.replica.FollowerId;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchResponse.PartitionData;
import io.ottla.wire.record.metadata.PartitionRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests fetches of followers from their leader. Broker 1 leads, and brokers {@code TWO} and {@code THREE} follow. At
 * first, only brokers 1 and 2 are in sync.
 *
 * <p>{@code fetch(TWO, 1)} asks for the records from offset 1 on. The leader then knows that broker 2 has the record at
 * offset 0. {@code sendFetch(TWO, 1, 0)} waits for new records or a higher high watermark. The last argument is the
 * high watermark that the follower knows.
 */
class FollowerFetchTest {
    private final ReplicatedTopic topic = new ReplicatedTopic(SimulatedBroker.start(2), 1, 1, 2);

    @Test
    void aFollowerReadsBeyondTheHighWatermark() {
        topic.produce("a");
        topic.broker.settle();

        PartitionData data = topic.fetch(TWO, 0);

        assertThat(data.highWatermark()).isZero();
        assertThat(Records.values(data.records())).containsExactly("0:a");
    }

    @Test
    void copiesForFollowersAreNotTheLeadersTraffic() {
        topic.produce("a");
        topic.broker.settle();

        int bytes = topic.fetch(TWO, 0).records().sizeInBytes();

        assertThat(topic.partition().leaderBytes()).hasPositiveValue().hasValue(bytes);
    }

    /** A negative replica id means a consumer. Usually the id is -1. */
    @ParameterizedTest
    @ValueSource(ints = {-1, -2, -3})
    void aClientReadsUpToTheHighWatermarkWhateverItsReplicaId(int replicaId) {
        topic.produce("a");
        topic.broker.settle();

        PartitionData data = topic.fetch(new FollowerId(replicaId, -1), 0);

        assertThat(data.records().sizeInBytes()).isZero();
    }

    @Test
    void theAnswerToTheFetchThatCommitsRecordsTellsTheNewHighWatermark() {
        topic.produce("a");
        topic.broker.settle();

        assertThat(topic.fetch(TWO, 1).highWatermark()).isEqualTo(1);
    }

    /**
     * A broker gets a higher epoch at each start. Here, broker 2 has epoch 20, and broker 9 has no replica. Epoch -1
     * stands for an old request without an epoch.
     */
    @ParameterizedTest
    @CsvSource({"2, 19, NOT_LEADER_OR_FOLLOWER", "2, 21, NONE", "2, -1, NONE", "9, 5, UNKNOWN_LEADER_EPOCH"})
    void oldBrokerEpochsAndBrokersWithoutAReplicaAreRefused(int broker, long brokerEpoch, ErrorCode error) {
        assertThat(ErrorCode.forCode(
                        topic.fetch(new FollowerId(broker, brokerEpoch), 0).errorCode()))
                .isEqualTo(error);
    }

    @Test
    void aRefusedFetchCommitsNothing() {
        topic.produce("a");
        topic.broker.settle();

        topic.fetch(new FollowerId(2, 19), 1);

        assertThat(topic.partition().highWatermark()).isZero();
    }

    @Test
    void aFollowerWhoseLogDivergesCommitsNothing() {
        topic.produce("a");
        topic.broker.settle();
        topic.leadAgain();
        topic.produce("b");
        topic.broker.settle();
        FetchRequest request = topic.fetchRequest(TWO, 2);
        request.topics()
                .getFirst()
                .partitions()
                .getFirst()
                .currentLeaderEpoch(1)
                .lastFetchedEpoch(0);

        PartitionData data = Requests.only(topic.broker.call(topic.requests.fetch, ReplicatedTopic.FETCH, request));

        assertThat(data.divergingEpoch().endOffset()).isEqualTo(1);
        assertThat(topic.partition().highWatermark()).isZero();
    }

    @Test
    void anAppendAnswersAWaitingFollower() {
        Answered<FetchResponse> fetch = topic.sendFetch(TWO, 0, 0);
        topic.broker.settle();
        assertThat(fetch.isAnswered()).isFalse();

        topic.produce("a");
        topic.broker.settle();

        assertThat(Records.values(Requests.only(fetch.response()).records())).containsExactly("0:a");
    }

    @Test
    void aFollowerDoesNotWaitForALogThatIsBeingOpened() {
        topic.produce("a");
        topic.broker.settle();
        Uuid unopened = topic.broker.createTopicWithoutSettling("unopened", 1);
        FetchRequest request = topic.fetchRequest(TWO, 0);
        request.topics(List.of(
                request.topics().getFirst(),
                new FetchRequest.FetchTopic().topicId(unopened).partitions(List.of(Requests.at(0, 0)))));

        Answered<FetchResponse> fetch = topic.broker.send(topic.requests.fetch, ReplicatedTopic.FETCH, request);
        // The shards of both partitions need these turns to exchange messages. The new log stays unopened, because the
        // keeper, which opens logs, does not run.
        for (int turn = 0; turn < 3; turn++) {
            topic.broker.turnShards();
        }

        assertThat(fetch.response().responses())
                .flatExtracting(FetchResponse.FetchableTopicResponse::partitions)
                .extracting(PartitionData::errorCode)
                .containsExactly(ErrorCode.NONE.code(), ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
    }

    /** One shard keeps the session and owns both topics. */
    @Test
    void aFollowerThatHeardOfATopicFirstIsAnsweredWhenTheLeaderHasIt() {
        ReplicatedTopic known = new ReplicatedTopic(SimulatedBroker.start(1), 1, 1, 2);
        FetchRequest request = known.fetchRequest(TWO, 0).sessionEpoch(0);
        int session = known.broker
                .call(known.requests.fetch, ReplicatedTopic.FETCH, request)
                .sessionId();
        Uuid newId = new Uuid(5, 5);
        request.sessionId(session)
                .sessionEpoch(1)
                .maxWaitMs(500)
                .topics()
                .getFirst()
                .topicId(newId);
        Answered<FetchResponse> fetch = known.broker.send(known.requests.fetch, ReplicatedTopic.FETCH, request);
        known.broker.settle();
        assertThat(fetch.isAnswered()).isFalse();

        known.broker.apply(new TopicRecord().name("new").topicId(newId));
        known.broker.apply(new PartitionRecord()
                .topicId(newId)
                .replicas(List.of(1, 2))
                .isr(List.of(1, 2))
                .partitionId(0)
                .leader(1)
                .leaderEpoch(0)
                .partitionEpoch(0));
        known.broker.publishWithoutSettling();
        known.broker.settle();
        known.broker.send(
                known.requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(1, "new", 0, Records.batch(known.broker.nowMs(), "a")));
        known.broker.settle();

        assertThat(Records.values(Requests.only(fetch.response()).records())).containsExactly("0:a");
    }

    @Test
    void anotherRequestOfTheFollowerEndsItsWait() {
        Answered<FetchResponse> fetch = topic.sendFetch(TWO, 0, 0);
        topic.broker.settle();
        assertThat(fetch.isAnswered()).isFalse();

        fetch.nextArrives();
        topic.broker.settle();

        assertThat(Records.values(Requests.only(fetch.response()).records())).isEmpty();
    }

    @Test
    void aFollowerIsToldAtOnceThatMoreIsCommitted() {
        topic.decide(1, 2, 3);
        topic.produce("a");
        topic.broker.settle();
        Answered<FetchResponse> waiting = topic.sendFetch(TWO, 1, 0);
        topic.broker.settle();
        assertThat(waiting.isAnswered()).isFalse();

        topic.fetch(THREE, 1);

        assertThat(Requests.only(waiting.response()).highWatermark()).isEqualTo(1);
        Answered<FetchResponse> next = topic.sendFetch(TWO, 1, 1);
        topic.broker.settle();
        assertThat(next.isAnswered()).isFalse();
    }

    @Test
    void aSessionRemembersTheHighWatermarkThatItHasSent() {
        topic.produce("a");
        topic.broker.settle();
        FetchRequest first = topic.fetchRequest(TWO, 1).sessionEpoch(0);
        first.topics().getFirst().partitions().getFirst().highWatermark(0);
        FetchResponse opened = topic.broker.call(topic.requests.fetch, ReplicatedTopic.FETCH, first);
        assertThat(Requests.only(opened).highWatermark()).isEqualTo(1);

        FetchRequest second = topic.fetchRequest(TWO, 1)
                .topics(List.of())
                .sessionId(opened.sessionId())
                .sessionEpoch(1)
                .maxWaitMs(500);
        Answered<FetchResponse> idle = topic.broker.send(topic.requests.fetch, ReplicatedTopic.FETCH, second);
        topic.broker.settle();

        assertThat(idle.isAnswered()).isFalse();
    }
}
