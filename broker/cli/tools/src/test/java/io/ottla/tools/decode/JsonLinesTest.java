package io.ottla.tools.decode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.fake.WordsFormat;
import io.ottla.registry.parse.Parser;
import io.ottla.tools.registry.FakeRegistry;
import io.ottla.tools.registry.RegistryException;
import io.ottla.tools.registry.RemoteSchemas;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the lines that records become. In expected texts, apostrophes stand for quotes. */
@Timeout(120)
class JsonLinesTest {
    private static final String ID_7 = "/schemas/ids/7?subject=orders-value";

    @AutoClose
    private final FakeRegistry registry = new FakeRegistry();

    private final JsonLines formatter = new JsonLines();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final List<String> warnings = new ArrayList<>();
    private long nowMs;

    @BeforeEach
    void connect() {
        Parser parser = new Parser(List.of(new WordsFormat()));
        formatter.use(
                new RemoteSchemas(FakeRegistry.client(registry.url(), Map.of()), parser, () -> nowMs), warnings::add);
    }

    /** Each character is one byte. */
    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static ConsumerRecord<byte[], byte[]> record(String key, String value) {
        return new ConsumerRecord<>("orders", 2, 5, bytes(key), bytes(value));
    }

    private String line(ConsumerRecord<byte[], byte[]> record) {
        out.reset();
        formatter.writeTo(record, new PrintStream(out, true, StandardCharsets.US_ASCII));
        return out.toString(StandardCharsets.UTF_8).replace('"', '\'');
    }

    @Test
    void aRecordWithoutASchemaIsTextOrBase64() {
        var record = record("\u00ff", "a\nb \u00c3\u00a4");
        record.headers().add("h", null).add("h", bytes("\u00fe"));

        assertThat(line(record))
                .isEqualTo("{'topic':'orders','partition':2,'offset':5,'timestamp':-1,'keyBase64':'/w==',"
                        + "'value':'a\\nb ä','headers':[{'key':'h','value':null},{'key':'h','valueBase64':'/g=='}]}\n");
        assertThat(registry.asked()).isEmpty();
    }

    @Test
    void aSchemaAndItsReferencesAreFetchedOnceFromTheirContext() {
        registry.answer(
                ID_7,
                200,
                "{'subject':':.c:x','schema':'id @a?','references':[{'name':'a?','subject':'a/b c','version':3}]}");
        registry.answer("/subjects/%3A.c%3Aa%2Fb%20c/versions/3?deleted=true", 200, "{'schema':'street'}");

        line(record(null, "\0\0\0\0\7id"));

        assertThat(line(record(null, "\0\0\0\0\7id")))
                .contains("'key':null,'value':{'fields':['id']},'valueSchemaId':7,");
        assertThat(registry.asked()).hasSize(2);
    }

    @Test
    void aHeaderMayNameTheSchema() {
        String guid = "00000000-0000-0000-0000-000000000009";
        registry.answer("/schemas/guids/" + guid, 200, "{'schema':'id'}");
        var record = record("id", null);
        record.headers().add("__key_schema_id", bytes("\1" + "\0".repeat(15) + "\t"));

        assertThat(line(record)).contains("'key':{'fields':['id']},'keySchemaGuid':'" + guid + "','value':null");
    }

    @Test
    void aValueThatDoesNotFitIsBase64WithAWarning() {
        registry.answer("/schemas/ids/7", 200, "{'schema':'id'}");

        assertThat(line(record(null, "\0\0\0\0\7x"))).contains("'valueBase64':'AAAAAAd4'");
        assertThat(warnings)
                .containsExactly("the value at offset 5 of orders-2 is not decoded: the field id is missing");
    }

    @Test
    void aValueInDoubtIsDecodedWithAWarning() {
        registry.answer(ID_7, 200, "{'schema':'id?'}");

        assertThat(line(record(null, "\0\0\0\0\7" + WordsFormat.DOUBTFUL))).contains("'value':{'fields':['doubtful']}");
        line(record(null, "\0\0\0\0\7id"));
        assertThat(warnings)
                .containsExactly("the value at offset 5 of orders-2 may be decoded wrongly. It may be another.");
    }

    @Test
    void aMissingSchemaIsAskedForAgainLater() {
        line(record(null, "\0\0\0\0\7id"));
        registry.answer(ID_7, 200, "{'schema':'id'}");

        assertThat(line(record(null, "\0\0\0\0\7id"))).contains("valueBase64");
        assertThat(warnings).hasSize(2).allMatch(text -> text.endsWith("status 404: not found"));
        nowMs += RemoteSchemas.MISS_KEPT_MS;
        assertThat(line(record(null, "\0\0\0\0\7id"))).contains("'valueSchemaId':7");
    }

    @Test
    void aRecordIsPrintedBeforeAFailingRegistryEndsTheTool() {
        registry.answer(ID_7, 500, "{'message':'no leader'}");

        assertThatThrownBy(() -> line(record("k", "\0\0\0\0\7x")))
                .isInstanceOf(RegistryException.class)
                .hasMessageContaining("status 500: no leader");
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("AAAAAAd4").endsWith("}\n");
    }

    @Test
    void aDeserializerTakesThePlaceOfTheSchema() {
        formatter.configure(Map.of("key.deserializer", LongDeserializer.class.getName()));
        connect();

        assertThat(line(record("\0\0\0\0\0\0\0\7", "v"))).contains("'key':7,'value':'v'");
        assertThat(line(record("x", "v"))).contains("'keyBase64':'eA=='");
    }
}
