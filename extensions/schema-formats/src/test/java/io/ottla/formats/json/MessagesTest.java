package io.ottla.formats.json;

import static io.ottla.formats.json.Schemas.list;
import static io.ottla.formats.json.Schemas.parse;
import static io.ottla.formats.json.Schemas.problems;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.Incompatibility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A refusal names the property, the cause and a remedy. */
class MessagesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            NUM | INT | a | the earlier schema allows number, but the new schema only integer | Allow number.
            {'items':STR} | {'items':INT} | a[] | allows string, but | Allow integer or string.
            {'items':[INT,STR]} | {'items':[INT,INT]} | a[1] | allows string, but | Allow
            {} | {'properties':{'b':INT}} | a.b | leaves its object open | "additionalProperties": false can gain
            {'properties':{'b':INT},CLOSED} | {CLOSED} | a.b | the new schema forbids it | Keep the property
            {} | {CLOSED} | a | the new schema closes the object | Keep the object open.
            {} | {'required':['b']} | a.b | the new schema requires this property | give it a default
            {'additionalProperties':NUM} | {'additionalProperties':INT} | a.* | only integer | Allow number.
            {'enum':['x','y']} | {'enum':['x']} | a | allows "y", which the new schema refuses | Keep allowing "y".
            {'maxLength':100} | {'maxLength':5} | a | has maxLength 5, but the earlier schema has maxLength 100 | Use maxLength 100
            {'pattern':'a'} | {'pattern':'b'} | a | patterns are compared by their text | Keep the earlier pattern
            {} | {'dependencies':{'b':['c']}} | a.c | where 'b' is present, the new schema requires | Make it optional
            {'anyOf':[STR,INT]} | {'anyOf':[STR]} | a | allows integer, which no alternative | Keep an alternative
            {'anyOf':[STR,{'type':'object'}]} | {'anyOf':[STR,{'required':['b']}]} | a.b | requires this | Make it optional
            NUM | {'oneOf':[NUM,INT]} | a | may fit alternative 2 | Use 'anyOf'
            {} | {'contains':INT} | a | it cannot be shown | Remove 'contains'
            """)
    void backwardProblemHasPlaceCauseAndRemedy(String earlier, String next, String place, String cause, String remedy)
            throws Exception {
        assertThat(problems("{'properties':{'a':" + earlier + "}}", "{'properties':{'a':" + next + "}}"))
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.place()).isEqualTo(place);
                    assertThat(problem.problem()).contains(cause);
                    assertThat(problem.remedy()).contains(remedy);
                });
    }

    @Test
    void forwardRemedyIsAboutTheNewSchemaToo() throws Exception {
        assertThat(parse("NUM").compareWith(parse("INT"), Direction.FORWARD, Effort.ofRequest()))
                .containsExactly(new Incompatibility(
                        "the top level",
                        "the new schema allows number, but the earlier schema only integer",
                        "Allow only integer."));
    }

    @Test
    void removedAlternativeIsNamedByItsTag() throws Exception {
        String event = "{'type':'object','properties':{'kind':{'const':'e%d'}},'required':['kind']}";
        String three = "{'oneOf':[" + list(3, event::formatted) + "]}";

        assertThat(problems(three, "{'oneOf':[" + list(2, event::formatted) + "]}"))
                .singleElement()
                .satisfies(problem -> assertThat(problem.problem()).contains("object with 'kind' = \"e2\""));
    }

    @Test
    void longListOfProblemsIsCutOff() throws Exception {
        assertThat(problems("{}", "{'required':[" + list(100, i -> "'p" + i + "'") + "]}"))
                .hasSize(20);
    }
}
