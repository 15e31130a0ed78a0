package io.ottla.broker.api.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.replica.FollowerId;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DeleteRecordsRequest;
import io.ottla.wire.message.DeleteRecordsRequest.DeleteRecordsPartition;
import io.ottla.wire.message.DeleteRecordsRequest.DeleteRecordsTopic;
import io.ottla.wire.message.DeleteRecordsResponse;
import io.ottla.wire.message.DeleteRecordsResponse.DeleteRecordsPartitionResult;
import io.ottla.wire.message.FetchRequest;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests DeleteRecords, which moves the start of a log. */
class DeleteRecordsTest {
    private final SimulatedBroker broker = SimulatedBroker.start(2);
    private final Requests requests = new Requests(broker);
    private final DeleteRecordsHandler handler =
            new DeleteRecordsHandler(broker.service.partitions(), broker.service.logStarts());
    private ReplicatedTopic replicated;

    @BeforeEach
    void fill() {
        broker.createTopic("topic", 1);
        requests.appendAll("topic", 0, "a", "b", "c");
    }

    @Test
    void recordsBeforeTheOffsetAreDeleted() {
        DeleteRecordsPartitionResult result = delete("topic", 2);

        assertThat(error(result)).isEqualTo(ErrorCode.NONE);
        assertThat(result.lowWatermark()).isEqualTo(2);
        assertThat(ErrorCode.forCode(requests.read("topic", 0, 1).errorCode()))
                .isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE);
        assertThat(Records.values(requests.read("topic", 0, 2).records())).containsExactly("2:c");
        assertThat(requests.read("topic", 0, 2).logStartOffset()).isEqualTo(2);
    }

    @Test
    void theAnswerWaitsForLiveFollowers() {
        Answered<DeleteRecordsResponse> answered = deleteFromReplicatedTopic();
        assertThat(answered.isAnswered()).isFalse();

        fetchFrom(ReplicatedTopic.TWO, 1);
        assertThat(answered.isAnswered()).isFalse();
        fetchFrom(ReplicatedTopic.THREE, 1);

        DeleteRecordsPartitionResult result =
                answered.response().topics().getFirst().partitions().getFirst();
        assertThat(error(result)).isEqualTo(ErrorCode.NONE);
        assertThat(result.lowWatermark()).isEqualTo(1);
    }

    @Test
    void theRequestTimesOutIfFollowersDoNotDeleteInTime() {
        Answered<DeleteRecordsResponse> answered = deleteFromReplicatedTopic();
        broker.advance(10_000);

        assertThat(error(answered.response().topics().getFirst().partitions().getFirst()))
                .isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
    }

    /**
     * Deletes the first of two records, after both followers have copied them. Although broker 3 is not among the
     * in-sync replicas, the deletion waits for it, because it is alive.
     */
    private Answered<DeleteRecordsResponse> deleteFromReplicatedTopic() {
        replicated = new ReplicatedTopic(broker, 1, 1, 2);
        replicated.produce("a");
        replicated.produce("b");
        broker.settle();
        fetchFrom(ReplicatedTopic.TWO, 0);
        fetchFrom(ReplicatedTopic.THREE, 0);
        DeleteRecordsRequest request = new DeleteRecordsRequest()
                .timeoutMs(10_000)
                .topics(List.of(new DeleteRecordsTopic()
                        .name(ReplicatedTopic.NAME)
                        .partitions(List.of(
                                new DeleteRecordsPartition().partitionIndex(0).offset(1)))));
        Answered<DeleteRecordsResponse> answered = broker.send(handler, 2, request);
        broker.settle();
        return answered;
    }

    /** Sends the fetch of a follower whose log starts at {@code logStartOffset}. */
    private void fetchFrom(FollowerId follower, long logStartOffset) {
        FetchRequest request = replicated.fetchRequest(follower, 2);
        request.topics().getFirst().partitions().getFirst().logStartOffset(logStartOffset);
        broker.call(requests.fetch, ReplicatedTopic.FETCH, request);
    }

    @Test
    void minusOneStandsForTheHighWatermark() {
        assertThat(delete("topic", -1).lowWatermark()).isEqualTo(3);
        assertThat(requests.append("topic", 0, Records.batch(broker.nowMs(), "d"))
                        .baseOffset())
                .isEqualTo(3);
    }

    @Test
    void anOffsetBeforeTheStartChangesNothing() {
        delete("topic", 2);

        assertThat(delete("topic", 1).lowWatermark()).isEqualTo(2);
    }

    @Test
    void offsetsOutsideOfTheLogAndUnknownTopicsAreRefused() {
        assertThat(error(delete("topic", 4))).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE);
        assertThat(delete("topic", 4).lowWatermark()).isEqualTo(-1);
        assertThat(error(delete("topic", -2))).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE);
        assertThat(error(delete("nowhere", 0))).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void recordsOfAProtectedTopicCannotBeDeleted() {
        broker.createTopic("protected", 1, "ottla.deletion.protection.enabled", "true");

        assertThat(error(delete("protected", 0))).isEqualTo(ErrorCode.POLICY_VIOLATION);
    }

    @Test
    void recordsOfACompactedTopicCannotBeDeleted() {
        broker.createTopic("compacted", 1, "cleanup.policy", "compact");

        assertThat(error(delete("compacted", 0))).isEqualTo(ErrorCode.POLICY_VIOLATION);
    }

    @Test
    void recordsOfATopicWithoutACleanupPolicyCanBeDeleted() {
        broker.createTopic("kept", 1, "cleanup.policy", "");
        requests.appendAll("kept", 0, "a", "b", "c");

        assertThat(delete("kept", 2).lowWatermark()).isEqualTo(2);
    }

    @Test
    void recordsOfInternalTopicsCannotBeDeleted() {
        broker.createTopic("__consumer_offsets", 1);

        assertThat(error(delete("__consumer_offsets", 0))).isEqualTo(ErrorCode.INVALID_TOPIC_EXCEPTION);
    }

    @Test
    void theNewLogStartOffsetSurvivesARestart() {
        delete("topic", 2);
        broker.stop();

        Requests after = new Requests(broker.startAgain(broker.disk));

        assertThat(after.read("topic", 0, 2).logStartOffset()).isEqualTo(2);
    }

    @Test
    void theNewLogStartOffsetSurvivesAKill() {
        delete("topic", 2);

        Requests after = new Requests(broker.startAgain(broker.disk.afterKill()));

        assertThat(after.read("topic", 0, 2).logStartOffset()).isEqualTo(2);
    }

    private DeleteRecordsPartitionResult delete(String topic, long offset) {
        DeleteRecordsRequest request = new DeleteRecordsRequest()
                .topics(List.of(new DeleteRecordsTopic()
                        .name(topic)
                        .partitions(List.of(
                                new DeleteRecordsPartition().partitionIndex(0).offset(offset)))));
        return broker.call(handler, 2, request).topics().getFirst().partitions().getFirst();
    }

    private static ErrorCode error(DeleteRecordsPartitionResult result) {
        return ErrorCode.forCode(result.errorCode());
    }
}
