package io.ottla.tools.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.terminal.ProgressBar;
import io.ottla.broker.text.terminal.Terminal;
import io.ottla.tools.scan.Range;
import io.ottla.tools.scan.Scan;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class LatestRecordsTest {
    private final FakeLogs logs = new FakeLogs(2);
    private final List<String> warnings = new ArrayList<>();

    private String table(String... arguments) {
        Printed printed = Printed.by(
                logs,
                null,
                Stream.concat(Stream.of("--latest"), Stream.of(arguments)).toArray(String[]::new));
        warnings.addAll(printed.warnings());
        return new String(printed.output(), UTF_8) + (printed.hasFailed() ? "failed" : "");
    }

    @Test
    void offsetsDecideInAPartitionAndTimestampsBetweenPartitions() {
        logs.add(0, 9, "b", "first");
        logs.add(0, 1, "b", "second");
        logs.add(0, 5, "a", "moved");
        logs.add(1, 4, "a", "old");
        logs.add(0, 1, "gone", "old");
        logs.add(1, 2, "gone", null);
        logs.add(1, 3, null, "keyless");

        assertThat(table()).isEqualTo("a\tmoved\nb\tsecond\n");
        assertThat(table("--key", "gone")).isEmpty();
        assertThat(warnings)
                .containsExactly(
                        "records that are left out, since they have no key: 1", "the key is deleted by a tombstone");
    }

    @Test
    void aConditionNeverPicksAnOldValue() {
        logs.add(0, 1, "a", "open");
        logs.add(0, 2, "a", "paid");
        logs.add(0, 3, "b", "open");

        assertThat(table("--where", "value = open")).isEqualTo("b\topen\n");
        assertThat(table("--offset", "0-0")).isEqualTo("a\topen\n");
    }

    @Test
    void twoValuesOfOneTimestampFail() {
        logs.add(0, 1, "a", "one");
        logs.add(1, 1, "a", "other");

        assertThat(table("--json")).endsWith("failed");
        assertThat(warnings).singleElement().asString().contains("newest value is unknown");
    }

    @Test
    void largeValuesAreReadAgainAndTooManyKeysAreRefused() {
        IntStream.range(0, 300)
                .forEach(number -> logs.add(0, number, "key-" + number % 100, number + " ".repeat(1_000)));
        List<Long> offsets = new ArrayList<>();
        Source latest = findInHeapOf(100_000);

        latest.read(record -> {
            offsets.add(record.offset());
            return Scan.Next.RECORD;
        });
        assertThat(offsets).hasSize(100).startsWith(200L).isSorted();
        assertThat(logs.polled()).isEqualTo(400);

        logs.deleteAtFirstPoll(0, 210);
        latest.read(_ -> Scan.Next.RECORD);
        assertThat(warnings).last().asString().endsWith("deleted during the read: 10");
        assertThatThrownBy(() -> findInHeapOf(10_000)).hasMessageContaining("OTTLA_HEAP");
    }

    @Test
    void aKeyThatIsCompactedDuringTheReadHasItsNewValue() {
        IntStream.range(0, 20).forEach(number -> logs.add(0, number, "busy", "same"));
        logs.add(0, 20, "late", "old");
        logs.afterPolling(1, () -> {
            logs.addAndCompact(0, 21, "late", "new");
            IntStream.range(0, 20).forEach(number -> logs.add(0, number, "busy", "same"));
            logs.add(0, 22, "later", "old");
            logs.afterPolling(21, () -> logs.addAndCompact(0, 23, "later", "new"));
        });

        assertThat(table()).isEqualTo("busy\tsame\nlate\tnew\nlater\tnew\n");
    }

    @Test
    void aWantedKeyThatIsCompactedDuringItsSearchIsFound() {
        IntStream.range(0, 20).forEach(number -> logs.add(0, number, "busy", "same"));
        logs.add(0, 20, "late", "old");
        logs.afterPolling(1, () -> logs.addAndCompact(0, 21, "late", "new"));

        assertThat(table("--key", "late")).isEqualTo("late\tnew\n");
        assertThat(warnings).isEmpty();
    }

    @Test
    void aKeyThatIsCompactedBeforeTheSecondPassHasItsNewValue() {
        IntStream.range(0, 300).forEach(number -> logs.add(0, number, "key-" + number % 100, " ".repeat(1_000)));
        Source latest = findInHeapOf(100_000);
        logs.addAndCompact(0, 300, "key-7", "new");
        logs.addAndCompact(0, 301, "key-8", null);
        logs.add(0, 302, "key-9", "too late");
        List<Long> offsets = new ArrayList<>();

        latest.read(record -> {
            offsets.add(record.offset());
            return Scan.Next.RECORD;
        });

        assertThat(offsets).hasSize(99).endsWith(299L, 300L);
        assertThat(warnings).isEmpty();
    }

    @Test
    void aFormerTableFailsIfCompactionMayHaveRemovedItsValues() {
        logs.add(0, 1, "a", "old");
        logs.add(0, 2, "b", "kept");
        logs.addAndCompact(0, 3, "a", "new");

        assertThat(table("--offset", "0-1")).isEqualTo("b\tkept\nfailed");
        assertThat(warnings).singleElement().asString().contains("compaction");
        assertThat(table("--offset", "0-1", "--key", "a")).isEqualTo("failed");
        assertThat(table("--offset", "0-1", "--stop-early")).isEqualTo("b\tkept\n");
        assertThat(table()).isEqualTo("a\tnew\nb\tkept\n");
    }

    private Source findInHeapOf(long bytes) {
        Arguments options = ReadOptions.parse(List.of("t"));
        Decoder decoder = new Decoder(null, false, warnings::add);
        Filter filter = new Filter(options, Selection.of(options, ZonedDateTime.now(ZoneOffset.UTC)), decoder);
        Printer printer = new Printer(
                Channels.newChannel(OutputStream.nullOutputStream()),
                new ProgressBar(System.err, Terminal.NONE),
                warnings::add);
        return new LatestRecords(new Scan(logs, printer), filter, decoder, printer, bytes)
                .find(
                        Map.of(new TopicPartition("t", 0), new Range(0, 300)),
                        _ -> Map.of(),
                        new Tail(logs, Map.of(new TopicPartition("t", 0), 300L)));
    }
}
