package io.ottla.tools.encode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.text.option.Arguments;
import io.ottla.registry.TestRegistry;
import io.ottla.registry.fake.WordsFormat;
import io.ottla.tools.registry.FakeRegistry;
import java.io.ByteArrayInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** From the input to the producer. In the texts, an apostrophe stands for a quote. */
class EncodedInputTest {
    private static final String VALUE = "{'fields':['id']}";
    private static final String PRINTED = "{'topic':'t','partition':3,'offset':0,'timestamp':7,%s,'headers':[%s]}\n";

    private final TestRegistry core = new TestRegistry();
    private final FakeRegistry registry = new FakeRegistry().backedBy(core);
    private final List<String> warnings = new ArrayList<>();
    private final Map<String, String> ofReader = new HashMap<>();
    private MockProducer<byte[], byte[]> producer =
            new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer());

    @BeforeEach
    void register() {
        core.register("orders-value", "id");
        core.register("orders-value", "id note?");
        core.register("other", "id other?");
    }

    @AfterEach
    void stop() {
        registry.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void valuesFromAnyEditorGetTheLatestVersion(String charset) {
        String text = "\uFEFF{\r\n \"fields\": [\"id\", \"\\\"{\"]\r\n}\r\n \r\n{\"fields\":[\"id\"]}";

        assertThat(send("orders", text.getBytes(Charset.forName(charset))))
                .containsExactly("null 2:id \"{", "null 2:id");
    }

    @Test
    void aPrintedRecordKeepsItsSchemaIfTheSubjectHasItOrIsMissing() {
        String lines = PRINTED.formatted("'key':'a,}','value':" + VALUE + ",'valueSchemaId':1", "")
                + PRINTED.formatted("'key':null,'value':" + VALUE + ",'valueSchemaId':3", "");

        assertThat(send("orders", lines)).containsExactly("a,} 1:id", "null 2:id");
        assertThat(send("copies", lines)).containsExactly("a,} 1:id", "null 3:id");
        assertThat(send("orders", lines, "--value-version", "latest")).containsExactly("a,} 2:id", "null 2:id");
    }

    @Test
    void whatWasNotDecodedAndFitsNoSchemaNeedsAnOption() {
        String lines = PRINTED.formatted("'keyBase64':'YQ==','value':null", "")
                + PRINTED.formatted("'key':null,'value':'text'", "").repeat(2);

        assertThatThrownBy(() -> send("orders", lines)).hasMessageContainingAll("line 2", "orders-value");
        assertThat(send("orders", lines, "--force")).containsExactly("a null", "null text", "null text");
        assertThat(warnings).singleElement().asString().contains("orders-value");
    }

    @Test
    void theFormReachesTheSchemaAndEachDoubtIsToldOnce() {
        String value = "{'fields':['id','" + WordsFormat.DOUBTFUL + "']}";

        assertThatThrownBy(() -> send("orders", value)).hasMessageContaining("may be misread");
        send("orders", value + "\n" + value, "--force");
        send("orders", value, "--json-form=avro", "--force");
        send("orders", PRINTED.formatted("'value':" + value + ",'valueSchemaId':1", ""), "--force");

        assertThat(warnings)
                .map(line -> line.replace("a value may be misread. It is ", ""))
                .containsExactly("UNSTATED", "AVRO", "PLAIN");
    }

    @Test
    void partitionAndTimestampAreKeptOnlyOnRequest() {
        String line = PRINTED.formatted("'value':null", "");

        send("orders", line, "--keep-partition");
        assertThat(producer.history().getFirst())
                .extracting(ProducerRecord::partition, ProducerRecord::timestamp)
                .containsExactly(3, null);
        send("orders", line, "--keep-timestamp");
        assertThat(producer.history().getFirst())
                .extracting(ProducerRecord::partition, ProducerRecord::timestamp)
                .containsExactly(null, 7L);
    }

    @Test
    void aHeaderForTheSchemaStaysOnlyIfItIsRight() {
        String line = PRINTED.formatted(
                "'value':" + VALUE + ",'valueSchemaId':1",
                "{'key':'h','value':null},{'key':'__value_schema_id','valueBase64':'AAAAAAE='}");

        assertThat(send("orders", line)).containsExactly("null id");
        assertThat(producer.history().getFirst().headers()).hasSize(2);
        assertThat(send("orders", line, "--value-version=2")).containsExactly("null 2:id");
        assertThat(producer.history().getFirst().headers())
                .extracting(Header::key)
                .containsExactly("h");
    }

    @Test
    void keysMayComeAsForKafkasReader() {
        ofReader.putAll(Map.of("parse.key", "true", "null.marker", "-"));

        assertThat(send("orders", "{a\t" + VALUE + "\nb\t-")).containsExactly("{a 2:id", "b null");
        assertThat(send("texts", VALUE + "\thello", "--key-subject", "other")).containsExactly("3:id hello");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {'value':{'fields':[]}}            | the value does not fit version 2 of subject 'orders-value': the field id is missing
        {'key':17,'value':null}            | the key needs a schema, but the registry has no subject 'orders-key'
        {'key':'a'}                        | the record lacks 'value'
        {'kye':'a','value':null}           | 'kye' is no field of a record
        {'value':null,'headers':{'a':'b'}} | the record's 'headers' must be a list
        {'value':null} {'value':null}      | a record must be one object
        {'value':[                         | a bracket is never closed
        {'key':'ä','value':null}           | is not text in UTF-8
        """)
    void aWrongRecordEndsTheInputAtItsLine(String wrong, String cause) {
        byte[] input = ("{'value':null}\n\n" + wrong + "\n{'value':null}")
                .replace('\'', '"')
                .getBytes(StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> send("orders", input, "--input", "records"))
                .hasMessageStartingWith("line 3")
                .hasMessageContaining(cause)
                .hasMessageEndingWith("(records written: 1)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        false | {'key':'a','value':{}} | add --input records
        false | [ {'fields':['id']} ]  | jq '.[]'
        true  | a:{'fields':['id']}    | a text needs double quotes
        false | {'fields':[],'value':1} | the field id is missing
        """)
    void aUsualMistakeOfFormGetsItsRemedy(String hasKeys, String input, String ending) {
        ofReader.putAll(Map.of("parse.key", hasKeys, "key.separator", ":"));

        assertThatThrownBy(() -> send("orders", input, "--key-subject", "other"))
                .hasMessageEndingWith(ending + " (records written: 0)");
    }

    @Test
    void aValueIsNeverSentAsTextForLackOfASubject() {
        assertThatThrownBy(() -> send("ordres", VALUE)).hasMessageContaining("no subject 'ordres-value'");
        assertThatThrownBy(() -> send("orders", VALUE, "--key-subject", "none"))
                .hasMessageContaining("no subject 'none'");
    }

    @Test
    void aRecordThatTheBrokerRefusesFailsTheCommand() {
        producer = new MockProducer<>(false, null, new ByteArraySerializer(), new ByteArraySerializer()) {
            @Override
            public synchronized void flush() {
                errorNext(new KafkaException("refused"));
                super.flush();
            }
        };

        assertThatThrownBy(() -> send("orders", VALUE + "\n" + VALUE))
                .hasMessage("line 1: refused (records written: 1)");
    }

    private List<String> send(String topic, String input, String... arguments) {
        return send(topic, input.replace('\'', '"').getBytes(StandardCharsets.UTF_8), arguments);
    }

    /** Returns each record's key and value, with an id as in {@code 1:payload}. */
    private List<String> send(String topic, byte[] input, String... arguments) {
        Arguments options = EncodingProducer.optionsIn(List.of(arguments));
        RecordEncoder encoder = new RecordEncoder(
                topic, options, FakeRegistry.client(registry.url(), Map.of()), core.parser, warnings::add);
        producer.clear();
        new Sending(producer, false)
                .sendAll(new Input(new ByteArrayInputStream(input), InputForm.of(options, ofReader)), encoder::encode);
        return producer.history().stream()
                .map(record -> shown(record.key()) + " " + shown(record.value()))
                .toList();
    }

    private static String shown(byte[] bytes) {
        String text = bytes == null ? "null" : new String(bytes, StandardCharsets.UTF_8);
        return text.startsWith("\0") ? (int) text.charAt(4) + ":" + text.substring(5) : text;
    }
}
