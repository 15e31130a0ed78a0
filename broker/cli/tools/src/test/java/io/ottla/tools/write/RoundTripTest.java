package io.ottla.tools.write;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.TestRegistry;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.read.FakeLogs;
import io.ottla.tools.read.Printed;
import io.ottla.tools.registry.FakeRegistry;
import io.ottla.tools.registry.LazyRegistry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Sends generated records through each pair of an output and an input. The printed fields arrive equal, or a command
 * has refused or warned. {@code -Droundtrip.seeds=N} runs more seeds.
 */
class RoundTripTest {
    private static final int SEEDS = Integer.getInteger("roundtrip.seeds", 400);
    private static final int PARTITIONS = 3;
    private static final long START_MS = 1_800_000_000_000L;

    /** Each character is one byte. */
    private static final List<String> ODD_TEXTS = Stream.concat(
                    Stream.of(
                            "\u00ff",
                            "\u00ff\u00fea\0",
                            "\u001f\u008b",
                            "\0\0\0\0\1id",
                            "\0\0\0\0\1id  ",
                            "\0\0\0\0\7x"),
                    Stream.of(
                                    "",
                                    " ",
                                    "\t",
                                    "\n",
                                    "\r",
                                    "\r\n",
                                    "\0",
                                    "\\",
                                    "\"",
                                    "null",
                                    "ä",
                                    "\u2003",
                                    "\uFEFF",
                                    "\uFFFD",
                                    "\uD83D\uDE00",
                                    "\u0085",
                                    "{",
                                    "[",
                                    "{\"id\": 1234567890123456789}",
                                    "{\"key\":\"a\",\"value\":\"b\"}",
                                    "{\"topic\":\"x\",\"partition\":0,\"offset\":1,\"value\":\"v\"}")
                            .map(text -> new String(text.getBytes(UTF_8), ISO_8859_1)))
            .toList();

    /** The options of both commands, and the fields that the form carries. */
    enum Pair {
        VALUES("", "", record -> Arrays.asList(Written.textOf(record.value()))),
        PLAIN_VALUES("", "--plain", VALUES.fields),
        KEYS("--keys", "--keys", record -> Arrays.asList(Written.textOf(record.key()), Written.textOf(record.value()))),
        JSON("--json", "", RoundTripTest::allFieldsOf),
        NAMED_JSON("--json", "--json", RoundTripTest::allFieldsOf),
        /** The target cannot check the ids of records that were read without their schemas. */
        RAW_JSON("--json --raw", "--force", RoundTripTest::allFieldsOf),
        LAST_JSON("--json --last 100", "", RoundTripTest::allFieldsOf),
        /** The lines of {@code consume --decode} and of {@code kcat -J} lack the number of partitions. */
        WITHOUT_COUNT("--json", "", RoundTripTest::allFieldsOf);

        private final String reader;
        private final String writer;

        @SuppressWarnings("ImmutableEnumChecker")
        private final Function<ConsumerRecord<byte[], byte[]>, List<?>> fields;

        Pair(String reader, String writer, Function<ConsumerRecord<byte[], byte[]>, List<?>> fields) {
            this.reader = reader;
            this.writer = writer;
            this.fields = fields;
        }

        boolean isJson() {
            return reader.contains("--json");
        }
    }

    private final TestRegistry core = new TestRegistry();

    @AutoClose
    private final FakeRegistry server = new FakeRegistry().backedBy(core);

    private final LazyRegistry registry = new LazyRegistry(Optional.of(server.url()), Map.of(), () -> core.parser);

    private static List<?> allFieldsOf(ConsumerRecord<byte[], byte[]> record) {
        return Arrays.asList(
                record.partition(),
                record.offset(),
                record.timestamp(),
                Written.textOf(record.key()),
                Written.textOf(record.value()),
                List.of(record.headers().toArray()));
    }

    private static String anyText(Random random) {
        String odd = ODD_TEXTS.get(random.nextInt(ODD_TEXTS.size()));
        return switch (random.nextInt(12)) {
            case 0 -> null;
            case 1, 2 -> odd;
            case 3 -> odd + "a";
            case 4 -> "a" + odd + (random.nextBoolean() ? "b" : "");
            default -> "text" + random.nextInt(5);
        };
    }

    /** A topic has few records, so that one warning rarely hides another record's loss. */
    private static FakeLogs anyTopic(Random random) {
        FakeLogs logs = new FakeLogs(PARTITIONS);
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            long timestampMs = random.nextInt(30) == 0 ? random.nextInt(2) - 1 : START_MS + random.nextInt(5);
            var record = logs.add(random.nextInt(PARTITIONS), timestampMs, anyText(random), anyText(random));
            for (int headers = random.nextInt(3); headers > 0; headers--) {
                String value = anyText(random);
                record.headers()
                        .add(
                                List.of("", "h", "ä\"\n").get(random.nextInt(3)),
                                value == null ? null : value.getBytes(ISO_8859_1));
            }
        }
        return logs;
    }

    private static String[] words(String options) {
        return options.isEmpty() ? new String[0] : options.split(" ");
    }

    @ParameterizedTest
    @EnumSource(Pair.class)
    void recordsArriveEqualOrACommandObjects(Pair pair) {
        core.register("other-value", "id");
        int equal = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            FakeLogs source = anyTopic(new Random(seed));
            FakeLogs copy = new FakeLogs(PARTITIONS);
            List<String> objections = copy(pair, source, copy);
            List<List<?>> expected = source.records().stream().map(pair.fields).toList();
            List<List<?>> arrived = copy.records().stream().map(pair.fields).toList();
            boolean isEqual =
                    arrived.size() == expected.size() && arrived.containsAll(expected) && expected.containsAll(arrived);

            assertThat(isEqual || !objections.isEmpty())
                    .as("seed %d: %s became %s in silence", seed, expected, arrived)
                    .isTrue();
            equal += isEqual ? 1 : 0;
        }
        // A command that objects to everything must not pass. Full lines lose only a missing timestamp.
        assertThat(equal).isGreaterThan(pair.isJson() && pair != Pair.WITHOUT_COUNT ? SEEDS * 9 / 10 : SEEDS / 10);
    }

    /** Returns the warnings about losses, and any refusal. */
    private List<String> copy(Pair pair, FakeLogs source, FakeLogs copy) {
        // A line without JSON has a decoded record's text, which is not meant to become the same bytes again.
        boolean decodes = pair.isJson() && !pair.reader.contains("--raw");
        Printed printed = Printed.by(source, decodes ? registry : null, words(pair.reader));
        byte[] lines = pair == Pair.WITHOUT_COUNT
                ? new String(printed.output(), UTF_8)
                        .replace(",\"partitionCount\":3", "")
                        .getBytes(UTF_8)
                : printed.output();
        List<String> objections = new ArrayList<>(printed.warnings());
        try {
            objections.addAll(Written.into(copy, registry, lines, words(pair.writer)));
        } catch (FailedException refusal) {
            objections.add(refusal.getMessage());
        }
        objections.removeIf(text -> text.contains("is not decoded")
                || text.startsWith("keys go by")
                || text.contains("without its schema"));
        return objections;
    }

    @Test
    void aValueOfMegabytesOfZerosPassesAsJson() {
        for (int bytes : new int[] {3_000_000, 15_000_000}) {
            FakeLogs source = new FakeLogs(1);
            FakeLogs copy = new FakeLogs(1);
            byte[] value = source.add(0, START_MS, null, "\0".repeat(bytes)).value();

            Written.into(copy, registry, Printed.by(source, null, "--json").output());

            assertThat(Arrays.equals(copy.records().getFirst().value(), value)).isTrue();
        }
    }

    @Test
    void aLargeValueMayBeALineOfIndentedJson() {
        FakeLogs copy = new FakeLogs(1);
        String value = "\\u0000".repeat(3_000_000);

        Written.into(copy, registry, "{\n\"key\":null,\n\"value\":\"" + value + "\"\n}\n", "--json");

        assertThat(copy.records().getFirst().value().length).isEqualTo(3_000_000);
    }

    @Test
    void aListOfRecordsInOneLineIsCopied() {
        String list = "[{\"topic\":\"t\",\"partition\":0,\"offset\":1,\"value\":\"v\"}]";
        FakeLogs copy = new FakeLogs(1);

        Written.into(copy, registry, list);

        assertThat(copy.records())
                .singleElement()
                .extracting(record -> Written.textOf(record.value()))
                .isEqualTo("v");
    }

    /** kcat prints binary data as it is, and jq replaces each byte that is not UTF-8. */
    @Test
    void aLineOfKcatWithReplacedBytesIsRefused() {
        String line = "{\"topic\":\"t\",\"partition\":0,\"offset\":1,\"key\":null,\"payload\":\"a\uFFFD\"}";

        assertThatThrownBy(() -> Written.into(new FakeLogs(1), registry, line)).hasMessageContaining("U+FFFD");
    }

    @Test
    void jsonWhoseLargeNumbersAllLookRoundedCausesAWarning() {
        String rounded = "{\"value\":{\"id\":1234567890123456800,\"text\":\"1234567890123456789\"}}\n";
        String exact = "{\"value\":{\"id\":1234567890123456789}}\n";

        assertThat(Written.into(new FakeLogs(1), registry, rounded, "--json"))
                .singleElement()
                .asString()
                .contains("1234567890123456800", "may have rounded");
        assertThat(Written.into(new FakeLogs(1), registry, rounded + exact, "--json"))
                .isEmpty();
        assertThat(Written.into(new FakeLogs(1), registry, rounded, "--plain")).isEmpty();
    }
}
