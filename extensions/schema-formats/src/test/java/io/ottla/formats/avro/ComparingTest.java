package io.ottla.formats.avro;

import static io.ottla.formats.avro.Avros.array;
import static io.ottla.formats.avro.Avros.field;
import static io.ottla.formats.avro.Avros.parse;
import static io.ottla.formats.avro.Avros.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.Incompatibility;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.TooLargeException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparingTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            BACKWARD |                | 'int'          | adds this field without a default   | Give it a default
            FORWARD  | 'int'          |                | removes this field                  | Keep the field
            BACKWARD | 'long'         | 'int'          | changes the type from long to int   | Keep long
            FORWARD  | 'int'          | 'long'         | changes the type from int to long   | Keep int
            BACKWARD | ['null','int'] | 'long'         | no longer allows null               | union that includes null
            FORWARD  | ['null','int'] | ['int','long'] | allows long, which the earlier      | Leave out long
            BACKWARD | {'type':'enum','name':'E','symbols':['A','B']} | {'type':'enum','name':'E','symbols':['A']} \
              | removes B from the enum | give the enum a "default"
            FORWARD  | {'type':'enum','name':'E','symbols':['A']} | {'type':'enum','name':'E','symbols':['A','B']} \
              | adds B to an enum | Keep the earlier symbols
            FORWARD  | {'type':'fixed','name':'F','size':1} | {'type':'fixed','name':'F','size':2} \
              | from 1 to 2 bytes | Keep the size 1
            BACKWARD | {'type':'fixed','name':'a.F','size':1} | {'type':'fixed','name':'a.G','size':1} \
              | renames the type a.F to a.G | list a.F
            """)
    void aProblemHasThePathThroughUnionsAndArraysAndARemedy(
            Direction direction, String before, String after, String problem, String remedy) throws Exception {
        assertThat(order(after).compareWith(order(before), direction, Effort.ofRequest()))
                .singleElement()
                .satisfies(found -> {
                    assertThat(found.place()).isEqualTo("Order.items.price");
                    assertThat(found.problem()).contains(problem);
                    assertThat(found.remedy()).contains(remedy);
                });
    }

    @Test
    void aFieldThatMatchesTwoIsIncompatible() throws Exception {
        assertThat(backward(
                        record("A", "{'name':'a','type':'int','aliases':['b']}"),
                        record("A", field("a", "'int'"), field("b", "'int'"))))
                .extracting(Incompatibility::remedy)
                .containsExactly("Remove the alias.");
    }

    @Test
    void aTypeThatIsUsedOftenIsComparedOnce() throws Exception {
        assertThat(backward(Avros.doubling(90, "'int'"), Avros.doubling(90, "'long'")))
                .hasSize(1);
    }

    @Test
    void aComparisonEndsWithItsEffort() throws Exception {
        ParsedSchema schema = parse(Avros.doubling(90, "'int'"));
        assertThatThrownBy(() -> schema.compareWith(schema, Direction.BACKWARD, new Effort(1_000)))
                .isInstanceOf(TooLargeException.class);
    }

    @Test
    void twoCyclesOfDifferentLengthsDoNotOverflowTheStack() {
        assertThatThrownBy(() -> backward(cycle(100), cycle(99))).isInstanceOf(TooLargeException.class);
    }

    /** Records that differ only in their namespace, and so can read each other. */
    private static String cycle(int length) {
        String type = "'n1.T'";
        for (int level = length; level > 0; level--) {
            type = record("n" + level + ".T", field("next", "['null'," + type + "]"));
        }
        return type;
    }

    private static List<Incompatibility> backward(String next, String earlier) throws InvalidSchemaException {
        return parse(next).compareWith(parse(earlier), Direction.BACKWARD, Effort.ofRequest());
    }

    private static ParsedSchema order(String priceType) throws InvalidSchemaException {
        String item = priceType == null ? record("Item") : record("Item", field("price", priceType));
        return parse(record("shop.Order", field("items", "['null'," + array("['null'," + item + "]") + "]")));
    }
}
