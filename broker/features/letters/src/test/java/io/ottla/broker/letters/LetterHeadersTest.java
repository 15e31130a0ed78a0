package io.ottla.broker.letters;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordHeader;
import io.ottla.wire.io.Uuid;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the headers of each writer of letters. A value that begins with 0x is hexadecimal. */
class LetterHeadersTest {
    private static final String SHARE = "__dlq.errors.topic=orders __dlq.errors.partition=2 __dlq.errors.offset=300";
    private static final String SPRING = "kafka_dlt-original-topic=orders kafka_dlt-original-partition=0x00000002"
            + " kafka_dlt-original-offset=0x000000000000012c";
    private static final String RETRY = "kafka_original-topic=orders kafka_original-partition=0x00000002"
            + " kafka_original-offset=0x000000000000012c";
    private static final String CONNECT =
            "__connect.errors.topic=orders __connect.errors.partition=2 __connect.errors.offset=300";

    private static DeadLetter letter(String headers) {
        return new DeadLetter(new BatchRecord(
                0,
                5,
                null,
                null,
                Stream.of(headers.split(" ", -1)).map(LetterHeadersTest::header).toList()));
    }

    private static RecordHeader header(String text) {
        String[] parts = text.split("=", 2);
        byte[] value = parts[1].startsWith("0x")
                ? HexFormat.of().parseHex(parts[1].substring(2))
                : parts[1].replace('~', ' ').getBytes(UTF_8);
        return new RecordHeader(parts[0], ByteBuffer.wrap(value));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                SHARE + " __dlq.errors.group=billing __dlq.errors.message=Bad __dlq.errors.delivery.count=5",
                SPRING + " kafka_dlt-original-consumer-group=billing kafka_dlt-exception-fqcn=Listener"
                        + " kafka_dlt-exception-cause-fqcn=Bad kafka_dlt-exception-stacktrace=at",
                RETRY
                        + " kafka_dlt-original-consumer-group=billing kafka_exception-fqcn=Bad retry_topic-attempts=0x00000004"
                        + " kafka_original-topic=orders-retry",
                "__connect.errors.topic=earlier " + CONNECT + " __connect.errors.connector.name=billing"
                        + " __connect.errors.exception.class.name=Bad __connect.errors.stage=TASK_PUT"
            })
    void eachFormatTellsItsOriginAndLosesOnlyItsOwnHeaders(String headers) {
        DeadLetter letter = letter("trace=1 " + headers + " tenant=7");

        assertThat(letter.origin()).contains(new DeadLetter.Origin(new TopicPartition("orders", 2), 300));
        assertThat(letter.group()).isEqualTo("billing");
        assertThat(letter.failure().error()).isEqualTo("Bad");
        assertThat(letter.copy().headers()).containsExactly(header("trace=1"), header("tenant=7"));
    }

    @Test
    void theLastWriterCounts() {
        DeadLetter letter = letter(SPRING + " " + CONNECT.replace("orders", "orders-dlt"));

        assertThat(letter.source()).isEqualTo("orders-dlt");
        assertThat(letter.copy().headers()).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                SHARE + " __dlq.errors.topic=other",
                CONNECT + " __connect.errors.topic=<b>",
                CONNECT + " __connect.errors.partition=4294967298",
                CONNECT + " __connect.errors.offset=-1",
                SPRING + " kafka_dlt-original-partition=2",
                SPRING + " kafka_dlt-original-partition=0xffffffff"
            })
    void malformedHeadersNameNoOrigin(String headers) {
        assertThat(letter(headers).origin()).isEmpty();
    }

    @Test
    void aFloodOfHeadersIsNotRead() {
        assertThat(letter(SHARE + " a=".repeat(DeadLetter.HEADERS_MAX)).origin())
                .isEmpty();
    }

    @Test
    void anApplicationsOwnErrorIsGroupedByItsClass() {
        assertThat(letter("error=BadRecord:~order~17").failure())
                .isEqualTo(new DeadLetter.Failure("BadRecord", "order 17"));
    }

    @Test
    void aLetterIsNotAboutANewerRecord() {
        assertThat(letter(SHARE).isAbout(new BatchRecord(0, 6, null, null, List.of())))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "dlq.of.jobs, jobs, true",
        "dlq.of.jobs, of.jobs, false",
        "jobs.DLT, jobs, true",
        "dlq.jobs, jobs, true",
        "jobs-dlt, wages, false",
        "jobs, jobs, false"
    })
    void aNameConfirmsOnlyItsOwnSource(String name, String source, boolean isConfirmed) {
        assertThat(new LetterTopic(name, Uuid.ZERO, List.of(), List.of()).isNamedAfter(source))
                .isEqualTo(isConfirmed);
    }
}
