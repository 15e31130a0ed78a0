package io.ottla.formats.avro;

import static io.ottla.formats.avro.Avros.array;
import static io.ottla.formats.avro.Avros.bytes;
import static io.ottla.formats.avro.Avros.field;
import static io.ottla.formats.avro.Avros.json;
import static io.ottla.formats.avro.Avros.parse;
import static io.ottla.formats.avro.Avros.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.UnencodableException;
import java.nio.ByteBuffer;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** JSON as people write it. A table has the type of the field {@code a}, and its value. */
class EncodingTest {
    private static final String EVENTS =
            "[" + record("shop.Made", field("id", "'int'")) + "," + record("shop.Gone", field("id", "'int'")) + "]";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'long'                                                     | '9007199254740993'             | 8280808080808020
        'int'                                                      | 5.0                            | 0a
        'float'                                                    | -0.0                           | 00000080
        'double'                                                   | '-Infinity'                    | 000000000000f0ff
        ['double','long']                                          | 1                              | 02 02
        ['long','float','double']                                  | 1.0                            | 04 000000000000f03f
        ['int','long']                                             | 2147483648                     | 02 8080808010
        ['bytes','long','string']                                  | '1234'                         | 04 08 31323334
        ['null','int','long']                                      | {'long':1}                     | 04 02
        {'type':'long','logicalType':'timestamp-millis'}           | '1970-01-01 01:00:00.001+01:00' | 02
        {'type':'long','logicalType':'timestamp-millis'}           | 1                              | 02
        {'type':'fixed','name':'F','size':3,'logicalType':'decimal','scale':2} | '-2'                           | ffff38
        """)
    void aValueIsEncoded(String type, String value, String hex) throws Exception {
        assertThat(encoded(type, value)).isEqualTo(bytes(hex).array());
    }

    @ParameterizedTest
    @CsvSource({"00 02 41, false", "02 02 41, true", "04 02, false", "06 02, true"})
    void aBranchThatPlainJsonWouldChangeIsNoticed(String hex, boolean isChanged) throws Exception {
        ParsedSchema schema = parse(record("R", field("a", "['string','bytes','int','long']")));

        assertThat(schema.changesTypesInJson(bytes(hex))).isEqualTo(isChanged);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'int'                                                      | 2147483648             | 'a' must be from -2147483648 to 2147483647, but is 2147483648
        'long'                                                     | 1e-999999999           | 'a' must be a whole number
        'float'                                                    | 1e39                   | 'a' must be within the range of a float
        'string'                                                   | 5                      | 'a' must be a string, but is 5
        'string'                                                   | '\\ud800'              | 'a' has half of a surrogate pair
        'bytes'                                                    | 'no!'                  | 'a' must be bytes in Base64
        'int'                                                      | 1,'b':2                | 'b' is no field of R, which has a
        'int'                                                      | 1,'a':2                | it has the property 'a' twice
        ['null','int']                                             | true                   | 'a' must be one of the types null, int, but is true
        ['null',{'type':'array','items':'R'}]                      | [{},{'a':[7]}]         | 'a[1].a[0]' must be an object, but is 7
        {'type':'map','values':'R'}                                | {'k':{}}               | 'a.k.a' is missing, and has no default
        {'type':'enum','name':'E','symbols':['A','B']}             | 'a'                    | 'a' must be one of A, B, but is "a"
        {'type':'fixed','name':'F','size':2}                       | 'AQ'                   | 'a' must have 2 bytes, but has 1
        {'type':'string','logicalType':'uuid'}                     | '1-2-3-4-5'            | 'a' must be a UUID
        {'type':'int','logicalType':'date'}                        | '01/02/2030'           | 'a' must be a date such as "2030-01-31"
        {'type':'int','logicalType':'time-millis'}                 | '10:00:00.0001'        | 'a' has more digits of a second
        {'type':'long','logicalType':'timestamp-millis'}           | '2030-01-31T10:00:00'  | 'a' must be a timestamp-millis such as
        {'type':'long','logicalType':'timestamp-nanos'}            | '3000-01-31T10:00:00Z' | 'a' must be within the range
        {'type':'bytes','logicalType':'decimal','precision':4,'scale':2} | 1.005                  | 'a' must be a number with at most 2 digits before
        {'type':'bytes','logicalType':'decimal','precision':4,'scale':2} | 1e999999999            | 'a' must be a number with at most 2 digits before
        """)
    void aRefusalNamesTheField(String type, String value, String message) {
        assertThatThrownBy(() -> encoded(type, value))
                .isInstanceOf(UnencodableException.class)
                .hasMessageStartingWith(message);
    }

    @Test
    void aMissingFieldGetsItsDefaultOrNull() throws Exception {
        ParsedSchema schema = parse(record(
                "R",
                field("a", "['bytes','string'],'default':'ÿ'"),
                field("b", "['int','null']"),
                field("c", "'float','default':'NaN'")));

        assertThat(schema.fromJson("{}"))
                .isEqualTo(bytes("00 02 ff  02  0000c07f").array());
    }

    @Test
    void recordsWithTheSameFieldsNeedTheirName() throws Exception {
        ParsedSchema schema = parse(record("R", field("a", array(EVENTS))));
        byte[] payload = schema.fromJson(json("{'a':[{'Gone':{'id':1}}]}"));
        String printed = schema.toJson(ByteBuffer.wrap(payload));
        Map<String, String> types = schema.typesIn(ByteBuffer.wrap(payload));

        assertThat(types).isEqualTo(Map.of("/a/0", "shop.Gone"));
        assertThat(schema.fromJson(printed, types)).isEqualTo(payload);
        assertThatThrownBy(() -> schema.fromJson(printed))
                .hasMessageStartingWith("'a[0]' fits each of shop.Made, shop.Gone");
    }

    @Test
    void aRefusalIsAboutTheRecordWithTheMostSimilarFields() {
        String union = "[" + record("A", field("x", "'int'")) + "," + record("B", field("y", "'int'")) + "]";

        assertThatThrownBy(() -> encoded(union, "{'y':true}")).hasMessage("'a.y' must be a whole number, but is true");
    }

    @Test
    void endlessWorkIsRefused() {
        String twins = "['null','R'," + record("S", field("a", "['null','R','S']")) + "]";
        String large = array(record("S", field("text", "'string','default':'" + "x".repeat(100_000) + "'")));

        assertThatThrownBy(() -> encoded(twins, "{'a':".repeat(60) + 1 + "}".repeat(60)))
                .hasMessageEndingWith("too many steps");
        assertThatThrownBy(() -> encoded("'R','default':{}", "{}")).hasMessageContaining("100 levels");
        assertThatThrownBy(() -> encoded(large, "[" + "{},".repeat(200) + "{}]"))
                .hasMessageEndingWith("16777216 bytes");
    }

    private static byte[] encoded(String type, String value) throws Exception {
        return parse(record("R", field("a", type))).fromJson(json("{'a':" + value + "}"));
    }
}
