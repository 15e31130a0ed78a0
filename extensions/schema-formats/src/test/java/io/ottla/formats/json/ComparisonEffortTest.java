package io.ottla.formats.json;

import static io.ottla.formats.json.Schemas.chain;
import static io.ottla.formats.json.Schemas.list;
import static io.ottla.formats.json.Schemas.parse;
import static io.ottla.formats.json.Schemas.problems;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.TooLargeException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Large schemas are compared in few steps. In each, a value of the type LEAF widens. */
@Tag("full")
class ComparisonEffortTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'properties':{'a':NEXT,'b':NEXT}}",
                "{'allOf':[NEXT,NEXT]}",
                "{'anyOf':[NEXT,NEXT]}",
                "{'oneOf':[{'type':'array','items':NEXT},{'type':'object','additionalProperties':NEXT}]}"
            })
    void referencesThatFanOutAreComparedOnce(String link) throws Exception {
        assertDecidedWithin(500_000, chain(40, link, "LEAF"));
    }

    @Test
    void longChainOfPropertiesNeedsNoDeepStack() throws Exception {
        assertDecidedWithin(500_000, chain(500, "{'properties':{'a':NEXT}}", "LEAF"));
    }

    @Test
    void independentChoicesDoNotMultiply() throws Exception {
        String unions = list(40, i -> "{'oneOf':[{'required':['a" + i + "']},{'required':['b" + i + "']}]}");
        String conditions = list(40, i -> "{'if':{'required':['c" + i + "']},'then':{'properties':{'x':LEAF}}}");

        assertDecidedWithin(1_000_000, "{'allOf':[" + unions + "," + conditions + "]}");
    }

    @Test
    void unionWhoseBranchesAllChangeIsDecided() throws Exception {
        String event = "{'type':'object','properties':{'kind':{'const':%d},'n':LEAF},'required':['kind']}";

        assertDecidedWithin(1_000_000, "{'oneOf':[" + list(50, event::formatted) + "]}");
    }

    @Test
    void comparisonEndsWhenItsEffortRunsOut() throws Exception {
        ParsedSchema writer = parse("{'const':'" + "a".repeat(60) + "'}");
        ParsedSchema reader = parse("{'pattern':'^(a+)+\\\\1b'}");

        assertThatThrownBy(() -> reader.compareWith(writer, Direction.BACKWARD, new Effort(10_000)))
                .isInstanceOf(TooLargeException.class);
    }

    private static void assertDecidedWithin(int steps, String schema) throws Exception {
        ParsedSchema narrow = parse(schema.replace("LEAF", "INT"));
        ParsedSchema wide = parse(schema.replace("LEAF", "NUM"));

        assertThat(wide.compareWith(narrow, Direction.BACKWARD, new Effort(steps)))
                .isEmpty();
        assertThat(wide.compareWith(narrow, Direction.FORWARD, new Effort(steps)))
                .isNotEmpty();
        assertThat(problems(narrow, parse(narrow.normalizedText()))).isEmpty();
    }
}
