package io.ottla.broker.api.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.CompressionCheck;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which batches are decompressed or compressed on a separate thread, so that other clients need not wait. */
class SlowBatchTest {
    private static final int MEBIBYTE = 1 << 20;

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private Requests requests = new Requests(broker);

    @BeforeEach
    void createTopics() {
        broker.createTopic("plain", 1);
        broker.createTopic("compacted", 1, "cleanup.policy", "compact");
        broker.createTopic("repacked", 1, "compression.type", "lz4");
    }

    private boolean takesLong(String topic, Compression compression, byte[] value) {
        return takesLong(request(topic, 0, compression, value));
    }

    private static byte[] randomBytes(int size) {
        byte[] bytes = new byte[size];
        new Random(5).nextBytes(bytes);
        return bytes;
    }

    private ProduceRequest request(String topic, int partition, Compression compression, byte[] value) {
        BatchBuilder batch = new BatchBuilder()
                .compression(compression, compression.defaultLevel())
                .append(broker.nowMs(), Records.bytes("key"), value);
        return Requests.produceRequest(-1, topic, partition, Records.records(batch));
    }

    private boolean takesLong(ProduceRequest request) {
        Answered<ProduceResponse> answered = broker.send(requests.produce, Requests.PRODUCE, request);
        broker.settle();

        assertThat(answered.response()
                        .responses()
                        .getFirst()
                        .partitionResponses()
                        .getFirst()
                        .errorCode())
                .isEqualTo(ErrorCode.NONE.code());
        return answered.tookLong();
    }

    @ParameterizedTest
    @CsvSource({"plain, false", "compacted, true", "repacked, true"})
    void aSmallBatchWithMuchContentTakesLongWhereItIsUnpacked(String topic, boolean takesLong) {
        requests = new Requests(broker, CompressionCheck.SAMPLE);
        for (int i = 0; i < BatchSample.FIRST_REQUESTS; i++) {
            takesLong("plain", Compression.ZSTD, new byte[1]);
        }
        assertThat(takesLong(topic, Compression.ZSTD, new byte[MEBIBYTE])).isEqualTo(takesLong);
    }

    @ParameterizedTest
    @CsvSource({"plain, false", "compacted, false", "repacked, true"})
    void aLargeUncompressedBatchTakesLongWhereItIsPacked(String topic, boolean takesLong) {
        // This is a little less than the largest batch that a topic accepts by default.
        byte[] value = randomBytes(MEBIBYTE - 1_000);
        takesLong(topic, Compression.NONE, new byte[1]);
        assertThat(takesLong(topic, Compression.NONE, value)).isEqualTo(takesLong);
    }

    @Test
    void byDefaultEachBatchWithMuchContentTakesLong() {
        for (int i = 0; i < BatchSample.FIRST_REQUESTS; i++) {
            takesLong("plain", Compression.ZSTD, new byte[1]);
        }
        assertThat(takesLong("plain", Compression.ZSTD, new byte[MEBIBYTE])).isTrue();
    }

    @Test
    void aSampledBatchWithMuchContentTakesLong() {
        requests = new Requests(broker, CompressionCheck.SAMPLE);
        assertThat(takesLong("plain", Compression.ZSTD, new byte[MEBIBYTE])).isTrue();
    }

    @Test
    void onlyTheFirstBatchOfACompressionTakesLong() {
        for (Compression compression : new Compression[] {Compression.ZSTD, Compression.SNAPPY}) {
            assertThat(takesLong("plain", compression, new byte[1])).isTrue();
            assertThat(takesLong("plain", compression, new byte[1])).isFalse();
        }
        assertThat(takesLong("repacked", Compression.NONE, new byte[1])).isTrue();
        assertThat(takesLong("repacked", Compression.NONE, new byte[1])).isFalse();
    }

    @Test
    void aRequestIsNotTriedOnTheLoopIfItWouldBeSlowAtTheRatioOfTheLastOne() {
        takesLong("plain", Compression.ZSTD, new byte[MEBIBYTE]);

        assertThat(takesLong("plain", Compression.ZSTD, randomBytes(1_000))).isTrue();
        assertThat(takesLong("plain", Compression.ZSTD, randomBytes(1_000))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "100000, true"})
    void theBatchesOfARequestShareTheLoopsBudget(int otherBytes, boolean takesLong) {
        broker.createTopic("pair", 2);
        takesLong("plain", Compression.LZ4, new byte[1]);
        ProduceRequest request = request("pair", 0, Compression.LZ4, new byte[200_000]);
        ProduceRequest other = request("pair", 1, Compression.LZ4, new byte[otherBytes]);
        request.topicData(
                List.of(request.topicData().getFirst(), other.topicData().getFirst()));

        assertThat(takesLong(request)).isEqualTo(takesLong);
    }

    @Test
    void anOrdinaryBatchDoesNotTakeLong() {
        takesLong("repacked", Compression.SNAPPY, new byte[1]);
        for (String topic : new String[] {"plain", "compacted", "repacked"}) {
            assertThat(takesLong(topic, Compression.SNAPPY, new byte[50_000])).isFalse();
        }
    }
}
