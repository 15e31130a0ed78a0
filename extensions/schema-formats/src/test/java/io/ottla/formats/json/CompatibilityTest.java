package io.ottla.formats.json;

import static io.ottla.formats.json.Schemas.parse;
import static io.ottla.formats.json.Schemas.problems;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.ParsedSchema;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The verdicts on pairs of schemas. */
class CompatibilityTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            false | INT
            INT | true
            INT | NUM
            STR | {'type':['null','string']}
            {'enum':[1,'a']} | {'enum':['a',1.0,null]}
            {'enum':['ab','ac']} | {'type':'string','pattern':'^a','maxLength':2}
            {'minimum':2} | {'exclusiveMinimum':1}
            {'exclusiveMaximum':5} | {'maximum':5}
            {'type':'integer','maximum':1e999999999} | {'type':'integer','maximum':2e999999999}
            {'type':'integer','minimum':1e-999999999} | {'type':'integer','minimum':-1e-999999999}
            {'multipleOf':0.3} | {'multipleOf':0.1}
            {'multipleOf':1e999999999} | {'multipleOf':16}
            {'minLength':2,'maxLength':3} | {'minLength':1,'maxLength':3}
            {'pattern':'^a'} | {'pattern':'.*'}
            {'items':INT} | {'items':NUM}
            {'items':[INT,STR]} | {'items':[INT]}
            {'items':[INT],'additionalItems':false} | {'items':INT,'maxItems':1,'uniqueItems':true}
            {'prefixItems':[INT]} | {'prefixItems':[NUM]}
            {'contains':INT} | {'contains':NUM}
            {V2019,'contains':NUM,'maxContains':1,'minContains':0} | {V2019,'contains':INT,'maxContains':2,'minContains':0}
            {'properties':{'a':INT,'b':INT}} | {'properties':{'a':INT}}
            {'properties':{'a':INT},CLOSED} | {'properties':{'a':INT,'b':STR},CLOSED}
            {'properties':{'a':INT},CLOSED} | {'additionalProperties':NUM}
            {'properties':{'ab':INT},CLOSED} | {'patternProperties':{'^a':NUM},CLOSED}
            {'properties':{'ab':INT},CLOSED} | {'propertyNames':{'maxLength':2},'maxProperties':1}
            {'patternProperties':{'^a':INT},CLOSED} | {'patternProperties':{'^a':INT,'^b':STR},CLOSED}
            {'additionalProperties':INT} | {'properties':{'a':NUM},'additionalProperties':NUM}
            {'propertyNames':{'enum':['a']}} | {'properties':{'b':INT}}
            {'required':['a','b']} | {'required':['a'],'minProperties':2}
            {'dependencies':{'a':['b','c']}} | {V2019,'dependentRequired':{'a':['b']}}
            {'properties':{'b':{}},CLOSED} | {'dependencies':{'a':['c']}}
            {'allOf':[{'required':['a']},{'required':['b']}]} | {'required':['a']}
            STR | {'oneOf':[{'type':'null'},STR]}
            {'oneOf':[NUM,{'type':'null'}]} | {'anyOf':[STR,{'type':'null'},NUM]}
            {'oneOf':[{'maximum':1,'type':'number'},STR]} | {'oneOf':[{'maximum':1,'type':'number'},{'minimum':2}]}
            {'not':NUM} | {'not':INT}
            {'if':INT,'then':{'maximum':1},'else':STR} | {'if':INT,'then':{'maximum':2},'else':STR}
            {'type':'array','items':{'$ref':'#'}} | {'type':['array','null'],'items':{'$ref':'#'}}
            {V2020,'allOf':[{'properties':{'a':INT}}],'unevaluatedProperties':false} | {'properties':{'a':INT,'b':INT},CLOSED}
            {'items':[INT],'additionalItems':false} | {V2020,'prefixItems':[INT,STR],'unevaluatedItems':false}
            """)
    void widerSchemaReadsTheNarrowerButNotTheOtherWayRound(String narrow, String wide) throws Exception {
        ParsedSchema earlier = parse(narrow);
        ParsedSchema next = parse(wide);

        assertThat(next.compareWith(earlier, Direction.BACKWARD, Effort.ofRequest()))
                .isEmpty();
        assertThat(next.compareWith(earlier, Direction.FORWARD, Effort.ofRequest()))
                .isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {} | true
            {'not':{}} | false
            {'type':'string','format':'date','title':'A','default':'','x-own':1} | {'type':'string','format':'uri'}
            {'type':'integer','exclusiveMaximum':10} | {'type':'integer','maximum':9.5}
            {V4,'minimum':1,'exclusiveMinimum':true} | {V6,'exclusiveMinimum':1}
            {'type':'number','multipleOf':1} | INT
            {'type':'string','maximum':1} | STR
            {'type':'boolean'} | {'enum':[true,false]}
            {'type':['null','string']} | {'anyOf':[{'not':{}},STR,{'type':'null'}]}
            {'enum':[1,2]} | {'oneOf':[{'const':2},{'const':1}]}
            {V7,'items':[INT],'additionalItems':STR} | {V2020,'prefixItems':[INT],'items':STR}
            {V7,'prefixItems':[INT],'unevaluatedProperties':false} | {}
            {'properties':{'a':{'description':'any'}}} | {}
            {'allOf':[{'properties':{'a':INT}},{'properties':{'b':INT}}]} | {'properties':{'b':INT,'a':INT}}
            {'type':'array','items':{'$ref':'#'}} | {'type':'array','minItems':0,'items':{'type':'array','items':{'$ref':'#'}}}
            """)
    void schemasWithTheSameMeaningReadEachOther(String one, String other) throws Exception {
        assertThat(problems(one, other)).isEmpty();
        assertThat(problems(other, one)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            INT | STR
            {'pattern':'^a'} | {'pattern':'^b'}
            {'multipleOf':3} | {'multipleOf':2}
            {'oneOf':[NUM,STR]} | {'oneOf':[NUM,{'type':'null'},INT]}
            {'patternProperties':{'^a':INT},CLOSED} | {'patternProperties':{'^a':INT,'^ab?':STR,'c':{}},CLOSED}
            {'if':INT,'then':{'maximum':1}} | {'if':STR,'then':{'maxLength':1}}
            """)
    void unrelatedSchemasDoNotReadEachOther(String one, String other) throws Exception {
        assertThat(problems(one, other)).isNotEmpty();
        assertThat(problems(other, one)).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'oneOf':[{'pattern':'a'},{'pattern':'(?=b)'},{'not':{'multipleOf':7}}]",
                "'not':{'oneOf':[{'contains':{'$ref':'#/$defs/x'}},{'uniqueItems':true}]}",
                "'anyOf':[{'properties':{'a':INT}},{'properties':{'b':INT}}],'unevaluatedProperties':false",
                "'if':{'pattern':'a'},'then':{'pattern':'b'},'else':{'propertyNames':{'pattern':'c'}}"
            })
    void unchangedSubschemaIsCompatibleInAChangedSchema(String exotic) throws Exception {
        String schema = "{V2020,'properties':{'x':{'$ref':'#/$defs/x'},'n':%s},'$defs':{'x':{%s}}}";

        assertThat(problems(schema.formatted("INT", exotic), schema.formatted("NUM", "'title':'X'," + exotic)))
                .isEmpty();
    }

    @Test
    void oneOfMayGainAnAlternativeThatATagSetsApart() throws Exception {
        String event = "{'type':'object','properties':{'kind':{'const':%d}},'required':['kind']}";
        String two = "{'oneOf':[" + Schemas.list(2, event::formatted) + "]}";
        String three = "{'oneOf':[" + Schemas.list(3, event::formatted) + "]}";

        assertThat(problems(two, three)).isEmpty();
        assertThat(problems(three, two)).isNotEmpty();
        assertThat(problems(two, three.replace("'const':2", "'minimum':1"))).isNotEmpty();
    }

    @Test
    void oneOfMayGainAClosedObjectWhoseOverlapWasRefusedBefore() throws Exception {
        String object = "{'type':'object','properties':{'%s':INT},CLOSED}";
        String two = object.formatted("a") + "," + object.formatted("b");

        assertThat(problems("{'oneOf':[" + two + "]}", "{'oneOf':[" + two + "," + object.formatted("c") + "]}"))
                .isEmpty();
    }

    @Test
    void successUnderAnAssumptionThatFailsIsForgotten() throws Exception {
        // While 'a' is compared, 'b' passes on the assumption that 'a' does. The union then swallows the failure of
        // 'a'.
        String schema = "{'properties':{'p':{'anyOf':[{'properties':{'a':{'$ref':'#/$defs/a'}}},%s]},"
                + "'q':{'$ref':'#/$defs/b'}},'$defs':{'a':{'properties':{'b':{'$ref':'#/$defs/b'},'z':%s}},"
                + "'b':{'properties':{'a':{'$ref':'#/$defs/a'}}}}}";

        assertThat(problems(schema.formatted("false", "NUM"), schema.formatted("{'minLength':0}", "INT")))
                .singleElement()
                .satisfies(problem -> assertThat(problem.place()).isEqualTo("q.a.z"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {CLOSED} | {'properties':{'a':{'default':0}},'required':['a']}
            {CLOSED} | {'properties':{'a':{'$ref':'#/$defs/a'}},'required':['a'],'$defs':{'a':{'default':0}}}
            {'type':'object',CLOSED} | {'oneOf':[STR,{'properties':{'a':{'default':0}},'required':['a']}]}
            """)
    void requiredPropertyMayBeMissingIfTheReaderHasADefaultAsInConfluent(String writer, String reader)
            throws Exception {
        assertThat(problems(writer, reader)).isEmpty();
        assertThat(problems(writer, reader.replace("default", "title"))).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            INT | {'not':STR}
            {'type':'number','if':INT,'then':{'maximum':1}} | NUM
            {'anyOf':[INT,STR]} | {'oneOf':[INT,STR]}
            {'items':STR} | {'items':[STR,STR]}
            {'type':'null','anyOf':[INT,STR]} | {'type':'null','anyOf':[INT]}
            """)
    void harmlessChangeOfFormIsRefusedAsInConfluent(String writer, String reader) throws Exception {
        assertThat(problems(writer, reader))
                .singleElement()
                .satisfies(problem -> assertThat(problem.problem()).contains("As in Confluent's registry"));
    }
}
