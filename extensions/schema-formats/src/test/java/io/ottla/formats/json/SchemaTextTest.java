package io.ottla.formats.json;

import static io.ottla.formats.json.Schemas.chain;
import static io.ottla.formats.json.Schemas.fault;
import static io.ottla.formats.json.Schemas.json;
import static io.ottla.formats.json.Schemas.list;
import static io.ottla.formats.json.Schemas.parse;
import static io.ottla.formats.json.Schemas.parseStored;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.TooLargeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which texts are schemas, and how they are printed. */
class SchemaTextTest {
    @Test
    void textIsCompactAndKeepsOrderAndDigits() throws Exception {
        ParsedSchema schema = parse("\uFEFF{ 'title' : 'caf\\u00e9 \\ud800\\n',\r\n\t'maximum': 1.10,"
                + " 'enum': [12345678901234567890123, 0.1000000000000000000001, 1e400] }\r\n");

        assertThat(schema.text())
                .isEqualTo(json("{'title':'café \\uD800\\n','maximum':1.10,"
                        + "'enum':[12345678901234567890123,0.1000000000000000000001,1E+400]}"));
        assertThat(parse(schema.text()).text()).isEqualTo(schema.text());
    }

    @Test
    void normalizedTextSortsMembersAndSetsButNoData() throws Exception {
        ParsedSchema schema = parse("{'required':['b','a'],'properties':{'b':{'type':['string','null'],'maximum':1e2},"
                + "'a':{'const':{'required':['z','y']},'minimum':1.0}},'anyOf':[true,{'enum':[2,1]}]}");

        assertThat(schema.normalizedText())
                .isEqualTo(json("{'anyOf':[true,{'enum':[1,2]}],'properties':{'a':{'const':{'required':['z','y']},"
                        + "'minimum':1},'b':{'maximum':100,'type':['null','string']}},'required':['a','b']}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ` `              | the schema is empty
            {'type':         | the schema is not JSON at line 1, column 9
            {'a':1,}         | the schema is not JSON at line 1, column 8
            {} {}            | A second value follows the first
            {'maximum':NaN}  | Non-standard token 'NaN'
            'string'         | the schema must be an object, true or false
            """)
    void otherTextsAreRefusedWithTheCause(String text, String message) {
        assertThatThrownBy(() -> parseStored(text))
                .isInstanceOf(InvalidSchemaException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("Feature");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'record'}                      | at #, 'type' must be null, boolean, integer
            {'type':['string',null]}               | but is ["string",null]
            {'properties':{'a':{'required':true}}} | at #/properties/a, 'required' must be a list of names
            {'properties':{'a':'string'}}          | 'properties' must have a schema for 'a'
            {'$defs':{'x':{'minLength':-1}}}       | at #/$defs/x, 'minLength' must be a whole number
            {'allOf':[{'maximum':'5'}]}            | at #/allOf/0, 'maximum' must be a number
            {'multipleOf':0}                       | must be a number above 0
            {'pattern':'(a'}                       | is no regular expression: A '(' has no ')'
            {'patternProperties':{'*':{}},CLOSED}  | A quantifier has nothing to repeat
            {'anyOf':[]}                           | must have at least one schema
            {V2020,'items':[INT]}                  | the list is named 'prefixItems'
            {'$schema':'urn:own'}                  | none of the drafts
            """)
    void faultyKeywordIsRefusedInNewSchemaAndSkippedInStoredOne(String text, String message) throws Exception {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(InvalidSchemaException.class)
                .hasMessageContaining(message);
        assertThat(fault(parseStored(text), "{'a':1}")).isEmpty();
    }

    @Test
    void schemaAtTheLimitsIsAccepted() throws Exception {
        int levels = Limits.NESTING_MAX - 1;

        assertThat(fault(parse("{'items':".repeat(levels) + "INT" + "}".repeat(levels)), "[[1]]"))
                .isEmpty();
        assertThat(fault(parse(chain(levels, "NEXT", "INT")), "'a'")).isPresent();
    }

    @Test
    void schemaPastALimitIsTooLarge() {
        int levels = Limits.NESTING_MAX;
        String longest = "{'title':'" + "x".repeat(Limits.TEXT_LENGTH_MAX - 12) + "'}";

        assertTooLarge("100 levels", "{'items':".repeat(levels) + "{}" + "}".repeat(levels));
        assertTooLarge("reference 'a' has more than 100 levels", "{}", "a", "[".repeat(10_000));
        assertTooLarge("chain of more than 100", chain(levels, "NEXT", "INT"));
        assertTooLarge("1048576 characters", longest + " ");
        assertTooLarge("4194304 characters", "{}", "a", longest, "b", longest, "c", longest, "d", longest);
        assertTooLarge("500 others", "{}", list(501, i -> i + ",{}").split(","));
        assertTooLarge("1000 digits", "{'maximum':" + "9".repeat(1_001) + "}");
        assertTooLarge("exponent", "{'maximum':1e99999999999}");
        assertTooLarge("address", "{'$id':'" + "x".repeat(1_001) + "'}");
    }

    private static void assertTooLarge(String message, String schema, String... imports) {
        assertThatThrownBy(() -> parse(schema, imports))
                .isInstanceOf(TooLargeException.class)
                .hasMessageContaining(message);
    }
}
