package io.ottla.tools.write;

import static io.ottla.broker.text.placement.Partitioner.CRC32;
import static io.ottla.broker.text.placement.Partitioner.MURMUR2;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.text.placement.Partitioner;
import io.ottla.tools.read.FakeLogs;
import io.ottla.tools.read.Printed;
import io.ottla.tools.registry.FakeRegistry;
import io.ottla.tools.registry.LazyRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that {@code ottla write} puts a key's records where the topic's other producers put them. */
class KeyPlacementTest {
    private static final int KEYS = 60;

    @AutoClose
    private final FakeRegistry server = new FakeRegistry();

    private final LazyRegistry registry = new LazyRegistry(Optional.of(server.url()), Map.of());
    private final FakeLogs topic = new FakeLogs(6);
    private long nowMs = 1_000;

    /** Writes the keys as a producer does that sees this many partitions. */
    private FakeLogs produce(FakeLogs logs, Partitioner partitioner, int partitionCount, int keys, String value) {
        for (int index = 0; index < keys; index++) {
            String key = "key" + index;
            logs.add(partitioner.partitionOf(key.getBytes(UTF_8), partitionCount), nowMs++, key, value);
        }
        return logs;
    }

    private static String lines(String ending) {
        return IntStream.range(0, KEYS)
                .mapToObj(index -> "key" + index + ending + "\n")
                .collect(Collectors.joining());
    }

    /** Returns what compaction leaves, by "partition key". */
    private static Map<String, String> compacted(FakeLogs logs) {
        Map<String, String> values = new HashMap<>();
        logs.records()
                .forEach(record -> values.put(
                        record.partition() + " " + Written.textOf(record.key()), Written.textOf(record.value())));
        values.values().removeIf(Objects::isNull);
        return values;
    }

    private static String dumpOfKcat(FakeLogs logs) {
        String line = "{'topic':'t','partition':%d,'offset':%d,'tstype':'create','ts':%d,'key':'%s','payload':'%s'}\n";
        return logs.records().stream()
                .map(record -> line.formatted(
                        record.partition(),
                        record.offset(),
                        record.timestamp(),
                        Written.textOf(record.key()),
                        Written.textOf(record.value())))
                .collect(Collectors.joining())
                .replace('\'', '"');
    }

    /** kcat 1.7.1 chose these of seven partitions, with consistent_random and with fnv1a, its copy of sarama's. */
    @ParameterizedTest
    @CsvSource({"a, 4, 6", "order-17, 0, 6", "key2, 6, 0", "käse, 3, 4", "customer/4711, 0, 3"})
    void keysGetThePartitionsOfLibrdkafkaAndSarama(String key, int ofLibrdkafka, int ofSarama) {
        for (var expected :
                Map.of("librdkafka", ofLibrdkafka, "fnv1a", ofSarama).entrySet()) {
            FakeLogs logs = new FakeLogs(7);

            Written.into(logs, registry, "v", "--key", key, "--partitioner", expected.getKey());

            assertThat(logs.records().getFirst().partition()).isEqualTo(expected.getValue());
        }
    }

    @Test
    void murmur2IsTheHashOfKafkasProducer() {
        Random random = new Random(1);
        for (int length = 0; length < 1_000; length++) {
            byte[] key = new byte[length % 40];
            random.nextBytes(key);

            assertThat(MURMUR2.hashOf(key)).isEqualTo(Utils.murmur2(key));
        }
    }

    @ParameterizedTest
    @EnumSource(Partitioner.class)
    void newValuesReplaceThoseOfAnyClient(Partitioner partitioner) {
        produce(topic, partitioner, 6, KEYS, "old");

        List<String> warnings = Written.into(topic, registry, lines("\tnew"), "--keys");

        assertThat(compacted(topic).values()).hasSize(KEYS).containsOnly("new");
        assertThat(warnings)
                .hasSize(partitioner == MURMUR2 ? 0 : 1)
                .allMatch(text -> text.contains(partitioner.title()));
    }

    @ParameterizedTest
    @EnumSource(Partitioner.class)
    void eachKeyOfAnyClientGetsOneTombstone(Partitioner partitioner) {
        produce(topic, partitioner, 6, KEYS, "v");

        Written.into(topic, registry, lines(""), "--tombstones");

        assertThat(compacted(topic)).isEmpty();
        assertThat(topic.records()).hasSize(2 * KEYS);
    }

    @Test
    void aTombstoneReachesEachPartitionWithItsKeyAndNoOther() {
        produce(produce(produce(topic, MURMUR2, 2, KEYS, "v"), CRC32, 5, KEYS, "v"), MURMUR2, 6, KEYS, "v");
        int places = compacted(topic).size();

        Written.into(topic, registry, lines("\",\"value\":null}").replace("key", "{\"key\":\"key"), "--json");

        assertThat(compacted(topic)).isEmpty();
        assertThat(topic.records()).hasSize(3 * KEYS + places);
    }

    @Test
    void aTombstoneWithAPartitionGoesOnlyThere() {
        topic.add(1, nowMs, "a", "v");
        topic.add(2, nowMs, "a", "v");

        Written.into(topic, registry, "a", "--tombstones", "--partition", "1");

        assertThat(compacted(topic)).containsOnlyKeys("2 a");
    }

    @Test
    void aMistypedKeyIsCounted() {
        produce(topic, MURMUR2, 6, KEYS, "v");

        assertThat(Written.into(topic, registry, "key1\nkey2 \n", "--tombstones"))
                .containsExactly("keys that the topic does not have, so that their tombstones delete nothing: 1");
    }

    @Test
    void oneKeyInAnotherPartitionStaysThereButShowsNoHashForNewKeys() {
        topic.add(CRC32.partitionOf("a".getBytes(UTF_8), 6), nowMs, "a", "old");

        assertThatThrownBy(() -> Written.into(topic, registry, "a\tnew\nb\tv\n", "--keys"))
                .hasMessageContainingAll("line 2", "--partitioner");
        assertThat(compacted(topic).values()).containsExactly("new");
    }

    @ParameterizedTest
    @EnumSource(Partitioner.class)
    void aSmallTableOfAnyClientGetsNoKeyInAWrongPartition(Partitioner partitioner) {
        for (int keys = 3; keys <= 6; keys++) {
            FakeLogs table = produce(new FakeLogs(6), partitioner, 6, keys, "old");

            Written.into(table, registry, lines("\tnew"), "--keys");

            assertThat(compacted(table)).isEqualTo(compacted(produce(new FakeLogs(6), partitioner, 6, KEYS, "new")));
        }
    }

    @Test
    void aCopyOfASmallTableKeepsItsHash() {
        Written.into(
                topic,
                registry,
                Printed.by(produce(new FakeLogs(3), CRC32, 3, 4, "v"), null, "--json")
                        .output());

        assertThat(compacted(topic)).isEqualTo(compacted(produce(new FakeLogs(6), CRC32, 6, 4, "v")));
    }

    @Test
    void aSmallTopicThatHasGrownTakesNewKeys() {
        produce(topic, MURMUR2, 1, 4, "old");

        Written.into(topic, registry, lines("\tnew"), "--keys");

        assertThat(compacted(topic).values()).hasSize(KEYS).containsOnly("new");
    }

    @Test
    void aUserWhoMayOnlyWriteNeedsAnOption() {
        produce(topic, CRC32, 6, KEYS, "v").denyReading();

        assertThatThrownBy(() -> Written.into(topic, registry, "key1", "--tombstones"))
                .hasMessageContainingAll("lacks the right", "--no-lookup");
        assertThatThrownBy(() -> Written.into(topic, registry, "key1\tv", "--keys"))
                .hasMessageContainingAll("lacks the right", "--partitioner");
        assertThat(Written.into(topic, registry, "key1", "--tombstones", "--no-lookup"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"CRC32, 6", "CRC32, 4", "FNV1A, 6", "MURMUR2, 6", "MURMUR2, 9"})
    void aDumpOfKcatKeepsItsPartitioner(Partitioner partitioner, int sourceCount) {
        String dump = dumpOfKcat(produce(new FakeLogs(sourceCount), partitioner, sourceCount, KEYS, "v"));

        Written.into(topic, registry, dump);

        assertThat(compacted(topic)).isEqualTo(compacted(produce(new FakeLogs(6), partitioner, 6, KEYS, "v")));
    }

    /** The larger topic exceeds what the reader holds of a partition, and what it merges without looking at keys. */
    @ParameterizedTest
    @ValueSource(ints = {100, 50_000})
    void aCopyOfAGrownTopicEndsWithEachKeysNewestValue(int keys) {
        FakeLogs grown = produce(produce(new FakeLogs(3), MURMUR2, 2, keys, "old"), MURMUR2, 3, keys, "new");

        for (String form : List.of("--json", "--keys")) {
            FakeLogs copy = new FakeLogs(6);

            Written.into(copy, registry, Printed.by(grown, null, form).output(), form);

            assertThat(copy.records().size()).isEqualTo(2 * keys);
            assertThat(compacted(copy).values().stream().filter("new"::equals).count())
                    .isEqualTo(keys);
        }
    }

    @Test
    void aDumpOfAGrownTopicEndsWithEachKeysNewestValue() {
        FakeLogs grown = produce(produce(new FakeLogs(3), MURMUR2, 2, 1_000, "old"), MURMUR2, 3, 1_000, "new");

        Written.into(topic, registry, dumpOfKcat(grown));

        assertThat(topic.records()).hasSize(2_000);
        assertThat(compacted(topic).values()).hasSize(1_000).containsOnly("new");
    }

    @ParameterizedTest
    @EnumSource(Partitioner.class)
    void aDumpOfAGrownTopicKeepsItsPartitioner(Partitioner partitioner) {
        FakeLogs grown = produce(produce(new FakeLogs(3), partitioner, 2, 100, "old"), partitioner, 3, 100, "new");

        Written.into(topic, registry, dumpOfKcat(grown));

        assertThat(compacted(topic)).isEqualTo(compacted(produce(new FakeLogs(6), partitioner, 6, 100, "new")));
    }

    @Test
    void aCopyIntoATopicOfAnotherClientReplacesItsValues() {
        byte[] lines = Printed.by(produce(new FakeLogs(6), MURMUR2, 6, KEYS, "new"), null, "--json")
                .output();

        Written.into(produce(topic, CRC32, 6, KEYS, "old"), registry, lines);

        assertThat(compacted(topic).values()).hasSize(KEYS).containsOnly("new");
    }

    @Test
    void olderKeysShowTheHashIfTheNewestRecordsAreTombstones() {
        produce(produce(topic, CRC32, 6, KEYS, "old"), CRC32, 6, 1_000, null);
        produce(topic, CRC32, 6, 1, "old");

        assertThat(Written.into(topic, registry, lines("\tnew"), "--keys"))
                .singleElement()
                .asString()
                .startsWith("keys go by crc32");
    }

    @Test
    void aMistypedKeyIsCountedInATopicOfOnePartition() {
        FakeLogs single = produce(new FakeLogs(1), MURMUR2, 1, KEYS, "v");

        assertThat(Written.into(single, registry, "key1\n\"key2\"\n", "--tombstones"))
                .containsExactly("keys that the topic does not have, so that their tombstones delete nothing: 1");
    }

    @Test
    void editedKeysGoByTheirHash() {
        byte[] lines = Printed.by(produce(new FakeLogs(6), MURMUR2, 6, KEYS, "v"), null, "--json")
                .output();
        String edited = new String(lines, UTF_8).replace("\"key\":\"", "\"key\":\"eu-");

        assertThat(Written.into(new FakeLogs(6), registry, lines)).isEmpty();
        Written.into(topic, registry, edited);

        assertThat(topic.records()).allMatch(record -> record.partition() == MURMUR2.partitionOf(record.key(), 6));
        assertThat(Written.into(new FakeLogs(6), registry, edited.replaceAll(",\"keyChecksum\":\\d+", "")))
                .singleElement()
                .asString()
                .contains("--repartition");
    }

    @Test
    void aCopyOfAGrownAndCompactedTopicEndsWithEachKeysNewestValue() {
        FakeLogs grown = new FakeLogs(3);
        grown.skip(0, 10_000);
        grown.skip(1, 10_000);
        produce(produce(grown, MURMUR2, 2, 1_000, "old"), MURMUR2, 3, 1_000, "new");

        Written.into(topic, registry, Printed.by(grown, null, "--keys").output(), "--keys");

        assertThat(compacted(topic).values()).hasSize(1_000).containsOnly("new");
    }

    @Test
    void aTypedPartitionShowsNoHash() {
        int ofKcat = CRC32.partitionOf("a".getBytes(UTF_8), 6);
        String lines = "{'key':'a','value':'v','partition':" + ofKcat + "}\n{'key':'order-17','value':'v'}";

        assertThat(Written.into(topic, registry, lines.replace('\'', '"'), "--json"))
                .noneMatch(text -> text.startsWith("keys go by crc32"));
    }
}
