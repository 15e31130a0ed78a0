package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the messages that the console shows of logs with damage and with gaps. The test writes the segments itself. */
@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MessageGapsTest {
    private static final int CRC_AT = 17;
    private static final int CHECKED_FROM = 21;

    private Path data;
    private Ottla broker;
    private ConsoleUser viewer;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        data = folder;
        Settings settings = Settings.builder()
                .listen("localhost", 0)
                .data(data)
                .set("ottla.console.listener", ":0")
                .build();
        try (Ottla first = Ottla.start(settings);
                Admin admin = Admin.create(Map.of("bootstrap.servers", first.bootstrapServers()))) {
            for (String topic : List.of("packed", "rotten", "compacted", "large")) {
                admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
                        .all()
                        .get();
                assertThat(ConsoleUser.of(first)
                                .post("/api/topics/" + topic + "/messages", "x")
                                .statusCode())
                        .isEqualTo(200);
            }
        }
        write("packed", batch(0, 1, "first"), damagedGzip(1, 3), batch(4, 1, "last"));
        write("rotten", batch(0, 1, "first"), batch(1, 21, "sound"), batch(22, 1, "last"));
        write("compacted", batch(0, 1, "first"), batch(900, 1, "last"));
        String large = "x".repeat(700_000);
        write("large", batch(0, 1, large), batch(1, 1, large), batch(2, 1, large));
        broker = Ottla.start(settings);
        viewer = ConsoleUser.of(broker);
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    private static ByteBuffer batch(long offset, int records, String value) {
        return fill(new BatchBuilder(), offset, records, value);
    }

    private static ByteBuffer fill(BatchBuilder builder, long offset, int records, String value) {
        builder.baseOffset(offset).leaderEpoch(0);
        for (int record = 0; record < records; record++) {
            builder.append(System.currentTimeMillis(), null, value.getBytes(StandardCharsets.UTF_8));
        }
        return builder.build().slice();
    }

    /** A batch with a right checksum, whose gzip stream is damaged. */
    private static ByteBuffer damagedGzip(long offset, int records) {
        ByteBuffer batch =
                fill(new BatchBuilder().compression(Compression.GZIP), offset, records, "some value ".repeat(20));
        batch.putLong(RecordBatch.HEADER_SIZE + 12, -1);
        CRC32C crc = new CRC32C();
        crc.update(batch.duplicate().position(CHECKED_FROM));
        return batch.putInt(CRC_AT, (int) crc.getValue());
    }

    private Path segment(String topic) {
        return data.resolve(topic + "-0/00000000000000000000.log");
    }

    private void write(String topic, ByteBuffer... batches) throws IOException {
        try (FileChannel file = FileChannel.open(segment(topic), StandardOpenOption.WRITE)) {
            file.write(batches);
        }
    }

    /** Changes a byte of a text in the log, as a failing disk would. */
    private void rot(String topic, String text) throws IOException {
        int position =
                Files.readString(segment(topic), StandardCharsets.ISO_8859_1).indexOf(text);
        try (FileChannel file = FileChannel.open(segment(topic), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(1), position);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?offset=0", "?find=st"})
    void aBatchThatCannotBeUnpackedIsNamedAndHidesNoOthers(String query) throws Exception {
        assertThat(viewer.get("/api/topics/packed/messages" + query).body())
                .contains("\"first\"", "\"last\"", "offsets 1 to 3 of partition packed-0 cannot be shown");
    }

    @Test
    void olderMessagesAreOfferedBeforeADamagedBatch() throws Exception {
        assertThat(viewer.get("/api/topics/packed/messages?limit=4").body())
                .contains("\"older\":[{\"partition\":0,\"offset\":1}]");
    }

    @Test
    void aDamagedMessageIsNotSentAgain() throws Exception {
        HttpResponse<String> answer = viewer.post("/api/topics/packed/messages?again=0:2", "");

        assertThat(answer.statusCode()).isEqualTo(422);
        assertThat(answer.body()).contains("offsets 1 to 3");
    }

    /** The broker checks batches from before its start. It sends newer ones as they are. */
    @Test
    void damageOnTheDiskIsNamedAndHidesNoOtherMessages() throws Exception {
        rot("rotten", "sound");
        assertThat(viewer.get("/api/topics/rotten/messages").body())
                .contains("\"first\"", "\"last\"", "offsets 1 to 21 of partition rotten-0", "damage on its disk");

        // A small write would be served from memory.
        viewer.post("/api/topics/rotten/messages", "fresh" + ".".repeat(5_000));
        rot("rotten", "fresh");
        assertThat(viewer.get("/api/topics/rotten/messages?limit=1").body())
                .contains("\"messages\":[]", "offset 23 of partition rotten-0", "checksum");
    }

    @Test
    void readingFromAnOffsetPassesOverCompactedMessages() throws Exception {
        assertThat(viewer.get("/api/topics/compacted/messages?offset=1").body())
                .contains("\"last\"", "\"problems\":[]");
    }

    @Test
    void readingThatStopsEarlySaysWhere() throws Exception {
        assertThat(viewer.get("/api/topics/large/messages?offset=0").body())
                .containsPattern("go on from partition:offset 0:[12]");
        assertThat(viewer.get("/api/topics/large/messages?offset=0&limit=1").body())
                .contains("\"problems\":[]");
    }
}
