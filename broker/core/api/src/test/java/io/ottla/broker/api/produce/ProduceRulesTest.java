package io.ottla.broker.api.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.AppendReply;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import io.ottla.wire.message.ProduceResponse.PartitionProduceResponse;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the rules for the content of a Produce request, and the error for each mistake. */
class ProduceRulesTest {
    private final SimulatedBroker broker = SimulatedBroker.start(2);
    private final Requests requests = new Requests(broker);

    @BeforeEach
    void createTopic() {
        broker.createTopic("topic", 2);
    }

    @Test
    void moreThanOneBatchForAPartitionIsRefused() {
        ByteBuffer one = Records.builder(broker.nowMs(), "a").build();
        ByteBuffer two = ByteBuffer.allocate(2 * one.remaining())
                .put(one.duplicate())
                .put(one.duplicate())
                .flip();

        assertRefused(ErrorCode.INVALID_RECORD, requests.append("topic", 0, new BufferRecords(two)));
    }

    @Test
    void aBatchThatDoesNotStartAtOffsetZeroIsRefused() {
        BatchBuilder shifted = Records.builder(broker.nowMs(), "a");
        ByteBuffer bytes = shifted.build();
        bytes.putLong(0, 7);

        assertRefused(ErrorCode.INVALID_RECORD, requests.append("topic", 0, new BufferRecords(bytes)));
    }

    @Test
    void recordsThatAreMissingOrEmptyAreRefused() {
        assertRefused(ErrorCode.INVALID_RECORD, requests.append("topic", 0, null));
        assertRefused(ErrorCode.INVALID_RECORD, requests.append("topic", 0, BufferRecords.EMPTY));
    }

    @Test
    void aBatchWithAWrongCrcIsRefusedAndNothingIsWritten() {
        ByteBuffer bytes = Records.builder(broker.nowMs(), "a").build();
        bytes.put(bytes.limit() - 1, (byte) (bytes.get(bytes.limit() - 1) ^ 1));

        PartitionProduceResponse answer = requests.append("topic", 0, new BufferRecords(bytes));

        assertRefused(ErrorCode.CORRUPT_MESSAGE, answer);
        assertThat(answer.logStartOffset()).isEqualTo(-1);
    }

    @Test
    void acksZeroIsNotAnswered() {
        Answered<ProduceResponse> answered = broker.send(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(0, "topic", 0, Records.batch(broker.nowMs(), "a")));
        broker.settle();

        assertThat(answered.endedWithNothing()).isTrue();
        assertThat(Records.values(requests.read("topic", 0, 0).records())).containsExactly("0:a");
    }

    @Test
    void anErrorWithAcksZeroClosesTheConnection() {
        Answered<ProduceResponse> answered = broker.send(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(0, "nowhere", 0, Records.batch(broker.nowMs(), "a")));
        broker.settle();

        assertThat(answered.closedBecause()).contains("UNKNOWN_TOPIC_OR_PARTITION");
    }

    @Test
    void errorsOfManyPartitionsWithAcksZeroAreCountedInOneShortLogLine() {
        ProduceRequest request = Requests.produceRequest(0, "nowhere", 0, Records.batch(broker.nowMs(), "a"));
        request.topicData()
                .getFirst()
                .partitionData(Collections.nCopies(1_000, new ProduceRequest.PartitionProduceData()));

        Answered<ProduceResponse> answered = broker.send(requests.produce, Requests.PRODUCE, request);

        assertThat(answered.closedBecause()).endsWith(": UNKNOWN_TOPIC_OR_PARTITION for 1000 of its partitions");
    }

    @Test
    void otherAcksThanMinusOneZeroAndOneAreInvalid() {
        ProduceResponse response = broker.call(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(2, "topic", 0, Records.batch(broker.nowMs(), "a")));

        assertRefused(
                ErrorCode.INVALID_REQUIRED_ACKS,
                response.responses().getFirst().partitionResponses().getFirst());
    }

    @Test
    void zstdNeedsVersionSeven() {
        BatchBuilder zstd = Records.builder(broker.nowMs(), "a").compression(Compression.ZSTD);

        assertRefused(ErrorCode.UNSUPPORTED_COMPRESSION_TYPE, requests.append(6, "topic", 0, Records.records(zstd)));
        assertThat(requests.append(7, "topic", 0, Records.records(zstd)).errorCode())
                .isZero();
    }

    @Test
    void aBatchAboveTheTopicsLimitIsRefused() {
        broker.setConfig("topic", "max.message.bytes", "100");

        PartitionProduceResponse answer = requests.append("topic", 0, Records.batch(broker.nowMs(), "x".repeat(100)));

        assertRefused(ErrorCode.MESSAGE_TOO_LARGE, answer);
    }

    @Test
    void aBatchLargerThanASegmentIsRefused() {
        broker.createTopic("narrow", 1, "segment.bytes", "1048576", "max.message.bytes", "4000000");

        PartitionProduceResponse answer =
                requests.append("narrow", 0, Records.batch(broker.nowMs(), "x".repeat(1_100_000)));

        assertThat(answer.errorCode()).isEqualTo(ErrorCode.RECORD_LIST_TOO_LARGE.code());
        assertThat(answer.logStartOffset()).isEqualTo(-1);
    }

    @Test
    void recordsWithoutKeyOnACompactedTopicAreNamedOneByOne() {
        broker.createTopic("compacted", 1, "cleanup.policy", "compact");
        BatchBuilder batch = new BatchBuilder();
        batch.append(broker.nowMs(), Records.bytes("key"), Records.bytes("a"));
        batch.append(broker.nowMs(), null, Records.bytes("b"));

        PartitionProduceResponse answer = requests.append("compacted", 0, Records.records(batch));

        assertThat(answer.errorCode()).isEqualTo(ErrorCode.INVALID_RECORD.code());
        assertThat(answer.recordErrors()).singleElement().satisfies(fault -> {
            assertThat(fault.batchIndex()).isEqualTo(1);
            assertThat(fault.batchIndexErrorMessage()).isNotEmpty();
        });
        assertThat(answer.errorMessage()).isNotEmpty();
        assertThat(answer.baseOffset()).isEqualTo(-1);
        assertThat(answer.logStartOffset()).isZero();
    }

    @Test
    void logAppendTimeIsStoredAndReturned() {
        broker.createTopic("stamped", 1, "message.timestamp.type", "LogAppendTime");

        PartitionProduceResponse answer = requests.append("stamped", 0, Records.batch(5, "a"));

        assertThat(answer.logAppendTimeMs()).isEqualTo(broker.nowMs());
        assertThat(Records.batches(requests.read("stamped", 0, 0).records()))
                .singleElement()
                .satisfies(batch -> {
                    assertThat(batch.isCrcValid()).isTrue();
                    assertThat(batch.maxTimestamp()).isEqualTo(broker.nowMs());
                });
    }

    @Test
    void aTimestampTooFarInTheFutureIsInvalid() {
        long tooFar = broker.nowMs() + 3_600_001;

        PartitionProduceResponse answer = requests.append("topic", 0, Records.batch(tooFar, "a"));

        assertThat(answer.errorCode()).isEqualTo(ErrorCode.INVALID_TIMESTAMP.code());
        assertThat(answer.recordErrors()).hasSize(1);
    }

    @Test
    void batchesAreStoredWithTheTopicsCompression() {
        broker.createTopic("packed", 1, "compression.type", "gzip");

        requests.append("packed", 0, Records.batch(broker.nowMs(), "a", "b"));

        assertThat(Records.batches(requests.read("packed", 0, 0).records()))
                .singleElement()
                .satisfies(batch -> assertThat(batch.compressionId()).isEqualTo(Compression.GZIP.id()));
        assertThat(Records.values(requests.read("packed", 0, 0).records())).containsExactly("0:a", "1:b");
    }

    @Test
    void topicsAreNamedByIdFromVersion13() {
        Uuid id = broker.createTopic("named", 1);

        assertThat(appendById(id).errorCode()).isZero();
        assertError(ErrorCode.UNKNOWN_TOPIC_ID, appendById(new Uuid(99, 99)));
        assertThat(broker.partition("named", 0).highWatermark()).isEqualTo(1);
    }

    @Test
    void recordsForANewTopicAreNotAppendedToTheOldOneOfThatName() {
        Uuid old = broker.createTopic("named", 1);
        broker.apply(new RemoveTopicRecord().topicId(old));
        Uuid id = broker.createTopicWithoutSettling("named", 1);

        Answered<ProduceResponse> early = broker.send(requests.produce, 13, requestById(id));
        Answered<ProduceResponse> earlyByName = broker.send(
                requests.produce, 12, Requests.produceRequest(-1, "named", 0, Records.batch(broker.nowMs(), "a")));
        broker.turnShards();
        broker.settle();

        assertError(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, only(early));
        assertError(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, only(earlyByName));
        assertThat(appendById(id).errorCode()).isZero();
    }

    /** The topic was replaced while the batch was on its way to the shard. */
    @Test
    void aShardRefusesABatchForAnotherTopicOfThatName() {
        broker.createTopic("named", 1);
        Partition partition = broker.partition("named", 0);
        ShardWiring wiring = broker.service.partitions().wiringOf(partition.name());
        ByteBuffer batch = Records.batch(broker.nowMs(), "a").buffer();
        Replies to = new Replies(new ArrayList<>());

        wiring.shard()
                .send(turn -> wiring.appends().append(partition.name(), new Uuid(99, 99), batch, (short) 1, turn, to));
        broker.settle();

        assertThat(to.all()).containsExactly(AppendReply.refused(ErrorCode.UNKNOWN_TOPIC_ID));
        assertThat(partition.highWatermark()).isZero();
    }

    private record Replies(List<AppendReply> all) implements AppendReply.Receiver {
        @Override
        public void accept(AppendReply reply) {
            all.add(reply);
        }

        @Override
        public boolean isAnswered() {
            return !all.isEmpty();
        }
    }

    private static PartitionProduceResponse only(Answered<ProduceResponse> answered) {
        return answered.response().responses().getFirst().partitionResponses().getFirst();
    }

    private ProduceRequest requestById(Uuid id) {
        ProduceRequest request = Requests.produceRequest(-1, "", 0, Records.batch(broker.nowMs(), "a"));
        request.topicData().getFirst().topicId(id);
        return request;
    }

    private PartitionProduceResponse appendById(Uuid id) {
        ProduceResponse response = broker.call(requests.produce, 13, requestById(id));
        assertThat(response.responses().getFirst().topicId()).isEqualTo(id);
        return response.responses().getFirst().partitionResponses().getFirst();
    }

    @Test
    void everyVersionAnswersInTheOrderOfTheRequest() {
        for (int version = 3; version <= 12; version++) {
            ProduceRequest request = Requests.produceRequest(1, "topic", 1, Records.batch(broker.nowMs(), "a"));
            request.topicData(List.of(
                    request.topicData().getFirst(),
                    Requests.produceRequest(1, "nowhere", 3, Records.batch(broker.nowMs(), "b"))
                            .topicData()
                            .getFirst()));

            ProduceResponse response = broker.call(requests.produce, version, request);

            assertThat(response.responses())
                    .extracting(ProduceResponse.TopicProduceResponse::name)
                    .containsExactly("topic", "nowhere");
            assertThat(response.responses()
                            .getFirst()
                            .partitionResponses()
                            .getFirst()
                            .errorCode())
                    .isZero();
            assertError(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    response.responses().getLast().partitionResponses().getFirst());
        }
    }

    @Test
    void clientsMayNotWriteToInternalTopics() {
        broker.createTopic("__consumer_offsets", 1);

        assertRefused(
                ErrorCode.INVALID_TOPIC_EXCEPTION,
                requests.append("__consumer_offsets", 0, Records.batch(broker.nowMs(), "a")));
        assertThat(broker.partition("__consumer_offsets", 0).highWatermark()).isZero();
    }

    /** Checks the error, and that partition 0 of {@code topic} is still empty. */
    private void assertRefused(ErrorCode expected, PartitionProduceResponse answer) {
        assertError(expected, answer);
        assertThat(broker.partition("topic", 0).highWatermark()).isZero();
    }

    private static void assertError(ErrorCode expected, PartitionProduceResponse answer) {
        assertThat(ErrorCode.forCode(answer.errorCode())).isEqualTo(expected);
        assertThat(answer.baseOffset()).isEqualTo(-1);
        assertThat(answer.logAppendTimeMs()).isEqualTo(-1);
    }
}
