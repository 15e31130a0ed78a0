package io.ottla.broker.tier.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.log.ListOffsetsHandler;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.storage.remote.IndexKind;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsResponse;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** ListOffsets on two remote segments with the timestamps 10 30 20 and 40 90 70, and a local one with 60. */
class RemoteOffsetsTest {
    private final TieredTopic topic = new TieredTopic();

    @BeforeEach
    void fill() {
        append(1, 10, 30, 20);
        topic.roll();
        append(1, 40, 90, 70);
        topic.roll();
        append(1, 60);
        topic.move();
    }

    @Test
    void specialValuesNameTheEndsOfTheTiers() {
        assertThat(offsets(-1, -2, -4, -5, -6)).containsExactly(7L, 0L, 6L, 5L, 6L);
    }

    @Test
    void aNewLeaderNamesNoUploadedOffsetBeforeItHasListed() {
        topic.broker.elect(topic.id, 0, SimulatedBroker.NODE_ID);
        var answers = List.of(ask(-5), ask(-6));
        assertThat(answers)
                .extracting(answer -> only(answer.response()).offset())
                .containsOnly(-1L);
    }

    @Test
    void timesAreSearchedInBothTiers() {
        assertThat(offsets(0, 20, 31, 60, 91, -3)).containsExactly(0L, 1L, 3L, 4L, -1L, 4L);
        append(1, 100);
        assertThat(offsets(91, -3)).containsExactly(7L, 7L);
    }

    @Test
    void deletedRecordsAreNotFound() {
        topic.log().advanceLogStartOffset(5);
        assertThat(offsets(0, 80, -3)).containsExactly(5L, -1L, 5L);
    }

    @Test
    void theIndexesSpareMostOfALargeSegment() {
        LongStream.range(100, 105).forEach(timestampMs -> append(300_000, timestampMs));
        topic.remote.moveAll(TieredTopic.NAME, 0);
        assertThat(offsets(103)).containsExactly(10L);
        assertThat(topic.remote.reads.counts().downloadedBytes()).isLessThan(400_000);
        assertThat(topic.readFrom(0)).isEqualTo(12);
    }

    @Test
    void aDamagedTimeIndexSkipsNoRecords() throws IOException {
        LongStream.range(100, 107).forEach(timestampMs -> append(300_000, timestampMs));
        topic.remote.moveAll(TieredTopic.NAME, 0);
        topic.flipInIndex(2, IndexKind.TIMESTAMP, 2 * 12 + 11);
        assertThat(offsets(103)).containsExactly(10L);
    }

    @Test
    void aSearchInAHungBucketTimesOut() {
        var answer = ask(0);
        topic.broker.advance(4_900);
        assertThat(answer.isAnswered()).isFalse();
        topic.broker.advance(400);
        assertThat(only(answer.response()).errorCode()).isEqualTo(ErrorCode.REQUEST_TIMED_OUT.code());
    }

    @Test
    void aStopEndsTheSearch() {
        var answer = ask(0);
        topic.remote.reads.stop();
        topic.broker.settle();
        assertThat(only(answer.response()).errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
    }

    @Test
    void aSearchSkipsNoMissingSegment() throws IOException {
        topic.remote.bucket.delete(topic.segment(0));
        topic.broker.elect(topic.id, 0, SimulatedBroker.NODE_ID);
        assertThat(only(topic.await(ask(0))).errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
    }

    private void append(int valueBytes, long... timestamps) {
        BatchBuilder batch = new BatchBuilder();
        LongStream.of(timestamps).forEach(timestampMs -> batch.append(timestampMs, null, new byte[valueBytes]));
        topic.requests.append(TieredTopic.NAME, 0, Records.records(batch));
    }

    private List<Long> offsets(long... timestamps) {
        return LongStream.of(timestamps)
                .mapToObj(timestampMs -> only(topic.await(ask(timestampMs))).offset())
                .toList();
    }

    private Answered<ListOffsetsResponse> ask(long timestampMs) {
        var wanted = new ListOffsetsRequest.ListOffsetsTopic()
                .name(TieredTopic.NAME)
                .partitions(List.of(new ListOffsetsRequest.ListOffsetsPartition().timestamp(timestampMs)));
        var answer = topic.broker.send(
                new ListOffsetsHandler(topic.broker.service.partitions()),
                11,
                new ListOffsetsRequest().replicaId(-1).timeoutMs(5_000).topics(List.of(wanted)));
        topic.broker.settle();
        return answer;
    }

    private static ListOffsetsResponse.ListOffsetsPartitionResponse only(ListOffsetsResponse response) {
        return response.topics().getFirst().partitions().getFirst();
    }
}
