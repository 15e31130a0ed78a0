package io.ottla.broker.data.deadletter;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.Compression;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A dead letter names its record, and has a copy of it where that is wanted and possible. */
class LetterContentTest {
    private final PostOffice office = new PostOffice(Map.of(), Optional.empty());

    @BeforeEach
    void createTarget() {
        office.createTarget();
    }

    @Test
    void withoutCopyingALetterHasOnlyHeaders() {
        office.setOfGroup(Destination.COPY_ENABLE, null);
        office.requests.appendAll("work", 2, "a", "b");
        office.reject(1);
        assertThat(office.values()).containsOnlyNulls();
        assertThat(office.written().getFirst().headers())
                .map(header -> header.key() + "=" + PostOffice.text(header.value()))
                .containsExactly(
                        "__dlq.errors.topic=work",
                        "__dlq.errors.partition=2",
                        "__dlq.errors.offset=1",
                        "__dlq.errors.group=g",
                        "__dlq.errors.delivery.count=3",
                        "__dlq.errors.message=Offset rejected by client.");
    }

    @Test
    void copiesAreFoundInAnyOrderInCompressedAndDistantBatches() {
        office.requests.append(
                "work", 2, Records.records(Records.builder(0, "a", "b", "c").compression(Compression.GZIP)));
        String large = "x".repeat(2 * LetterBatch.BYTES_MAX);
        office.requests.appendAll("work", 2, large, "e");
        office.reject(0, 2, 4, 1, 3);
        assertThat(office.values()).containsExactly("a", "c", "e", "b", large);
        assertThat(office.reported).containsExactly(1, 1, 1, 1, 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"max.message.bytes", "internal.segment.bytes"})
    void batchesFitTheTopicAndATooLargeRecordIsNotCopied(String limit) {
        office.broker.setConfig("dlq.work", limit, "1000");
        String half = "x".repeat(500);
        office.requests.appendAll("work", 2, half, half, half + half, "d");
        office.reject(0, 1, 2, 3);
        assertThat(office.values()).containsExactly(half, half, null, "d");
    }

    @Test
    void aDeletedRecordStillGetsItsLetter() {
        office.requests.appendAll("work", 2, "a", "b");
        office.broker.partition("work", 2).log().advanceLogStartOffset(1);
        office.reject(0, 1);
        assertThat(office.values()).containsExactly(null, "b");
    }

    @Test
    void aLetterWithoutAKeyWaitsWhileTheTopicIsCompacted() {
        office.broker.setConfig("dlq.work", "cleanup.policy", "compact");
        office.requests.append(
                "work",
                2,
                Records.records(new BatchBuilder()
                        .append(0, null, Records.bytes("a"))
                        .append(0, Records.bytes("k"), Records.bytes("b"))));
        office.reject(1, 0);
        assertThat(office.values()).containsExactly("b");
        assertThat(office.reported).containsExactly(1);

        office.broker.setConfig("dlq.work", "cleanup.policy", "delete");
        office.broker.advance(2_000);

        assertThat(office.values()).containsExactly("b", "a");
    }

    @Test
    void aLetterThatIsTooLargeEvenWithoutItsCopyWaitsAndKeepsTheCopy() {
        office.broker.setConfig("dlq.work", "max.message.bytes", "100");
        office.requests.appendAll("work", 2, "a");
        office.reject(0);
        office.broker.advance(60_000);
        assertThat(office.reported).isEmpty();

        office.broker.setConfig("dlq.work", "max.message.bytes", "1000");
        office.broker.advance(2_000);

        assertThat(office.values()).containsExactly("a");
    }

    @Test
    void lettersThatTheLeaderFindsTooLargeGoAloneAndThenWithoutACopy() {
        office.broker.setConfig("dlq.work", "internal.segment.bytes", "1000");
        office.requests.appendAll("work", 2, "a", "x".repeat(1_000), "c");

        office.reject(0, 1, 2);

        assertThat(office.reported).containsExactly(1, 1, 1);
        assertThat(office.values()).containsExactly("a", null, "c");
    }
}
