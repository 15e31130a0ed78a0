package io.ottla.formats.protobuf;

import static io.ottla.formats.protobuf.Protos.PROTO3;
import static io.ottla.formats.protobuf.Protos.parse;
import static io.ottla.formats.protobuf.Protos.withSyntax;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.Incompatibility;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.Source;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verdicts on changes, and their words. A table names the places that break, or - for none. */
class ComparingTest {
    /** Each line has a type, and the others that read all its values. */
    private static final List<String> READERS = List.of(
            "bool int32 int64 uint32 uint64 E F",
            "int32 int64 E F",
            "E int32 int64 F",
            "F int32 int64 E",
            "uint32 int64 uint64",
            "int64",
            "uint64",
            "sint32 sint64",
            "sint64",
            "fixed32",
            "sfixed32",
            "fixed64",
            "sfixed64",
            "string bytes",
            "bytes",
            "float",
            "double",
            "B",
            "C",
            "map<bool,string> map<int32,bytes>",
            "map<int32,bytes>",
            "map<string,string>",
            "map<int32,B>");

    @Test
    void aTypeMayChangeOnlyToOneThatReadsAllItsValues() throws Exception {
        Map<List<String>, ParsedSchema> schemas = new LinkedHashMap<>();
        for (String line : READERS) {
            List<String> types = List.of(line.split(" ", -1));
            String others = "message B {} message C {} enum E { Y = 0; } enum F { Z = 0; }";
            schemas.put(types, parse(PROTO3 + "message A { " + types.getFirst() + " a = 1; }" + others));
        }

        schemas.forEach((newTypes, newer) ->
                schemas.forEach((readers, earlier) -> assertThat(places(newer, earlier, Direction.BACKWARD))
                        .as("%s after %s", newer.text(), earlier.text())
                        .isEqualTo(readers.contains(newTypes.getFirst()) ? "-" : "A.a")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # syntax | earlier                     | new                                   | backward | forward
            3 | bool a = 1;                        | bool b = 2;                           | -   | -
            3 | bool a = 1;                        | bool renamed = 1;                     | -   | -
            3 | bool a = 1;                        | optional bool a = 1;                  | -   | -
            3 | bool a = 1;                        | repeated bool a = 1;                  | -   | A.a
            3 | optional bool a = 1;               | repeated bool a = 1;                  | A.a | A.a
            2 | optional bytes a = 1;              | repeated bytes a = 1;                 | -   | A.a
            3 | A a = 1;                           | repeated A a = 1;                     | -   | A.a
            2 | optional bool a = 1;               | optional bool a = 1 [default = true]; | A.a | A.a
            2 | optional bool a = 1;               | optional bool a = 1 [default = false]; | -  | -
            3 | bool a = 1; bool b = 2;            | bool b = 1; bool a = 2;               | A.b A.a | A.b A.a
            3 | bool a = 1; bool b = 2;            | bool b = 1;                           | A.b | A.b
            3 | bool a = 1;                        | bool b = 1; bool a = 2;               | A.b | A.b
            3 | bool a = 1; bool b = 2;            | bool a = 2; reserved 1;               | -   | -
            3 | bool a = 1; bool new_a = 2;        | bool a = 2;                           | -   | -
            3 | bool a = 1;                        | bool b = 1; string a = 2;             | -   | -
            3 | bool a = 1;                        | bool old_a = 1; bool a = 2;           | -   | -
            3 | bool a = 1;       | bool b = 1 [deprecated = true]; bool a = 2;            | -   | -
            3 | E e = 1; enum E { Z = 0; P = 1; }  | E e = 1; enum E { Z = 0; N = 1; P = 2; } | A.e | A.e
            3 | E e = 1; enum E { Z = 0; P = 1; }  | E e = 1; enum E { Z = 0; Q = 1; N = 2; } | - | -
            2 | optional E e = 1; enum E { X = 1; Y = 2; } | optional E e = 1; enum E { Y = 2; X = 1; } | A.e | A.e
            2 | ;                                  | required bool a = 1;                  | A.a | A.a
            2 | required bool a = 1;               | ;                                     | A.a | A.a
            2 | required bool a = 1;               | optional bool a = 1;                  | -   | A.a
            3 | map<bool, A> m = 1;                | ;                                     | -   | -
            3 | map<bool, A> m = 1;                | map<bool, A> renamed = 1;             | -   | -
            2 | optional group G = 1 {}            | ;                                     | -   | -
            2 | optional group G = 1 {}            | message G {} optional G g = 1;        | A.g | A.g
            3 | message B {}                       | ;                                     | A.B | -
            3 | message B { bool b = 1; }          | message B { float b = 1; }            | A.B.b | A.B.b
            3 | enum E { Z = 0; }                  | ;                                     | -   | -
            3 | bool a = 1;                        | oneof o { bool a = 1; bool b = 2; }   | -   | -
            3 | bool a = 1; bool b = 2;            | oneof o { bool a = 1; bool b = 2; }   | A.o | -
            3 | oneof o { bool a = 1; bool b = 2; } | oneof p { bool a = 1; bool b = 2; }  | -   | -
            3 | oneof o { bool a = 1; bool b = 2; } | oneof o { bool a = 1; }              | A.b | -
            3 | oneof o { bool a = 1; } bool b = 2; | oneof o { bool a = 1; bool b = 2; }  | A.o | A.b
            """)
    void theChangeOfAMessageHasItsVerdict(int syntax, String earlier, String newer, String backward, String forward)
            throws Exception {
        ParsedSchema before = parse(withSyntax(syntax + " message A { " + earlier + " }"));
        ParsedSchema after = parse(withSyntax(syntax + " message A { " + newer + " }"));

        assertThat(places(after, before, Direction.BACKWARD)).isEqualTo(backward);
        assertThat(places(after, before, Direction.FORWARD)).isEqualTo(forward);
    }

    @Test
    void theOrderOfMessagesMayChangeAndThePackageMayNot() throws Exception {
        ParsedSchema before = parse(PROTO3 + "package p; message A { B b = 1; } message B { A a = 1; }");
        String reordered = "message B { A a = 1; } message A { B b = 1; }";

        for (Direction direction : Direction.values()) {
            assertThat(places(parse(PROTO3 + "package p;" + reordered), before, direction))
                    .isEqualTo("-");
            assertThat(places(parse(PROTO3 + "package q;" + reordered), before, direction))
                    .isEqualTo("the package");
        }
    }

    @Test
    void anImportedMessageCountsIfAFieldLeadsToIt() throws Exception {
        String text = PROTO3 + "import 'i'; message A { i.Used used = 1; }";
        String imported = PROTO3 + "package i; message Used { TYPE a = 1; } message Unused { TYPE a = 1; }";
        ParsedSchema before = parse(text, new Source.Import("i", imported.replace("TYPE", "int64")));
        ParsedSchema after = parse(text, new Source.Import("i", imported.replace("TYPE", "string")));

        assertThat(places(after, before, Direction.BACKWARD)).isEqualTo("Used.a");
    }

    @Test
    void bothDirectionsSpeakOfTheNewSchema() throws Exception {
        ParsedSchema before = parse(PROTO3 + "message Order { int64 id = 7; }");
        ParsedSchema after = parse(PROTO3 + "message Order { string key = 7; }");

        for (Direction direction : Direction.values()) {
            assertThat(after.compareWith(before, direction, Effort.ofRequest()))
                    .containsExactly(new Incompatibility(
                            "Order.key",
                            "the new schema changes the type of field 7 from int64 to string",
                            "Keep int64, or reserve the number and give the field a new one."));
        }
    }

    private static String places(ParsedSchema newer, ParsedSchema earlier, Direction direction) {
        List<String> places = newer.compareWith(earlier, direction, Effort.ofRequest()).stream()
                .map(Incompatibility::place)
                .toList();
        return places.isEmpty() ? "-" : String.join(" ", places);
    }
}
