package io.ottla.compat.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.ottla.compat.OnBothTargets;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.matrix.MatrixCase;
import io.ottla.compat.matrix.MatrixCell;
import io.ottla.compat.scripts.Peer.TextRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Each client writes a large batch in each codec to its own topic. Then each client reads the topics of all clients.
 *
 * <p>LZ4 and Snappy split large content into blocks, and libraries differ in how they frame and link these blocks. Small
 * batches have one block, and hide these differences.
 */
@Tag("long")
class ExchangeTest extends OnBothTargets {
    private static final String SUITE = "exchange";
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
    private static final int BLOCK_BYTES = 64 * 1024;
    private static final int RECORDS_PER_BATCH = 300;
    private static final int RANDOM_BYTES_PER_RECORD = 300;

    /** Every record repeats this text, so that a block can refer to the block before it. */
    private static final String SHARED_TEXT = " a text that all values share".repeat(10);

    @TestFactory
    Stream<DynamicTest> eachClientReadsTheLargeBatchesOfAll() {
        List<Peer> peers = new ArrayList<>(List.of(new JavaPeer(target)));
        List<String> missing = new ArrayList<>();
        for (ClientProgram client : ClientProgram.values()) {
            if (client.isInstalled()) {
                peers.add(new ProgramPeer(client, target.bootstrap()));
            } else {
                missing.add(client.title());
                MatrixCase.skip(SUITE, client.title(), MatrixCell.ANY, MatrixCell.ANY, target.kind(), "not installed");
            }
        }
        List<WrittenTopic> topics = peers.stream().map(this::topicOf).toList();
        Stream<DynamicTest> writes = topics.stream()
                .flatMap(topic -> CODECS.stream()
                        .map(codec -> cell(
                                topic.writer(), "write a batch over 64 KiB: " + codec, () -> write(topic, codec))));
        Stream<DynamicTest> reads = peers.stream()
                .flatMap(reader -> topics.stream()
                        .map(topic -> cell(reader, readingOf(topic.writer().title()), () -> read(reader, topic))));
        peers.forEach(reader -> missing.forEach(writer -> MatrixCase.skip(
                SUITE, reader.title(), reader.version(), readingOf(writer), target.kind(), "not installed")));
        return Stream.concat(writes, reads);
    }

    private static String readingOf(String writer) {
        return "read the batches of: " + writer;
    }

    private DynamicTest cell(Peer peer, String feature, MatrixCase.Check check) {
        return dynamicTest(
                peer.title() + ", " + feature,
                () -> MatrixCase.check(SUITE, peer.title(), peer.version(), feature, target.kind(), check));
    }

    private WrittenTopic topicOf(Peer writer) {
        String name = uniqueTopic("exchange");
        Clients.createTopic(target, name, 1, Map.of());
        return new WrittenTopic(name, writer, new ArrayList<>());
    }

    private void write(WrittenTopic topic, String codec) throws Exception {
        int baseOffset = topic.records().size();
        List<TextRecord> records = IntStream.range(baseOffset, baseOffset + RECORDS_PER_BATCH)
                .mapToObj(ExchangeTest::recordAt)
                .toList();
        topic.writer().writeBatch(topic.name(), codec, records);
        topic.records().addAll(records);

        RecordBatch stored = lastStoredBatch(topic.name());
        assertThat(stored.baseOffset()).as("base offset of the last batch").isEqualTo(baseOffset);
        assertThat(stored.compressionType().name).as("stored codec").isEqualTo(codec);
        assertThat(stored.sizeInBytes()).as("stored bytes").isGreaterThan(BLOCK_BYTES);
    }

    private static TextRecord recordAt(int offset) {
        byte[] incompressible = new byte[RANDOM_BYTES_PER_RECORD];
        new Random(offset).nextBytes(incompressible);
        return new TextRecord(offset, "key " + offset, HexFormat.of().formatHex(incompressible) + SHARED_TEXT);
    }

    private RecordBatch lastStoredBatch(String topic) throws IOException {
        Path segment = target.dataFolder().resolve(topic + "-0/00000000000000000000.log");
        return MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment)))
                .lastBatch()
                .orElseThrow();
    }

    private static void read(Peer reader, WrittenTopic topic) {
        List<TextRecord> written = topic.records();
        assertThat(written.size()).as("written records").isEqualTo(CODECS.size() * RECORDS_PER_BATCH);
        List<TextRecord> read = reader.read(topic.name(), written.size());
        assertThat(read.size()).as("read records").isEqualTo(written.size());
        // One by one, since a message with both lists would have megabytes.
        for (int i = 0; i < written.size(); i++) {
            assertThat(read.get(i)).isEqualTo(written.get(i));
        }
    }

    /** @param records the records that the writer has sent so far */
    private record WrittenTopic(String name, Peer writer, List<TextRecord> records) {}
}
