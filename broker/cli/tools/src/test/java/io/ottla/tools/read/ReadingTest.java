package io.ottla.tools.read;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.terminal.ProgressBar;
import io.ottla.broker.text.terminal.Terminal;
import io.ottla.registry.fake.WordsFormat;
import io.ottla.registry.parse.Parser;
import io.ottla.tools.decode.ByteText;
import io.ottla.tools.registry.FakeRegistry;
import io.ottla.tools.registry.LazyRegistry;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** From the options and the logs to the output. Each character of the output is one byte. */
class ReadingTest {
    private static final long START_MS = 1_900_000_000_000L;

    @AutoClose
    private final FakeRegistry registry = new FakeRegistry();

    @TempDir
    private Path folder;

    private final FakeLogs logs = new FakeLogs(3);
    private final List<String> warnings = new ArrayList<>();
    private Terminal terminal = Terminal.NONE;

    private String read(String... arguments) throws IOException {
        Arguments options = ReadOptions.parse(
                Stream.concat(Stream.of("t"), Stream.of(arguments)).toList());
        var schemas =
                new LazyRegistry(Optional.of(registry.url()), Map.of(), () -> new Parser(List.of(new WordsFormat())));
        Path file = folder.resolve("out");
        try (FileOutputStream out = new FileOutputStream(file.toFile())) {
            new Reading(
                            options,
                            Selection.of(options, Instant.ofEpochMilli(START_MS).atZone(ZoneOffset.UTC)),
                            new Decoder(schemas, !options.has(ReadOptions.RAW), warnings::add),
                            new Screen(terminal),
                            new Printer(out.getChannel(), new ProgressBar(System.err, Terminal.NONE)))
                    .readToEnds(logs, _ -> Map.of());
        }
        return Files.readString(file, ISO_8859_1);
    }

    private List<String> lines(String... arguments) throws IOException {
        return read(arguments).lines().toList();
    }

    /** Adds the numbers from 0 on, in the order of time, and with gaps. Partition 2 is idle after the first tenth. */
    private void addNumbers(int count) {
        Random random = new Random(1);
        for (int number = 0; number < count; number++) {
            int partition = random.nextInt(number < count / 10 ? 3 : 2);
            logs.add(partition, START_MS + number, "k" + number % 100, Integer.toString(number));
            logs.skip(partition, random.nextInt(10) == 0 ? 25 : 0);
        }
    }

    private static List<String> numbers(int from, int end) {
        return IntStream.range(from, end).mapToObj(Integer::toString).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 10, 460, 500, 501})
    void theLastRecordsAreTheNewestOfAllPartitions(int count) throws IOException {
        addNumbers(500);

        assertThat(lines("--last", "" + count)).isEqualTo(numbers(Math.max(0, 500 - count), 500));
    }

    @Test
    void aTemplateNamesTheFieldsThatNoRecordHad() {
        Template template = new Template(
                "{value.a} {value.b} {header.c}",
                true,
                new Decoder(null, false, warnings::add),
                new Screen(terminal),
                ZoneOffset.UTC);

        for (String value : List.of("{}", "{\"a\":1}")) {
            template.write(new ConsumerRecord<>("t", 0, 0, null, value.getBytes(ISO_8859_1)), new ByteText());
        }

        assertThat(template.missedFields()).containsExactly("{header.c}", "{value.b}");
    }

    @Test
    void theLastMatchesAreFoundWithoutReadingAll() throws IOException {
        addNumbers(10_000);

        assertThat(lines("--last", "2", "--where", "key = k7")).containsExactly("9807", "9907");
        assertThat(logs.polled()).isLessThan(2_000);
    }

    @Test
    void aRangeOfTimesIncludesRecordsThatAreOutOfOrder() throws IOException {
        for (int second : new int[] {1, 5, 99, 2, 6, 7, 5, 9}) {
            logs.add(0, START_MS + second * 1_000L, null, "" + second);
        }

        assertThat(lines("--since", "1900000005", "--until", "1900000007")).containsExactly("5", "6", "5");
        assertThat(lines("--until", "1900000007", "--last", "2")).containsExactly("6", "5");
    }

    @Test
    void partitionsOffsetsAndTheCountLimitTheOutput() throws IOException {
        for (int number = 0; number < 60; number++) {
            logs.add(number % 3, START_MS, null, "" + number);
        }

        assertThat(lines("--partition", "1-2", "--offset", "3-4")).containsExactlyInAnyOrder("10", "13", "11", "14");
        assertThat(lines("--partition", "0", "--find", "5", "--count", "2")).containsExactly("15", "45");
        assertThatThrownBy(() -> read("--partition", "3")).hasMessage("t has only the partitions 0 to 2");
    }

    @Test
    void aTemplateTakesFieldsAndLeavesOtherBraces() throws IOException {
        logs.add(1, START_MS, "\0\0\1\0", "{\"a\":{\"b\":[1,\"x\"]}}")
                .headers()
                .add("h", null)
                .add("h", new byte[] {'v'});

        assertThat(read(
                        "--format",
                        "{\"p\":{partition}}\\t{key:int} {key:hex} {value.a.b}|{value.c}|{headers} {header.h}"))
                .isEqualTo("{\"p\":1}\t256 00000100 1,x||h,h=v v\n");
        assertThatThrownBy(() -> read("--format", "%k %s")).hasMessageContaining("the fields are {topic}");
        assertThatThrownBy(() -> read("--format", "{vaule}")).hasMessageContaining("no field {vaule}");
    }

    @Test
    void onlyAPipeGetsControlCharacters() throws IOException {
        String value = "\u001b[2J\r\u00c2\u009b\u00ff";
        logs.add(0, START_MS, "\u00c2\u009b", value).headers().add("\u0007", null);

        assertThat(read("--no-newline")).isEqualTo(value);
        terminal = Terminal.PLAIN;
        assertThat(read("--format", "{value} {headers}")).isEqualTo("\\u001b[2J\\u000d\\u009b\\xff \\u0007\n");
        assertThat(read("--json")).contains("\"key\":\"\\u009b\"").matches("\\p{Print}+\n");
        terminal = Terminal.COLOURED;
        assertThat(read("--json")).startsWith("{\u001b[34m\"topic\"\u001b[0m:");
    }

    @Test
    void aFullPipeThatDoesNotBlockLosesNothing() throws IOException {
        byte[] value = new byte[1 << 20];
        Pipe pipe = Pipe.open();
        try (var sink = pipe.sink();
                var source = Channels.newInputStream(pipe.source())) {
            sink.configureBlocking(false);
            Printer printer = new Printer(sink, new ProgressBar(System.err, Terminal.NONE));
            var printing = CompletableFuture.runAsync(
                            () -> printer.print(logs.add(0, START_MS, null, null), (record, out) -> out.add(value)))
                    .whenComplete((done, failure) -> Utils.closeQuietly(sink, "the pipe"));

            assertThat(source.readAllBytes().length).isEqualTo(value.length);
            printing.join();
        }
    }

    @Test
    void onlyARecordWithASchemaNeedsTheRegistry() throws IOException {
        registry.answer("/schemas/ids/7?subject=t-value", 200, "{'schema':'id'}");
        logs.add(0, START_MS, null, "{\"fields\":\"id\"}");

        assertThat(lines("--where", "value.fields = id")).hasSize(1);
        assertThat(registry.asked()).isEmpty();

        logs.add(0, START_MS, null, "\0\0\0\0\7id");

        assertThat(lines("--where", "value.fields = id").getLast()).isEqualTo("{\"fields\":[\"id\"]}");
        assertThat(lines("--raw").getLast()).isEqualTo("\0\0\0\0\7id");
        assertThat(lines("--json").getLast())
                .contains(
                        "\"value\":{\"fields\":[\"id\"]},\"valueSchemaId\":7,\"valueOriginal\":{\"base64\":\"AAAAAAdpZA==\"");
    }

    @Test
    void binaryDataThatLooksLikeASchemaGetsFewWarnings() throws IOException {
        numbers(0, 50).forEach(number -> logs.add(0, START_MS, null, "\0\0\0\0\0" + number));

        assertThat(lines()).hasSize(50);
        assertThat(warnings).hasSize(6).last().asString().contains("--raw");
    }

    @Test
    void aKeysNewestRecordIsFoundBeforeCopiesOfOldRecords() throws IOException {
        logs.add(0, START_MS + 1, "x", "old");
        logs.add(2, START_MS + 2, "x", "new");
        for (int copied = 0; copied < 20; copied++) {
            logs.add(2, START_MS, "other", "copied");
        }

        assertThat(lines("--last", "1", "--where", "key = x")).containsExactly("new");
    }

    @Test
    void eachOfSeveralTextsMustBeFound() throws IOException {
        List.of("a", "ab", "b").forEach(value -> logs.add(0, START_MS, null, value));

        assertThat(lines("--find", "a", "--find", "b")).containsExactly("ab");
    }

    @Test
    void aNullKeyOrHeaderContainsNoText() throws IOException {
        logs.add(0, START_MS, null, "without").headers().add("h", null);
        logs.add(0, START_MS, "null", "text");

        assertThat(lines("--where", "key ~ n or header.h =~ n")).containsExactly("text");
        assertThat(lines("--where", "key = 'null'")).containsExactly("text");
        assertThat(lines("--where", "key !~ n")).containsExactly("without");
    }

    /** The middle records exceed what the merge holds of a partition. */
    @Test
    void hugeRecordsAreMergedByTime() throws IOException {
        for (int number = 0; number < 9; number++) {
            logs.add(number % 2, START_MS + number, "" + number, "x".repeat(number > 1 && number < 6 ? 5 << 20 : 1));
        }

        assertThat(lines("--format", "{key}")).isEqualTo(numbers(0, 9));
    }
}
