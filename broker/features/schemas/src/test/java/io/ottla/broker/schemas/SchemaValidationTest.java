package io.ottla.broker.schemas;

import static io.ottla.broker.schemas.ScriptedSchemas.framed;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.api.produce.BatchSample;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.CompressionCheck;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.batch.RecordHeader;
import io.ottla.wire.message.ProduceResponse;
import io.ottla.wire.message.ProduceResponse.BatchIndexAndErrorMessage;
import io.ottla.wire.message.ProduceResponse.PartitionProduceResponse;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A topic with validation takes only records that have a schema of its subjects. */
class SchemaValidationTest {
    private static final String KEYS = "ottla.key.schema.validation";
    private static final String VALUES = "ottla.value.schema.validation";

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final ScriptedSchemas schemas = new ScriptedSchemas();
    private final SchemaValidator source = new SchemaValidator(() -> schemas, new MetricsRegistry());
    private final Requests requests = new Requests(broker, CompressionCheck.SAMPLE, Optional.of(source));
    private UUID guid;

    @BeforeEach
    void createTopic() {
        broker.createTopic("t", 1, VALUES, "id");
        guid = schemas.register("t-value", 1, "name");
        schemas.register("t-key", 2, "number");
        schemas.succeed();
    }

    private BatchBuilder batch(byte[]... values) {
        BatchBuilder batch = new BatchBuilder();
        for (byte[] value : values) {
            batch.append(broker.nowMs(), null, value);
        }
        return batch;
    }

    private Answered<ProduceResponse> send(int acks, BatchBuilder batch) {
        var answered = broker.send(
                requests.produce, Requests.PRODUCE, Requests.produceRequest(acks, "t", 0, Records.records(batch)));
        broker.settle();
        return answered;
    }

    private PartitionProduceResponse answer(Answered<ProduceResponse> answered) {
        broker.settle();
        return answered.response().responses().getFirst().partitionResponses().getFirst();
    }

    private ErrorCode errorOf(Answered<ProduceResponse> answered) {
        return ErrorCode.forCode(answer(answered).errorCode());
    }

    private static List<Integer> indexes(PartitionProduceResponse answer) {
        return answer.recordErrors().stream()
                .map(BatchIndexAndErrorMessage::batchIndex)
                .toList();
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void badRecordsAreNamedInEachBatchAfterTheSampleHasEnded(Compression compression) {
        byte[] good = framed(1, "x".repeat(20_000));
        for (int i = 0; i <= BatchSample.FIRST_REQUESTS; i++) {
            assertThat(errorOf(send(1, batch(good, null, good).compression(compression))))
                    .isEqualTo(ErrorCode.NONE);
        }
        byte[] bad = Records.bytes("plain text");

        var answer = answer(send(1, batch(good, bad, null, good, bad).compression(compression)));

        assertThat(answer.errorCode()).isEqualTo(ErrorCode.INVALID_RECORD.code());
        assertThat(indexes(answer)).containsExactly(1, 4);
        assertThat(answer.errorMessage()).contains("record 1 has a value without a schema id", "serializer", VALUES);
        assertThat(source.invalid().sum()).isEqualTo(1);
    }

    @Test
    void keysHaveTheirOwnSubjectAndSetting() {
        broker.setConfig("t", KEYS, "full");
        BatchBuilder batch = new BatchBuilder()
                .append(broker.nowMs(), framed(2, "number"), framed(1, "unchecked"))
                .append(broker.nowMs(), framed(2, "wrong"), framed(1, "name"))
                .append(broker.nowMs(), null, framed(1, "name"));

        var answer = answer(send(1, batch));

        assertThat(indexes(answer)).containsExactly(1);
        assertThat(answer.errorMessage()).contains("has a key", "the field number is missing", KEYS);
    }

    @Test
    void theLastHeaderForThePartNamesTheSchema() {
        ByteBuffer named = ByteBuffer.allocate(17)
                .put((byte) 1)
                .putLong(guid.getMostSignificantBits())
                .putLong(guid.getLeastSignificantBits())
                .flip();
        var good = new RecordHeader("__value_schema_id", named);
        var bad = new RecordHeader("__value_schema_id", ByteBuffer.allocate(1));
        var other = new RecordHeader("__value_schema_ix", named);
        var empty = new RecordHeader("trace", null);
        BatchBuilder batch = new BatchBuilder();
        for (var headers : List.of(List.of(empty, bad, good, empty), List.of(good, bad), List.of(other))) {
            batch.append(broker.nowMs(), null, ByteBuffer.wrap(Records.bytes("name")), headers);
        }

        assertThat(indexes(answer(send(1, batch)))).containsExactly(1, 2);
    }

    @ParameterizedTest
    @CsvSource({"id, false", "full, true"})
    void onlyTheFirstUseAndDecodingLeaveTheLoop(String validation, boolean takesLong) {
        broker.setConfig("t", VALUES, validation);
        assertThat(send(1, batch(framed(1, "name"))).tookLong()).isTrue();
        var answered = send(1, batch(framed(1, "name")));

        assertThat(errorOf(answered)).isEqualTo(ErrorCode.NONE);
        assertThat(answered.tookLong()).isEqualTo(takesLong);
    }

    @Test
    void anUnknownIdIsDecidedAfterTheNodeHasCaughtUp() {
        schemas.register("t-value", 3, "name age?");
        var registered = send(1, batch(framed(3, "name")));
        assertThat(registered.isAnswered()).isFalse();
        schemas.succeed();
        assertThat(errorOf(registered)).isEqualTo(ErrorCode.NONE);

        var foreign = send(1, batch(framed(3, "name"), framed(2, "number"), framed(9, "name")));
        schemas.succeed();
        assertThat(errorOf(foreign)).isEqualTo(ErrorCode.INVALID_RECORD);
        assertThat(indexes(answer(foreign))).containsExactly(1, 2);
        assertThat(source.invalid().sum()).isEqualTo(1);
        assertThat(source.undecided().sum()).isZero();
    }

    private Answered<ProduceResponse> sendAt(int sequence, int id) {
        return send(-1, batch(framed(id, "name")).producer(7, (short) 0, sequence));
    }

    @Test
    void laterBatchesWaitForTheRetryOfAnUndecidedOne() {
        schemas.register("t-value", 3, "name age?");
        var first = sendAt(0, 3);
        schemas.fail();
        assertThat(errorOf(first).isRetriable()).isTrue();
        assertThat(answer(first).errorMessage()).contains("_schemas");
        assertThat(source.undecided().sum()).isEqualTo(1);

        var second = sendAt(1, 3);
        schemas.fail();
        assertThat(errorOf(second)).isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
        schemas.succeed();
        assertThat(errorOf(sendAt(1, 3))).isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(errorOf(sendAt(2, 1))).isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);

        for (int sequence = 0; sequence < 3; sequence++) {
            assertThat(answer(sendAt(sequence, 3)).baseOffset()).isEqualTo(sequence);
        }
    }

    @Test
    void theWaitEndsIfTheRetryNeverComes() {
        sendAt(0, 3);
        schemas.fail();
        assertThat(errorOf(sendAt(1, 1))).isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
        broker.advance(121_000);
        assertThat(errorOf(sendAt(1, 1))).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void withoutAcksABadRecordClosesTheConnection() {
        schemas.register("t-value", 3, "name age?");
        var good = send(0, batch(framed(3, "name")));
        schemas.succeed();
        broker.settle();

        assertThat(good.endedWithNothing()).isTrue();
        assertThat(send(0, batch(new byte[1])).closedBecause()).contains("INVALID_RECORD");
    }

    @Test
    void aRequestWithManyBadBatchesGetsAShortResponse() {
        var request = Requests.produceRequest(1, "t", 0, Records.records(batch(new byte[900][1])));
        var topic = request.topicData().getFirst();
        topic.partitionData(Collections.nCopies(10, topic.partitionData().getFirst()));

        var answers = broker.call(requests.produce, Requests.PRODUCE, request)
                .responses()
                .getFirst()
                .partitionResponses();

        assertThat(answers).noneMatch(answer -> answer.recordErrors().isEmpty());
        assertThat(answers.stream()
                        .mapToInt(answer -> answer.recordErrors().size())
                        .sum())
                .isLessThan(SchemaValidation.FAULTS_MAX + answers.size());
    }
}
