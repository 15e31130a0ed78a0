package io.ottla.broker.api.produce;

import static io.ottla.broker.api.produce.BatchSample.FIRST_REQUESTS;
import static io.ottla.broker.api.produce.BatchSample.INTERVAL_REQUESTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.CompressionCheck;
import io.ottla.broker.node.NodeConfigs;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.TimestampType;
import io.ottla.wire.io.BufferRecords;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which compressed batches are unpacked, with batches that have a sound header and damaged records. */
class CompressionCheckTest {
    private static final String VALUE = "some value ".repeat(20);
    private static final int LENGTH_AT = 8;
    private static final int CRC_AT = 17;
    private static final int LAST_OFFSET_DELTA_AT = 23;
    private static final int RECORD_COUNT_AT = 57;

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private Requests requests = new Requests(broker, settings("sample").compressionCheck());

    @BeforeEach
    void createTopics() {
        broker.createTopic("plain", 1);
        broker.createTopic("compacted", 1, "cleanup.policy", "compact");
        broker.createTopic("tiny", 1, "max.message.bytes", "70");
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    @Guarantee("checked-batches")
    void defaultSettingsRefuseBadBatchesAfterManySoundOnes(Compression compression) {
        requests = new Requests(broker, NodeConfigs.builder().build().compressionCheck());
        ByteBuffer endsEarly = statingTwoRecords(compression, 0, 1);
        endsEarly.limit(endsEarly.limit() - 10).putInt(LENGTH_AT, endsEarly.limit() - RecordBatch.LENGTH_PREFIX_SIZE);

        assertThat(sendLate(statingTwoRecords(compression, 0, 1))).isEqualTo(ErrorCode.NONE);
        assertThat(sendLate(statingTwoRecords(compression, 300, 301))).isEqualTo(ErrorCode.UNKNOWN_SERVER_ERROR);
        assertThat(sendLate(statingTwoRecords(compression, 0))).isEqualTo(ErrorCode.INVALID_RECORD);
        assertThat(sendLate(withRightCrc(endsEarly))).isEqualTo(ErrorCode.UNKNOWN_SERVER_ERROR);
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "compacted"})
    void aDamagedBatchBetweenSoundOnesIsRefused(String topic) {
        assertThat(send(topic, sound())).isEqualTo(ErrorCode.NONE);
        assertThat(send(topic, damaged())).isEqualTo(ErrorCode.INVALID_RECORD);
        assertThat(send(topic, sound())).isEqualTo(ErrorCode.NONE);

        assertThat(Records.values(requests.read(topic, 0, 0).records())).containsExactly("0:" + VALUE, "1:" + VALUE);
    }

    @Test
    void theSampleFindsAProducerThatTurnsBadAndThenAllItsBatchesAreChecked() {
        sendSound(FIRST_REQUESTS);
        for (int i = FIRST_REQUESTS; i < INTERVAL_REQUESTS; i++) {
            assertThat(isNextChecked()).isFalse();
        }
        assertThat(isNextChecked()).isTrue();

        sendSound(FIRST_REQUESTS);
        assertThat(isNextChecked()).isTrue();
    }

    @Test
    void eachConnectionHasItsOwnFirstRequests() {
        sendSound(FIRST_REQUESTS);
        broker.reconnect();
        sendSound(FIRST_REQUESTS - 1);

        assertThat(isNextChecked()).isTrue();
    }

    @Test
    void onlyAdmittedCompressedBatchesUseUpTheFirstRequests() {
        for (int i = 0; i < FIRST_REQUESTS; i++) {
            requests.appendAll("plain", 0, "uncompressed");
            assertThat(send("unknown", sound())).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        }

        assertThat(isNextChecked()).isTrue();
    }

    @Test
    void aCorrectedBatchCountsAsAFault() {
        ByteBuffer batch = sound();
        RecordBatch.at(batch, 0).stampMaxTimestamp(TimestampType.CREATE_TIME, broker.nowMs() + 1);
        assertThat(send("plain", batch)).isEqualTo(ErrorCode.NONE);
        sendSound(FIRST_REQUESTS);

        assertThat(isNextChecked()).isTrue();
    }

    @Test
    void aBatchThatIsTooLargeIsNoFault() {
        assertThat(send("tiny", sound())).isEqualTo(ErrorCode.MESSAGE_TOO_LARGE);
        sendSound(FIRST_REQUESTS);

        assertThat(isNextChecked()).isFalse();
    }

    @Test
    void theSettingChecksAllBatches() {
        requests = new Requests(broker, settings("All").compressionCheck());
        sendSound(FIRST_REQUESTS);

        assertThat(isNextChecked()).isTrue();
    }

    @Test
    void theSettingHasADefaultAndRefusesOtherValues() {
        assertThat(NodeConfigs.builder().build().compressionCheck()).isEqualTo(CompressionCheck.ALL);
        assertThatThrownBy(() -> settings("true")).hasMessageContainingAll("ottla.compression.check", "sample or all");
    }

    private static NodeConfig settings(String check) {
        return NodeConfigs.builder().set("ottla.compression.check", check).build();
    }

    private boolean isNextChecked() {
        ErrorCode error = send("plain", damaged());
        assertThat(error).isIn(ErrorCode.NONE, ErrorCode.INVALID_RECORD);
        return error == ErrorCode.INVALID_RECORD;
    }

    /** Sends the batch on a new connection, at a point where the sample would leave it out. */
    private ErrorCode sendLate(ByteBuffer batch) {
        broker.reconnect();
        sendSound(FIRST_REQUESTS + 8);
        return send("plain", batch);
    }

    private void sendSound(int count) {
        for (int i = 0; i < count; i++) {
            assertThat(send("plain", sound())).isEqualTo(ErrorCode.NONE);
        }
    }

    private ErrorCode send(String topic, ByteBuffer batch) {
        return ErrorCode.forCode(
                requests.append(topic, 0, new BufferRecords(batch)).errorCode());
    }

    private ByteBuffer sound() {
        return new BatchBuilder()
                .compression(Compression.GZIP)
                .append(broker.nowMs(), Records.bytes("k"), Records.bytes(VALUE))
                .build();
    }

    /** Bytes 12 to 19 of the compressed record are 0xFF, and the batch's CRC is right. */
    private ByteBuffer damaged() {
        return withRightCrc(sound().putLong(RecordBatch.HEADER_SIZE + 12, -1));
    }

    /** The header states the offsets 0 and 1, and the records have {@code offsets}. */
    private ByteBuffer statingTwoRecords(Compression compression, long... offsets) {
        BatchBuilder builder = new BatchBuilder().compression(compression);
        for (long offset : offsets) {
            builder.append(
                    new BatchRecord(offset, broker.nowMs(), null, ByteBuffer.wrap(Records.bytes(VALUE)), List.of()));
        }
        return withRightCrc(builder.build().putInt(LAST_OFFSET_DELTA_AT, 1).putInt(RECORD_COUNT_AT, 2));
    }

    private static ByteBuffer withRightCrc(ByteBuffer batch) {
        CRC32C crc = new CRC32C();
        crc.update(batch.duplicate().position(CRC_AT + Integer.BYTES));
        return batch.putInt(CRC_AT, (int) crc.getValue());
    }
}
