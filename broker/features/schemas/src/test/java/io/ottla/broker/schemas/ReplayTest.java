package io.ottla.broker.schemas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.net.LogLines;
import io.ottla.registry.image.Change;
import io.ottla.registry.image.Mode;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.registry.topic.TopicRecord;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Batches that only other writers leave in the topic. */
class ReplayTest {
    private static final long PRODUCER = 7;

    private final Replay replay = new Replay(SchemaTopic.EMPTY, 0, 3, () -> Mark.NONE);

    @BeforeEach
    void confirm() {
        assertThat(replay.tryToConfirm(0, 3)).isTrue();
    }

    private static BatchBuilder schema(long offset, String subject) {
        String place = "\"subject\":\"" + subject + "\",\"version\":1,";
        return record(
                offset,
                "{\"keytype\":\"SCHEMA\"," + place + "\"magic\":1}",
                "{" + place + "\"id\":" + (offset + 1) + ",\"schema\":\"a\",\"deleted\":false}");
    }

    private static BatchBuilder record(long offset, String key, String value) {
        return new BatchBuilder()
                .baseOffset(offset)
                .append(1, key.getBytes(StandardCharsets.UTF_8), value.getBytes(StandardCharsets.UTF_8));
    }

    private static BatchBuilder inTransaction(BatchBuilder batch) {
        return batch.producer(PRODUCER, (short) 0, 0).transactional();
    }

    private static ByteBuffer log(BatchBuilder... batches) {
        ByteBuffer log = ByteBuffer.allocate(10_000);
        Stream.of(batches).forEach(batch -> log.put(batch.build()));
        return log.flip();
    }

    private List<String> subjects() {
        return replay.readingFrom(Leader.NO_TOPIC).topic().registry().catalog().subjects().keySet().stream()
                .map(SubjectName::toString)
                .toList();
    }

    @Test
    void aCopiedIdBeyondItsEraIsFollowedByOneGap() throws Exception {
        Leader promoted = new Leader(new Uuid(1, 1), 1, 2_000_000);
        replay.take(log(schema(4_999_999, "a").leaderEpoch(1_000_000)), List.of());
        SchemaTopic basis = replay.readingFrom(promoted).basis();
        assertThat(basis.registry().lastUsedId(".")).isEqualTo(6_000_000);

        // The first change has no new id.
        long offset = replay.nextOffset();
        for (TopicRecord stored :
                basis.recordsFor(List.of(new Change.SetMode(SubjectName.GLOBAL, Optional.of(Mode.READWRITE))))) {
            var batch = record(offset++, stored.key(), stored.value().orElseThrow());
            replay.take(log(batch.leaderEpoch(promoted.epoch())), List.of());
        }

        assertThat(replay.readingFrom(promoted).basis().registry().lastUsedId("."))
                .isEqualTo(6_000_000);
    }

    @Test
    void anEndThatIsTooLowDoesNotEndTheLoad() throws Exception {
        Replay misled = new Replay(SchemaTopic.EMPTY, 0, 1, () -> Mark.NONE);
        misled.tryToConfirm(0, 3);
        misled.take(log(schema(0, "a")), List.of());
        assertThat(misled.isLoaded()).isFalse();

        misled.tryToConfirm(0, 9);
        misled.take(log(schema(1, "b"), schema(2, "c")), List.of());
        assertThat(misled.isLoaded()).isTrue();
    }

    @Test
    void theNextFetchCorrectsAnEndThatIsTooHigh() throws Exception {
        Replay misled = new Replay(SchemaTopic.EMPTY, 0, 1, () -> Mark.NONE);
        misled.tryToConfirm(0, 1025);
        misled.take(log(schema(0, "a")), List.of());
        misled.tryToConfirm(0, 1);
        assertThat(misled.isLoaded()).isTrue();
    }

    @Test
    void aCompressedBatchIsRead() throws Exception {
        replay.take(log(schema(0, "a").compression(Compression.GZIP)), List.of());

        assertThat(subjects()).containsExactly("a");
    }

    @Test
    void anAbortedTransactionIsLeftOutUpToItsMarker() throws Exception {
        replay.take(
                log(
                        inTransaction(schema(0, "aborted")),
                        inTransaction(record(1, "", "")).control(),
                        inTransaction(schema(2, "committed"))),
                List.of(new FetchResponse.AbortedTransaction()
                        .producerId(PRODUCER)
                        .firstOffset(0)));

        assertThat(subjects()).containsExactly("committed");
        assertThat(replay.isLoaded()).isTrue();
    }

    @Test
    void unreadableRecordsAreSkippedWithOneWarning() throws Exception {
        try (LogLines lines = new LogLines(Replay.class.getName())) {
            replay.take(log(record(0, "no", "json"), record(1, "[]", "{}"), schema(2, "a")), List.of());

            assertThat(lines.warnings()).singleElement().asString().contains("offset 0");
        }
        assertThat(subjects()).containsExactly("a");
    }

    @Test
    void aDamagedBatchIsNotSkipped() {
        ByteBuffer log = log(schema(0, "a"));
        log.put(log.limit() - 5, (byte) 0);

        assertThatThrownBy(() -> replay.take(log, List.of())).hasMessageContaining("damaged");
        assertThat(replay.nextOffset()).isZero();
    }

    @Test
    void onlyAGapAfterTheLoadOutrunsTheReader() throws Exception {
        replay.take(log(schema(2, "a"), schema(3, "b")), List.of());
        assertThat(replay.isOutrun()).isFalse();

        replay.take(log(schema(5, "c")), List.of());
        assertThat(replay.isOutrun()).isTrue();
    }
}
