package io.ottla.broker.api.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.CompressionCheck;
import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.partition.RecordSources;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.TimestampType;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import io.ottla.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import io.ottla.wire.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests ListOffsets, which finds offsets by time. Negative times have a special meaning: -1 is the latest offset. */
class ListOffsetsTest {
    private static final int LATEST_VERSION = 11;

    private final SimulatedBroker broker = SimulatedBroker.start(2);
    private final Requests requests = new Requests(broker);
    private final ListOffsetsHandler handler = new ListOffsetsHandler(broker.service.partitions());
    private Uuid topicId;

    @BeforeEach
    void fill() {
        topicId = broker.createTopic("topic", 1);
        requests.append("topic", 0, Records.batch(1_000, "a", "b"));
        requests.append("topic", 0, Records.batch(3_000, "c"));
        broker.elect(topicId, 0, SimulatedBroker.NODE_ID);
        requests.append("topic", 0, Records.batch(2_000, "d"));
    }

    @Test
    void latestIsTheHighWatermarkWithTheLeadersEpoch() {
        assertFound(list(-1), 4, -1, 1);
    }

    @Test
    void earliestIsTheLogStartWithItsEpoch() {
        assertFound(list(-2), 0, -1, 0);
        assertFound(list(-4), 0, -1, 0);
    }

    @Test
    void theLargestTimestampIsFoundWithItsRecord() {
        assertFound(list(-3), 2, 3_000, 0);
    }

    @Test
    void theLargestTimestampOfManySegmentsIsFoundInStepsAfterAStart() {
        for (int i = 0; i < 600; i++) {
            broker.partition("topic", 0).log().roll(broker.nowMs());
            requests.append("topic", 0, Records.batch(i == 500 ? 9_000 : 2_000, "e"));
        }
        broker.stop();
        SimulatedBroker again = broker.startAgain(broker.disk.afterKill());
        Optional<OffsetLookup> next = Optional.of(new OffsetLookup(-3, -1, -1, Isolation.LOG_END, LATEST_VERSION, 0));
        List<Long> answers = new ArrayList<>();
        while (next.isPresent()) {
            OffsetLookup.Answer answer = next.get()
                    .in(again.partition("topic", 0), new RecordSources())
                    .value();
            answers.add(answer.found().offset());
            next = answer.further();
        }

        assertThat(answers).containsExactly(-1L, -1L, 504L);
    }

    @Test
    void aFollowerAnswersOnlyDebuggingTools() {
        broker.elect(topicId, 0, 2);

        assertFound(ask(-2, partition(-2)), 0, -1, 0);
        assertFound(ask(-2, partition(-1)), 4, -1, 2);
        assertFound(ask(-2, partition(1_001)), 2, 3_000, 0);
        assertThat(error(ask(-2, partition(-1).currentLeaderEpoch(1)))).isEqualTo(ErrorCode.FENCED_LEADER_EPOCH);
        for (int replicaId : List.of(-3, -1, 2)) {
            assertThat(error(ask(replicaId, partition(-2)))).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        }
    }

    @Test
    void thereIsNoRemoteStorage() {
        assertFound(list(-5), -1, -1, -1);
        assertFound(list(-6), -1, -1, -1);
    }

    @Test
    void aTimeFindsTheFirstRecordAtOrAfterIt() {
        assertFound(list(0), 0, 1_000, 0);
        assertFound(list(1_001), 2, 3_000, 0);
        assertFound(list(3_000), 2, 3_000, 0);
        assertFound(list(3_001), -1, -1, -1);
    }

    /** Outside the sample, a client can write any maximum timestamp into the header of a compressed batch. */
    @Test
    void batchesWithAWrongMaxTimestampAreSkipped() {
        Requests sampled = new Requests(broker, CompressionCheck.SAMPLE);
        broker.createTopic("other", 1);
        for (int i = 0; i < 40; i++) {
            sampled.append("other", 0, Records.records(Records.builder(0, "a").compression(Compression.ZSTD)));
        }
        for (int i = 0; i < 10; i++) {
            ByteBuffer batch = new BatchBuilder()
                    .compression(Compression.ZSTD)
                    .append(1_000, null, new byte[1 << 20])
                    .build();
            RecordBatch.at(batch, 0).stampMaxTimestamp(TimestampType.CREATE_TIME, 5_000);
            sampled.append("topic", 0, new BufferRecords(batch));
        }
        requests.append("topic", 0, Records.batch(4_000, "e"));
        assertFound(list(3_001), 14, 4_000, 1);
    }

    @Test
    void specialTimestampsAreRefusedInEarlierVersions() {
        assertThat(error(list(6, -3))).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        assertThat(error(list(7, -4))).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        assertThat(error(list(8, -5))).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        assertThat(error(list(10, -6))).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        assertThat(error(list(11, -7))).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        for (int version = 1; version <= 11; version++) {
            assertThat(list(version, -1).offset()).isEqualTo(4);
        }
    }

    @Test
    void anOldOrUnknownLeaderEpochIsRefused() {
        assertThat(error(ask(partition(-1).currentLeaderEpoch(0)))).isEqualTo(ErrorCode.FENCED_LEADER_EPOCH);
        assertThat(error(ask(partition(-1).currentLeaderEpoch(9)))).isEqualTo(ErrorCode.UNKNOWN_LEADER_EPOCH);
        assertThat(error(ask(partition(-1).currentLeaderEpoch(1)))).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void unknownPartitionsAndPartitionsNamedTwiceAreErrors() {
        assertThat(error(ask(partition(-1).partitionIndex(5)))).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        ListOffsetsRequest twice = request(partition(-1));
        twice.topics().getFirst().partitions(List.of(partition(-1), partition(-2)));
        assertThat(broker.call(handler, LATEST_VERSION, twice)
                        .topics()
                        .getFirst()
                        .partitions())
                .allSatisfy(partition -> assertThat(error(partition)).isEqualTo(ErrorCode.INVALID_REQUEST));
    }

    private ListOffsetsPartitionResponse list(long timestamp) {
        return list(LATEST_VERSION, timestamp);
    }

    private ListOffsetsPartitionResponse list(int version, long timestamp) {
        return broker.call(handler, version, request(partition(timestamp)))
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
    }

    private ListOffsetsPartitionResponse ask(ListOffsetsPartition partition) {
        return ask(-1, partition);
    }

    private ListOffsetsPartitionResponse ask(int replicaId, ListOffsetsPartition partition) {
        return broker.call(handler, LATEST_VERSION, request(partition).replicaId(replicaId))
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
    }

    private static ListOffsetsRequest request(ListOffsetsPartition partition) {
        return new ListOffsetsRequest()
                .replicaId(-1)
                .topics(List.of(new ListOffsetsTopic().name("topic").partitions(List.of(partition))));
    }

    private static ListOffsetsPartition partition(long timestamp) {
        return new ListOffsetsPartition().partitionIndex(0).timestamp(timestamp);
    }

    private static ErrorCode error(ListOffsetsPartitionResponse response) {
        return ErrorCode.forCode(response.errorCode());
    }

    private static void assertFound(ListOffsetsPartitionResponse response, long offset, long timestamp, int epoch) {
        assertThat(error(response)).isEqualTo(ErrorCode.NONE);
        assertThat(response.offset()).isEqualTo(offset);
        assertThat(response.timestamp()).isEqualTo(timestamp);
        assertThat(response.leaderEpoch()).isEqualTo(epoch);
    }
}
