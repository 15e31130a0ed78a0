package io.ottla.formats.avro;

import static io.ottla.formats.avro.Avros.array;
import static io.ottla.formats.avro.Avros.field;
import static io.ottla.formats.avro.Avros.json;
import static io.ottla.formats.avro.Avros.parse;
import static io.ottla.formats.avro.Avros.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Format;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.Source;
import io.ottla.registry.format.TooLargeException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParsingTest {
    private static final String MONEY = record("shop.Money", field("cents", "'long'"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            { 'type' : 'string' } // a comment                    | 'string'
            {'name':'a.B','size':1,'doc':'d','type':'fixed'}      | {'type':'fixed','name':'B','namespace':'a','doc':'d','size':1}
            {'type':'fixed','name':'my-db.1.B','size':1}          | {'type':'fixed','name':'B','namespace':'my-db.1','size':1}
            \uFEFF'int'                                           | 'int'
            {'type':'record','name':'A','fields':[{'name':'a','type':['null',{'type':'A'}],'default':{}}]} \
              | {'type':'record','name':'A','fields':[{'name':'a','type':['null','A'],'default':{}}]}
            {'type':'record','name':'A','fields':[{'default':null,'name':'a','type':'string'}]} \
              | {'type':'record','name':'A','fields':[{'name':'a','type':'string','default':null}]}
            {'type':'record','name':'A','fields':[{'name':'a','type':'float','default':'NaN'}]} \
              | {'type':'record','name':'A','fields':[{'name':'a','type':'float','default':'NaN'}]}
            """)
    void schemasThatUsersHaveArePrintedInOneForm(String text, String printed) throws Exception {
        assertThat(parse(text).text()).isEqualTo(json(printed));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ` `                                                     | its text is empty
            'int' 'int'                                             | line 1, column 7: more text follows
            {'type':'int',}                                         | its JSON is wrong at line 1
            7                                                       | a type must be a name, an object or a list
            ['int',['long']]                                        | a union contains another union
            ['int','int']                                           | Duplicate in union:int
            {'type':'record','name':'A'}                            | at A, "fields" is missing
            {'type':'fixed','name':'A','size':-1}                   | at A, "size" must be a whole number
            {'type':'enum','name':'A','symbols':[1]}                | "symbols" must be a list of strings
            {'type':'enum','name':'A','symbols':['a b']}            | the name 'a b' must begin with a letter
            {'type':'record','name':'A','fields':[{'name':'a','type':'B'}]} | at A.a, the type 'B' is unknown
            {'type':'record','name':'A','fields':[{'name':'a','type':'map'}]} | 'map' needs an object of its own
            """)
    void aRefusalNamesThePlaceAndTheCause(String text, String message) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(InvalidSchemaException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            syntax = 'proto3'; message A {}                      | it looks like Protobuf, which needs "schemaType"
            message A { optional int32 a = 1; }                  | it looks like Protobuf
            {'type':'object'}                                    | it looks like a JSON Schema, which needs "schemaType"
            {'$schema':'x','oneOf':[]}                           | it looks like a JSON Schema
            {'type':'record','name':'A','fields':[{'name':'properties','type':'B'}]} | at A.properties
            """)
    void aTextInAnotherLanguageIsToldItsSchemaType(String text, String message) {
        assertThatThrownBy(() -> parse(text)).hasMessageStartingWith(message);
    }

    @Test
    void onlyAStrictParseChecksNames() throws Exception {
        String text = json(record("A-1", field("first name", "'int'")));
        assertThat(new AvroFormat()
                        .parse(Source.of(text), Format.Strictness.LENIENT, Footprint.unlimited())
                        .text())
                .isEqualTo(text);
        assertThatThrownBy(() -> parse(text)).hasMessageContaining("'A-1'");
    }

    @Test
    void normalizingSortsPropertiesAndAliasesButKeepsFieldsAndDefaults() throws Exception {
        String text = "{'type':'record','name':'A','z':{'y':1,'x':2},'b':1,'aliases':['D','C'],'fields':["
                + "{'name':'b','type':'int','aliases':['y','x'],'default':{'aliases':[2,1]}},{'name':'a','type':'int'}]}";
        assertThat(parse(text).normalizedText())
                .isEqualTo(json("{'type':'record','name':'A','fields':["
                        + "{'name':'b','type':'int','default':{'aliases':[2,1]},'aliases':['x','y']},"
                        + "{'name':'a','type':'int'}],'b':1,'z':{'x':2,'y':1},'aliases':['C','D']}"));
    }

    @Test
    void aUnionOfReferencesPrintsNamesAndResolvesTheirSharedTypeOnce() throws Exception {
        String paid = record("shop.Paid", field("sum", "'Money'"));
        String refunded = record("shop.Refunded", field("sum", MONEY));
        ParsedSchema events = parse("[ 'shop.Paid', 'shop.Refunded' ]", MONEY, paid, refunded);
        assertThat(events.text())
                .isEqualTo(json("['shop.Paid','shop.Refunded']"))
                .isEqualTo(events.normalizedText());
        String resolved = events.textIn("resolved").orElseThrow();
        assertThat(resolved).containsOnlyOnce("cents");
        assertThat(parse(resolved).toJson(Avros.bytes("02 06"))).isEqualTo(json("{'sum':{'cents':3}}"));
        assertThat(events.textIn("serialized")).isEmpty();
    }

    @Test
    void twoDifferentDefinitionsOfANameAreRefused() {
        assertThatThrownBy(() -> parse("'shop.Money'", MONEY, record("shop.Money")))
                .hasMessage(
                        "in its reference 'import1', at Money, the type 'shop.Money' has two different definitions");
    }

    @Test
    void nestingIsLimitedInTheText() throws Exception {
        String type = "'int'";
        for (int level = 0; level < Limits.NESTING_MAX; level++) {
            type = "['null'," + record("T" + level, field("next", type)) + "]";
        }
        ParsedSchema deepest = parse(type);
        assertThat(deepest.normalizedText()).isEqualTo(json(type));
        for (String text : List.of(array(type), "[".repeat(100_000))) {
            assertThatThrownBy(() -> parse(text))
                    .isInstanceOf(TooLargeException.class)
                    .hasMessageContaining("100 levels");
        }
    }

    @Test
    void nestingIsLimitedThroughNames() {
        String chain = IntStream.range(0, 5_000)
                .mapToObj(index -> record("T" + index, field("next", index == 0 ? "'int'" : "'T" + (index - 1) + "'")))
                .collect(Collectors.joining(",", "[", "]"));
        assertThatThrownBy(() -> parse(chain)).isInstanceOf(TooLargeException.class);
        assertThatThrownBy(() -> parse("'T4999'", chain)).isInstanceOf(TooLargeException.class);
    }

    @Test
    void aLongNamespaceMayNotMultiply() {
        String[] fields = IntStream.range(0, 100)
                .mapToObj(index -> field("f" + index, record("T" + index)))
                .toArray(String[]::new);
        assertThatThrownBy(() -> parse(record("n".repeat(200_000) + ".A", fields)))
                .isInstanceOf(TooLargeException.class)
                .hasMessageContaining("namespace");
    }
}
