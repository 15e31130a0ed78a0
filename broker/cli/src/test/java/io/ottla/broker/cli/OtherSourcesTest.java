package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.io.BufferRecords;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests mirrors of sources that keep to the protocol, but do not behave like Kafka. */
@Tag("long")
@Timeout(300)
@Guarantee("end-gap")
class OtherSourcesTest {
    private static final String TOPIC = "table";

    /** Has the hash code of {@link #TOPIC}, and so shares its shard and its fetches. */
    private static final String NEIGHBOUR = "tabmF";

    private final int sourcePort = FreePorts.pick();
    private final SourceProxy proxy = new SourceProxy(sourcePort);
    private final MirrorSites sites = new MirrorSites(
            Map.of(
                    "listeners", "PLAINTEXT://127.0.0.1:" + sourcePort,
                    "advertised.listeners", "PLAINTEXT://" + proxy.address()),
            Map.of(),
            Map.of());

    OtherSourcesTest() throws IOException {}

    @AfterEach
    void end() throws IOException {
        sites.close();
        proxy.close();
    }

    private void start(String cleanupPolicy) throws Exception {
        sites.source.create(TOPIC, Map.of("cleanup.policy", cleanupPolicy));
        sites.source.send(TOPIC, "a", "b", "c");
        sites.succeed("start", "old", "--topics", TOPIC);
    }

    private List<String> promoteAndRead() throws Exception {
        sites.succeed("promote", "old", "--quiet-seconds", "1");
        return sites.mirror.read(TOPIC, "reader");
    }

    @Test
    void aSourceThatEndsTheConnectionAtANewGreetingIsCopied() throws Exception {
        proxy.greetingVersionMax = 3;

        start("delete");

        assertThat(promoteAndRead()).containsExactly("0=a", "1=b", "2=c");
    }

    @Test
    void recordsThatTheSourceHoldsBackAreNotSkippedEvenDuringAPromotion() throws Exception {
        proxy.records = any -> ByteBuffer.allocate(0);
        start("compact");
        sites.succeed("promote", "old", "--prepare");

        Await.until(() -> sites.mirror.end(TOPIC) > 0
                || sites.succeed("status").contains("the source has a record at offset 0, but does not send it"));
        proxy.records = UnaryOperator.identity();

        assertThat(promoteAndRead()).containsExactly("0=a", "1=b", "2=c");
    }

    @Test
    void whatLooksLikeAGapIsShownAndStillCopiedBeforeAPromotion() throws Exception {
        hideAllRecords();
        proxy.records = UnaryOperator.identity();

        assertThat(promoteAndRead()).containsExactly("0=a", "1=b", "2=c");
    }

    @Test
    void aPromotionSkipsAGapAndSaysSo() throws Exception {
        hideAllRecords();

        assertThat(sites.succeed("promote", "old", "--quiet-seconds", "1"))
                .contains("Note: table skips 3 offsets at its end");
        assertThat(sites.mirror.send(TOPIC, "own")).isEqualTo(3);
    }

    @Test
    void aGapIsFoundAlthoughAnotherTopicHasRecordsInEachAnswer() throws Exception {
        sites.source.create(NEIGHBOUR, Map.of());
        try (var producer = sites.source.producer(Map.of("linger.ms", 0))) {
            Runnable write = () -> {
                var unused = producer.send(new ProducerRecord<>(NEIGHBOUR, "busy"));
                producer.flush();
            };
            proxy.findsNoTimestamp = true;
            proxy.records = records -> {
                write.run();
                boolean isOfNeighbour =
                        UTF_8.decode(records.duplicate()).toString().contains("busy");
                return isOfNeighbour ? records : ByteBuffer.allocate(0);
            };
            write.run();
            sites.source.create(TOPIC, Map.of("cleanup.policy", "compact"));
            sites.source.send(TOPIC, "a", "b", "c");
            sites.succeed("start", "old", "--topics", TOPIC + "|" + NEIGHBOUR);

            assertThat(sites.succeed("promote", "old", "--topic", TOPIC, "--quiet-seconds", "1"))
                    .contains("Note: table skips 3 offsets at its end");

            proxy.records = UnaryOperator.identity();
        }
        sites.awaitCopy(NEIGHBOUR);
        assertThat(sites.mirror.read(NEIGHBOUR, "reader")).isEqualTo(sites.source.read(NEIGHBOUR, "reader"));
    }

    private void hideAllRecords() throws Exception {
        proxy.records = any -> ByteBuffer.allocate(0);
        proxy.findsNoTimestamp = true;
        start("compact");
        Await.until(() -> sites.succeed("status").contains("the source sends no records for 3 offsets at its end"));
    }

    @Test
    void aSourceThatBuildsItsBatchesAnewIsCopiedAcrossACutConnection() throws Exception {
        proxy.records = OtherSourcesTest::asOneBatch;
        start("delete");
        sites.awaitCopy(TOPIC);

        proxy.cutConnections();
        sites.source.send(TOPIC, "d", "e");

        assertThat(promoteAndRead()).containsExactly("0=a", "1=b", "2=c", "3=d", "4=e");
    }

    private static ByteBuffer asOneBatch(ByteBuffer records) {
        List<RecordBatch> batches = Records.batches(new BufferRecords(records));
        BatchBuilder whole = new BatchBuilder()
                .compression(Compression.GZIP)
                .baseOffset(batches.getFirst().baseOffset());
        for (RecordBatch batch : batches) {
            try (RecordReader reader = RecordReader.open(batch, records.capacity())) {
                reader.forEachRemaining(whole::append);
            }
        }
        return whole.build();
    }
}
