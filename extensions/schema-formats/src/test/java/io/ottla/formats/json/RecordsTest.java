package io.ottla.formats.json;

import static io.ottla.formats.json.Schemas.fault;
import static io.ottla.formats.json.Schemas.json;
import static io.ottla.formats.json.Schemas.parse;
import static io.ottla.formats.json.Schemas.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.format.Limits;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.UndecodableException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Showing and checking records. */
class RecordsTest {
    @Test
    void recordIsShownOnOneLineEvenIfItBreaksTheSchema() throws Exception {
        ByteBuffer payload = record("12345\uFEFF{\r\n 'a' : [1.10, 1e99999999999, -0],\n 'a': 'é\\n\u2028\u009b'}\n");
        payload.position(5);

        assertThat(parse("false").toJson(payload))
                .isEqualTo(json("{'a':[1.10,1e99999999999,-0],'a':'é\\n\\u2028\\u009B'}"));
        assertThat(payload.position()).isEqualTo(5);
    }

    @Test
    void checkLeavesThePositionAsItIs() throws Exception {
        ByteBuffer payload = record("x1").position(1).asReadOnlyBuffer();

        parse("INT").check(payload);

        assertThat(payload.position()).isEqualTo(1);
    }

    @Test
    void payloadThatIsNotOneJsonValueWithinTheLimitsIsRefused() throws Exception {
        assertRefused(record(""), "it is empty");
        assertRefused(record("{'a':"), "it is not JSON at line 1, column 6");
        assertRefused(record("1 2"), "A second value follows the first");
        assertRefused(ByteBuffer.wrap(new byte[] {'"', (byte) 0xC3, '"'}), "it is not UTF-8");
        assertRefused(ByteBuffer.wrap("{}".getBytes(StandardCharsets.UTF_16LE)), "it is not JSON");
        assertRefused(record("[".repeat(101) + "]".repeat(101)), "it has more than 100 levels");
        assertRefused(ByteBuffer.allocate(Limits.JSON_LENGTH_MAX + 1), "it has more than 16777216 characters");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            INT | 1.0 | 1.5 | it has the type number, but must have integer
            {'type':['null','string']} | null | 1 | it has the type integer, but must have [null, string]
            {'required':['a']} | {'a':null} | {} | it lacks the required property 'a'
            {'properties':{'a':{}},CLOSED} | {'a':1} | {'b':1} | 'b' is not allowed by the schema
            {'items':{'properties':{'a':{'enum':[1,'x']}}}} | [{'a':1.0}] | [{},{'a':2}] | '[1].a' must be one of 1, "x"
            {'const':{'a':[1],'b':2}} | {'b':2,'a':[1.0]} | {'a':[1]} | it must be {"a":[1],"b":2}
            {'type':'integer','maximum':5} | 5 | 1e64 | it is past the maximum of 5
            {'exclusiveMinimum':0} | 1e-999999999 | 0 | it is past the exclusiveMinimum of 0
            {'multipleOf':0.01} | 1e999999999 | 0.015 | it must be a multiple of 0.01
            {'multipleOf':2} | 9007199254740994 | 9007199254740993 | it must be a multiple of 2
            {'enum':[1e999999999]} | 10e999999998 | 1e999999998 | it must be 1E+999999999
            {'maxLength':1,'format':'date'} | '😀' | 'ab' | it is past the maxLength of 1
            {'uniqueItems':true} | {'a':1,'b':1} | [[1],[1.0]] | it has the same item twice
            {'contains':INT} | ['a',1] | ['a'] | it must have at least 1 of the items that 'contains' describes
            {V2019,'contains':INT,'minContains':2} | [1,2] | [1,'a'] | it must have at least 2 of the items that 'contains' describes
            {V2020,'contains':INT,'minContains':0,'maxContains':1} | ['a'] | [1,2] | it must have at most 1 of the items that 'contains' describes
            {V2020,'contains':INT,'minContains':3,'maxContains':2} | 'a' | [1,2] | it must have at least 3 of the items that 'contains' describes
            {'patternProperties':{'^a':INT}} | {'b':''} | {'ab':''} | 'ab' has the type string, but must have integer
            {'propertyNames':{'maxLength':1}} | {'a':1} | {'ab':1} | it has the property 'ab', whose name is past the maxLength of 1
            {'dependencies':{'a':['b']}} | {'b':1} | {'a':1} | it lacks the required property 'b'
            {'oneOf':[STR,INT,NUM]} | 1.5 | 1 | it must fit exactly one alternative of 'oneOf', but fits 2
            {'not':INT} | 1.5 | 1 | it fits the schema in 'not'
            {'if':INT,'then':{'minimum':1},'else':STR} | 1 | 0 | it is past the minimum of 1
            {V2020,'anyOf':[{'properties':{'a':INT}},{}],'unevaluatedProperties':false} | {'a':1} | {'a':''} | 'a' is not allowed by the schema
            {V2020,'allOf':[{'prefixItems':[INT]}],'unevaluatedItems':false} | [1] | [1,2] | '[1]' is not allowed by the schema
            {} | [{'a':1},{'a':2}] | {'a':1,'a':2} | it has the property 'a' twice
            """)
    void checkNamesThePlaceAndTheRule(String text, String good, String bad, String message) throws Exception {
        ParsedSchema schema = parse(text);

        assertThat(fault(schema, good)).isEmpty();
        assertThat(fault(schema, bad)).contains(message);
    }

    private static void assertRefused(ByteBuffer payload, String message) throws Exception {
        ParsedSchema any = parse("{}");
        assertThatThrownBy(() -> any.toJson(payload))
                .isInstanceOf(UndecodableException.class)
                .hasMessageContaining(message);
        assertThatThrownBy(() -> any.check(payload))
                .isInstanceOf(UndecodableException.class)
                .hasMessageContaining(message);
    }
}
