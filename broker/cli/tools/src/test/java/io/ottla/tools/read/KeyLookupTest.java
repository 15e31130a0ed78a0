package io.ottla.tools.read;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.text.placement.Partitioner;
import io.ottla.registry.TestRegistry;
import io.ottla.tools.registry.FakeRegistry;
import io.ottla.tools.registry.LazyRegistry;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code --key} in 24 partitions. A value is its record's number, which is also its timestamp. */
class KeyLookupTest {
    private static final int PARTITIONS = 24;

    private final FakeLogs logs = new FakeLogs(PARTITIONS);
    private int written;

    private void add(int partition, String key) {
        logs.add(partition, ++written, key, String.valueOf(written));
    }

    private void add(Partitioner partitioner, int partitionCount, String key) {
        add(partitioner.partitionOf(key.getBytes(ISO_8859_1), partitionCount), key);
    }

    private void fill(Partitioner partitioner, int partitionCount, int records) {
        IntStream.range(0, records).forEach(_ -> add(partitioner, partitionCount, "key-" + written));
    }

    private Printed read(String... arguments) {
        return Printed.by(logs, null, arguments);
    }

    private List<String> values(String... arguments) {
        return new String(read(arguments).output(), UTF_8).lines().toList();
    }

    @ParameterizedTest
    @EnumSource
    void aLookupReadsAtMostAnEighth(Partitioner partitioner) {
        add(partitioner, PARTITIONS, "a");
        fill(partitioner, PARTITIONS, 24_000);
        add(partitioner, PARTITIONS, "a");

        assertThat(values("--key", "a")).containsExactly("1", "24002");
        assertThat(logs.polled()).isLessThan(written / 8);
        assertThat(read("--key", "a").warnings())
                .singleElement()
                .asString()
                .contains(partitioner.title(), "--all-partitions");
    }

    @Test
    void aKeyIsFoundInItsPartitionsBeforeTheTopicGrew() {
        List<String> expected = new ArrayList<>();
        for (int count : List.of(1, 5, 13, PARTITIONS)) {
            fill(Partitioner.MURMUR2, count, 600 * count + 33);
            add(Partitioner.MURMUR2, count, "moving");
            expected.add(String.valueOf(written));
            fill(Partitioner.MURMUR2, count, 200 * count);
        }

        assertThat(values("--key", "moving")).isEqualTo(expected);
        assertThat(logs.polled()).isLessThan(written / 2);
    }

    @Test
    void aFormerProducerWithAnotherHashIsNoticed() {
        fill(Partitioner.MURMUR2, PARTITIONS, 2_000);
        fill(Partitioner.FNV1A, PARTITIONS, 2_000);
        add(Partitioner.FNV1A, PARTITIONS, "a");
        fill(Partitioner.FNV1A, PARTITIONS, 2_000);
        fill(Partitioner.MURMUR2, PARTITIONS, 18_000);
        add(Partitioner.MURMUR2, PARTITIONS, "a");

        assertThat(values("--key", "a")).containsExactly("4001", "24002");
    }

    @Test
    void aSingleCorrectionByKcatIsTheLatestValue() {
        add(Partitioner.MURMUR2, PARTITIONS, "a");
        fill(Partitioner.MURMUR2, PARTITIONS, 15_000);
        add(Partitioner.CRC32, PARTITIONS, "a");
        fill(Partitioner.MURMUR2, PARTITIONS, 9_000);

        assertThat(values("--key", "a", "--latest")).containsExactly("a\t15002");
    }

    @Test
    void aLaterValueInAnyPartitionIsTheLatest() {
        fill(Partitioner.MURMUR2, PARTITIONS, 15_000);
        add(Partitioner.MURMUR2, PARTITIONS, "a");
        fill(Partitioner.MURMUR2, PARTITIONS, 500);
        add(20, "a");
        fill(Partitioner.MURMUR2, PARTITIONS, 500);

        assertThat(values("--key", "a", "--latest")).containsExactly("a\t15502");
        assertThat(logs.polled()).isLessThan(written / 4);
        assertThat(read("--key", "a", "--latest").warnings()).isEmpty();
    }

    @Test
    void aLaterTombstoneInAnyPartitionDeletesTheKey() {
        add(Partitioner.MURMUR2, PARTITIONS, "a");
        fill(Partitioner.MURMUR2, PARTITIONS, 3_000);
        logs.add(20, ++written, "a", null);
        fill(Partitioner.MURMUR2, PARTITIONS, 9_000);

        assertThat(values("--key", "a", "--latest")).isEmpty();
    }

    @Test
    void aLaterValueInAnyPartitionOfALargeTopicIsTheLatest() {
        add(Partitioner.MURMUR2, PARTITIONS, "a");
        String large = "x".repeat(2_000);
        for (int count = 0; count < 24_000; count++) {
            String key = "key-" + count;
            logs.add(Partitioner.MURMUR2.partitionOf(key.getBytes(UTF_8), PARTITIONS), ++written, key, large);
            if (count == 3_000) {
                add(20, "a");
            }
        }

        assertThat(values("--key", "a", "--latest")).containsExactly("a\t3003");
    }

    @Test
    void aProducerThatChoosesPartitionsCausesAFullSearch() {
        add(Partitioner.MURMUR2, PARTITIONS, "a");
        fill(Partitioner.MURMUR2, PARTITIONS, 6_000);
        add(3, "a");
        fill(Partitioner.MURMUR2, PARTITIONS, 6_000);
        IntStream.range(0, PARTITIONS).forEach(partition -> add(partition, "chosen"));

        assertThat(values("--key", "a")).containsExactly("1", "6002");
    }

    @Test
    void aKeyIsMissingOnlyAfterAllPartitionsAreSearched() {
        fill(Partitioner.MURMUR2, PARTITIONS, 3_000);
        add(20, "stray");
        add(Partitioner.MURMUR2, PARTITIONS, "a");
        add(20, "a");
        fill(Partitioner.MURMUR2, PARTITIONS, 9_000);

        assertThat(values("--key", "stray")).containsExactly("3001");
        assertThat(values("--key", "a", "--all-partitions")).containsExactly("3002", "3003");
        assertThat(values("--key", "a", "--all-partitions", "--last", "1")).containsExactly("3003");
        assertThat(read("--key", "none", "--last", "1").warnings())
                .last()
                .asString()
                .contains("none of the chosen records");
    }

    @Test
    void theLastLineSaysThatASampledLookupMayBeIncomplete() {
        add(Partitioner.MURMUR2, PARTITIONS, "a");
        fill(Partitioner.MURMUR2, PARTITIONS, 3_000);
        add(Partitioner.CRC32, PARTITIONS, "a");
        fill(Partitioner.MURMUR2, PARTITIONS, 9_000);

        assertThat(terminalOf("--key", "a"))
                .startsWith("1\nthe output may be incomplete")
                .endsWith("--all-partitions finds all\n");
        assertThat(terminalOf("--key", "a", "--all-partitions")).isEqualTo("1\n3002\n");
    }

    /** Returns records and warnings in the order in which a user sees them. */
    private String terminalOf(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Consumer<String> warnings = text -> out.writeBytes((text + "\n").getBytes(UTF_8));
        Printed.readingOf(null, out, warnings, arguments).readToEnds(logs, _ -> Map.of());
        return out.toString(UTF_8);
    }

    @Test
    void aMissAmongBinaryKeysFails() {
        add(0, "\0\0\0\21");

        assertThat(read("--key", "17").hasFailed()).isTrue();
        assertThat(values("--key-hex", "00000011")).containsExactly("1");
    }

    @Test
    void aMissBesideTheSameKeyInQuotesFails() {
        add(0, "\"a\"");

        assertThat(read("--key", "a").hasFailed()).isTrue();
        assertThat(String.join("\n", read("--key", "a").warnings())).contains("Add the quotes");
        assertThat(read("--key", "b").hasFailed()).isFalse();
        assertThat(values("--key", "\"a\"")).containsExactly("1");
    }

    @Test
    void aKeyIsEncodedByEachVersionOfItsSchema() {
        TestRegistry schemas = new TestRegistry();
        schemas.register("t-key", "id");
        schemas.register("t-key", "id note?");
        for (String id : List.of("\0\0\0\0\1", "\0\0\0\0\2")) {
            IntStream.range(0, 6_000).forEach(_ -> add(Partitioner.MURMUR2, PARTITIONS, id + "id k" + written));
            add(Partitioner.MURMUR2, PARTITIONS, id + "id a");
            IntStream.range(0, 6_000).forEach(_ -> add(Partitioner.MURMUR2, PARTITIONS, id + "id k" + written));
        }
        try (FakeRegistry server = new FakeRegistry().backedBy(schemas)) {
            var registry = new LazyRegistry(Optional.of(server.url()), Map.of(), () -> schemas.parser);

            assertThat(Printed.by(logs, registry, "--key", "{\"fields\": [\"id\", \"a\"]}")
                            .output())
                    .asString()
                    .isEqualTo("6001\n18002\n");
            assertThat(logs.polled()).isLessThan(written / 4);
            assertThat(Printed.by(logs, registry, "--key", "a").warnings())
                    .last()
                    .asString()
                    .contains("does not fit the schema");
        }
    }
}
