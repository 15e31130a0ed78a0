package io.ottla.tools.write;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.TestRegistry;
import io.ottla.tools.decode.Decoded;
import io.ottla.tools.encode.Sending;
import io.ottla.tools.registry.FakeRegistry;
import io.ottla.tools.registry.LazyRegistry;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** From the input to the producer, for a topic with three partitions. In the texts, an apostrophe stands for a quote. */
class WritingTest {
    private static final String READ = "{'topic':'t','partition':%d,'offset':0,'timestamp':7,%s,'headers':[]}\n";

    private final TestRegistry core = new TestRegistry();

    @AutoClose
    private final FakeRegistry registry = new FakeRegistry().backedBy(core);

    private final List<String> warnings = new ArrayList<>();
    private MockProducer<byte[], byte[]> producer =
            new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer());
    private Sending sending;

    private List<String> write(String input, String... arguments) {
        return write(input.replace('\'', '"').getBytes(UTF_8), arguments);
    }

    private List<String> write(byte[] input, String... arguments) {
        return write(new ByteArrayInputStream(input), arguments);
    }

    /** Returns each record's key and value, with one character for each byte. */
    private List<String> write(InputStream input, String... arguments) {
        var schemas = new LazyRegistry(Optional.of(registry.url()), Map.of(), () -> core.parser);
        Writing writing = new Writing("orders", WriteOptions.parse(List.of(arguments)), schemas, warnings::add);
        producer.clear();
        sending = new Sending(producer, false);
        sending.sendAll(writing.drafts(input), draft -> writing.recordOf(draft, 3));
        return producer.history().stream()
                .map(record -> shown(record.key()) + "=" + shown(record.value()))
                .toList();
    }

    private static String shown(byte[] bytes) {
        return bytes == null ? "null" : new String(bytes, ISO_8859_1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void filesFromAnyEditorGiveTheSameRecords(String name) {
        Charset charset = Charset.forName(name);
        String longValue = "x".repeat(70_000);
        String line =
                READ.formatted(0, "'key':'a','value':''").replace('\'', '"').replace("\n", "\r\n");

        assertThat(write(("\uFEFFa\t{1\r\n\r\n\t" + longValue + "\nc\t").getBytes(charset), "--keys"))
                .containsExactly("a={1", "null=" + longValue, "c=");
        assertThat(write(("\uFEFF\r\n" + line + " \r\n" + line).getBytes(charset)))
                .containsExactly("a=", "a=");
    }

    @Test
    void aPartitionAndATimestampMayHaveAZeroFraction() {
        write("{'value':1.0,'partition':2.0,'timestamp':1800000000000.0}\n", "--json");

        assertThat(producer.history()).singleElement().satisfies(record -> {
            assertThat(record.partition()).isEqualTo(2);
            assertThat(record.timestamp()).isEqualTo(1_800_000_000_000L);
            assertThat(record.value()).asString(UTF_8).isEqualTo("1.0");
        });
        assertThatThrownBy(() -> write("{'value':1,'partition':1.5}\n", "--json"))
                .hasMessageContaining("'partition' must be a whole number");
    }

    @Test
    void aShortFirstLineIsSentBeforeMoreInputArrives() {
        InputStream typed = new ByteArrayInputStream("a\n".getBytes(UTF_8)) {
            @Override
            public synchronized int read(byte[] into, int at, int length) {
                assertThat(available() > 0 || !producer.history().isEmpty())
                        .as("sent before waiting")
                        .isTrue();
                return super.read(into, at, length);
            }
        };

        assertThat(write(typed)).containsExactly("null=a");
    }

    @Test
    @Tag("full")
    void theLinesOfKcatAreSentWhileItWaitsForMore() {
        byte[] line = "{'topic':'t','partition':0,'offset':0,'key':'a','payload':'v'}\n"
                .replace('\'', '"')
                .getBytes(UTF_8);
        InputStream following = new ByteArrayInputStream(line) {
            @Override
            public synchronized int read(byte[] into, int at, int length) {
                while (available() == 0 && producer.history().isEmpty()) {
                    LockSupport.parkNanos(10_000_000);
                }
                return super.read(into, at, length);
            }
        };

        assertThat(write(following)).containsExactly("a=v");
    }

    @Test
    void theOptionsChooseWhatALineIs() {
        assertThat(write("a\nb\n", "--tombstones")).containsExactly("a=null", "b=null");
        assertThat(write("a\r\n\0", "--whole", "--key", "k")).containsExactly("k=a\r\n\0");
        assertThat(write("{'key':17,\n 'value': {'a b': [1.50]}}", "--json")).containsExactly("17={\"a b\":[1.50]}");
        assertThat(write(READ.formatted(0, "'value':null"), "--plain").getFirst())
                .startsWith("null={\"topic\"");
        assertThat(warnings).isEmpty();
        assertThatThrownBy(() -> write("{'key':'a','value':'b','headers':[]}"))
                .hasMessageContainingAll("--json", "--plain", "(records written: 0)");
        assertThatThrownBy(() -> write("{\n'a':1\n}")).hasMessageContaining("this JSON has several lines");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'topic':'t','partition':0,'off                    | a record must be one object
            plain text                                         | a record must be one object
            {'value':'a','value':'b'}                          | a record must be one object
            {'value':'a',}                                     | a record must be one object
            {'value':{'a':}}                                   | 'value' must be valid JSON
            {'value':}                                         | 'value' must be valid JSON
            {'valueBase64':'*'}                                | must be bytes in Base64
            {'value':'\\ud800'}                                | half of a surrogate pair
            {'value':null,'headers':[{'key':'a','val':'b'}]}   | 'headers' must be a list
            {'value':null,'partition':3}                       | no partition 3, but only 0 to 2
            {'value':'a','incomplete':true}                    | only a part of this record
            """)
    void aBadLineIsNamedWithTheNumberOfWrittenRecords(String line, String cause) {
        String good = READ.formatted(0, "'value':null");

        assertThatThrownBy(() -> write(good + "\n" + line + "\n" + good))
                .hasMessageStartingWith("line 3: ")
                .hasMessageContaining(cause)
                .hasMessageEndingWith("(records written: 1)");
    }

    @Test
    void aCarriageReturnAloneEndsALineOnlyInATextWithoutLineFeeds() {
        String wide = "x".repeat(70_000);

        assertThat(write("a\rb" + wide + "\nc\rd\r\n")).containsExactly("null=a\rb" + wide, "null=c\rd");
        assertThat(write("a\r" + wide + "\rc\r")).containsExactly("null=a", "null=" + wide, "null=c");
        assertThat(write("")).isEmpty();
        assertThat(warnings).isEmpty();
    }

    @Test
    void binaryInputIsNamed() {
        assertThatThrownBy(() -> write("a\nb\0c\n")).hasMessageStartingWith("line 2 has a zero byte");
        assertThatThrownBy(() -> write(new byte[] {0x1f, (byte) 0x8b, 8, 0})).hasMessageContaining("gzip");
    }

    @Test
    void theLinesOfKcatAreRecords() {
        String start = "{'topic':'t','partition':1,'offset':0,'tstype':'create','ts':1799042193739,'broker':1,";

        assertThat(write(start + "'headers':['a','1','b',null],'key':'k','payload':'v'}\n" + start
                        + "'key':null,'payload':null}\n"))
                .containsExactly("k=v", "null=null");
        assertThat(producer.history().getFirst().timestamp()).isEqualTo(1799042193739L);
        assertThat(producer.history().getFirst().headers())
                .containsExactly(new RecordHeader("a", "1".getBytes(UTF_8)), new RecordHeader("b", null));
    }

    @Test
    void timestampsInSecondsNeedAnOption() {
        String lines = "{'value':'a','timestamp':1799042193}\n".repeat(2);

        assertThatThrownBy(() -> write(lines, "--json")).hasMessageContainingAll("10 digits", "(records written: 0)");
        assertThat(write(lines, "--json", "--force")).hasSize(2);
        assertThat(warnings).singleElement().asString().contains("10 digits");
    }

    @Test
    void plainTextForATopicWithASubjectNeedsAnOption() {
        core.register("orders-value", "id");

        assertThatThrownBy(() -> write("a\n"))
                .hasMessageContainingAll("'orders-value'", "--encode", "--plain", "(records written: 0)");
        assertThat(write("a\n", "--plain")).containsExactly("null=a");
        assertThat(write("a\n", "--tombstones")).containsExactly("a=null");
        assertThat(warnings).isEmpty();
        assertThatThrownBy(() -> write("{'value':{'id':1}}\n", "--json"))
                .hasMessageContainingAll("--encode", "(records written: 0)");
    }

    @Test
    void recordsAfterATitleAreNotStoredAsValues() {
        String record = READ.formatted(0, "'value':null");

        assertThatThrownBy(() -> write("# exported\r\n\r\n# today\r\n" + record))
                .hasMessageStartingWith("line 1: it is no record, but records follow")
                .hasMessageEndingWith("(records written: 0)");
        assertThatThrownBy(() -> write("x".repeat(100_000) + "\n" + "y".repeat(100_000) + "\n" + record))
                .hasMessageStartingWith("line 3: it is a record, but the first line was none");
    }

    @Test
    void aPipeThatEndsWithinALineCausesAWarning() {
        write("a");
        write("a\r\nb\r");
        write("a\nb", "orders", "file.txt");
        assertThat(warnings).isEmpty();

        assertThat(write("a\t100\nb\t1", "--keys")).hasSize(2);
        assertThat(warnings).singleElement().asString().startsWith("line 2 has no line end");
    }

    @Test
    void theSettingsOfAnApplicationAreAcceptedAndKeepTheOrder() {
        Map<String, Object> given = Map.of(
                "bootstrap.servers", "localhost:1",
                "request.timeout.ms", "60000",
                "enable.idempotence", "false",
                "max.in.flight.requests.per.connection", "5");

        ProducerConfig config = new ProducerConfig(WriteCommand.ofProducer(given, 1));

        assertThat(config.getInt("delivery.timeout.ms")).isGreaterThan(60_000);
        assertThat(config.getInt("max.in.flight.requests.per.connection")).isOne();
    }

    @Test
    void aRecordWithoutAResponseMayBeWritten() {
        producer = new MockProducer<>(false, null, new ByteArraySerializer(), new ByteArraySerializer()) {
            @Override
            public synchronized void flush() {
                errorNext(new NetworkException("disconnected"));
                super.flush();
            }
        };

        assertThatThrownBy(() -> write("a")).hasMessageEndingWith("(records written: 0)");
        assertThat(sending.caveat().orElse("")).startsWith("Up to 1 more may be written");
    }

    @Test
    void aRefusedBatchNamesTheInvalidRecord() {
        producer = new MockProducer<>(false, null, new ByteArraySerializer(), new ByteArraySerializer()) {
            @Override
            public synchronized void flush() {
                completeNext();
                errorNext(new KafkaException("part of a batch"));
                errorNext(new InvalidRecordException("no key"));
                super.flush();
            }
        };

        assertThatThrownBy(() -> write("a\nb\nc\nd")).hasMessage("line 3: no key (records written: 2)");
        assertThat(sending.caveat()).contains("All records before line 2 are written, and some up to line 4");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            2 | 'key':'a','partitionCount':3  | --new-timestamps | 2
            2 | 'key':'a','partitionCount':3  | --repartition    |
            2 | 'key':'a','partitionCount':3  | --key=b          |
            2 | 'key':'a','partitionCount':8  | --json           |
            2 | 'key':'a'                     | --json           |
            2 | 'key':'a','partitionCount':8  | --keep-partition | 2
            7 | 'key':null,'partitionCount':8 | --json           | 1
            7 | 'key':'a'                     | --partition=0    | 0
            """)
    void aCopyKeepsItsPartitionOnlyIfTheTopicsHaveTheSameCount(int from, String fields, String option, Integer to) {
        write(READ.formatted(from, fields + ",'value':null"), option);

        assertThat(producer.history().getFirst().partition()).isEqualTo(to);
        assertThat(producer.history().getFirst().timestamp()).isEqualTo(option.equals("--new-timestamps") ? null : 7L);
    }

    @Test
    void aDecodedRecordKeepsItsBytesUnlessItWasEdited() {
        core.register("orders-value", "id note?");
        core.register("orders-value", "id note? more?");
        // Encoding would not give the two blanks again.
        String bytes = "\0\0\0\0\1id  ";
        String line = READ.formatted(
                0,
                "'value':{ 'fields': ['id'] },'valueSchemaId':1,'valueOriginal':{'base64':'"
                        + Base64.getEncoder().encodeToString(bytes.getBytes(UTF_8)) + "','checksum':"
                        + Decoded.checksumOf("{\"fields\":[\"id\"]}") + "}");

        assertThat(write(line)).containsExactly("null=" + bytes);
        assertThat(write(line.replace("['id']", "['id','note']"))).containsExactly("null=\0\0\0\0\1id note");
        assertThat(write(line.replace("SchemaId':1", "SchemaId':2"))).containsExactly("null=\0\0\0\0\2id");
        assertThat(write(line, "--encode", "--value-version=latest")).containsExactly("null=\0\0\0\0\2id");
        assertThat(warnings).isEmpty();
    }

    @Test
    void aSchemaThatTheTargetLacksNeedsAnOption() {
        String line = READ.formatted(
                0,
                "'value':1,'valueSchemaId':9,'valueOriginal':{'base64':'AAAAAAk=','checksum':" + Decoded.checksumOf("1")
                        + "}");

        assertThatThrownBy(() -> write(line)).hasMessageEndingWith("(records written: 0)");
        assertThat(write(line + line, "--force")).containsExactly("null=\0\0\0\0\t", "null=\0\0\0\0\t");
        assertThat(warnings).singleElement().asString().contains("id 9");
    }

    @Test
    void salvagedRecordsAreWrittenWithoutMarkers() {
        String start = "{'partition':'my-orders-1','offset':80,'leaderEpoch':3,'timestamp':7,'state':'committed',";

        assertThat(write(start + "'transactionOf':5,'marker':'COMMIT'}\n" + start
                        + "'key':null,'value':'17','headers':[]}"))
                .containsExactly("null=17");
        assertThat(producer.history().getFirst().partition()).isOne();
        assertThatThrownBy(() -> write(start + "'transactionOf':5,'key':null,'value':'17','headers':[]}"))
                .hasMessageContainingAll("aborted", "--force");
    }

    @Test
    void aFileOfTheFormerConsoleIsWrittenInTheOrderOfItsOffsets() {
        String line = "{'topic':'t','partition':0,'offset':%d,'time':7,'key':{'bytes':1,'base64':'/w=='},"
                + "'value':{'bytes':1,'text':'%s'%s},'headers':[{'name':'h','value':null}],'moreHeaders':0}\n";

        assertThat(write(line.formatted(5, "b", "") + line.formatted(4, "a", "")))
                .containsExactly("\u00ff=a", "\u00ff=b");
        assertThat(producer.history().getFirst().headers()).containsExactly(new RecordHeader("h", null));
        assertThatThrownBy(() -> write(line.formatted(5, "b", ",'cut':true"))).hasMessageContaining("only a part");
    }
}
