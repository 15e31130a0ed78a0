package io.ottla.formats.protobuf;

import static io.ottla.formats.protobuf.Protos.PROTO3;
import static io.ottla.formats.protobuf.Protos.load;
import static io.ottla.formats.protobuf.Protos.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.TextFormat;
import io.ottla.registry.format.InvalidSchemaException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An invalid schema is refused with its line and the cause. In the tables, ~ stands for the end of a line. */
class RefusalTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            // nothing                              | it is empty
            hello                                   | it is neither the text of a .proto file nor a FileDescriptorProto
            {"type": "record"}                      | line 1: expected message, enum, extend, service, option, import or
            ~edition = '2022';                      | line 2: the edition must be "2023" or "2024", but is "2022"
            2023 message A { optional bool a = 1; } | line 1: a field of an edition cannot be optional or required
            syntax = 'proto4';                      | line 1: the syntax must be "proto3" or "proto2", but is "proto4"
            package p;~syntax = 'proto3';           | line 2: the syntax must be the first statement
            package p;~package q;                   | line 2: the file has a package already
            message A {~ int32 a = 1; }             | line 2: a field of proto2 begins with optional, required or repeated
            3 ~message A {~ bool a = 1;             | line 2: the '{' has no '}'
            3 message A {~ bool a = 1 }             | line 2: expected ';', but found '}'
            3 ~/* ~                                 | line 2: the comment has no end
            3 import 'a;~                           | line 1: the string has no end
            3 import 'a\\q';                        | line 1: the string has an unknown escape
            3 import \u201ca\u201d;                 | line 1: the character U+201C is allowed only in strings and comments
            3 message A { bool a = 1x; }            | line 1: '1x' is not a number
            3 message A { bool a = 0; }             | line 1: the number of a field must be an integer from 1 to 536870911
            3 message A { bool a = 536870912; }     | line 1: the number of a field must be an integer from 1 to 536870911
            3 message A {~ B b = 1; }               | line 2: A.b: "B" is not defined
            3 package p; message A {~ bool a = 1;~ bool b = 1; } | line 3: A.b: Field number 1 has already been used
            3 message A {}~message A {}             | line 2: A: "A" is already defined
            3 ~enum E {}                            | line 2: E: Enums must contain at least one value
            3 message A {~ oneof o {} }             | line 2: the oneof o needs a field
            3 message A { oneof o { repeated bool a = 1; } } | line 1: a field of a oneof cannot be optional
            3 message A { map<float, A> m = 1; }    | line 1: the key of a map must be an integer, a bool or a string
            3 message A { repeated map<bool, A> m = 1; } | line 1: a map cannot have a label
            2 message A { optional group g = 1 {} } | line 1: the name of a group must begin with a capital letter
            2 message A { optional uint32 a = 1 [default = -1]; } | line 1: the option default needs a value of the type uint32
            2 message A { optional int32 a = 1 [default = 2147483648]; } | line 1: the option default needs a value
            """)
    void aTextThatCannotBeReadIsAlwaysRefused(String line, String message) {
        assertThatThrownBy(() -> load(textOf(line)))
                .isInstanceOf(InvalidSchemaException.class)
                .hasMessageStartingWith(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            3 ~import '/etc/hosts';                     | line 2: the import "/etc/hosts" has no reference
            3 message A {~ required bool a = 1; }       | line 2: A.a is required, which proto3 does not allow
            3 message A { bool a = 1 [default = true]; } | line 1: A.a has a default
            3 message A { group G = 1 {} }              | line 1: A.g is a group
            3 message A { extensions 5; }               | line 1: A has extensions
            3 message A { bool a = 19000; }             | line 1: A.a has a number from 19000 to 19999
            3 message A { reserved 1 to 3;~ bool a = 3; } | line 2: A.a has the number 3, which is reserved
            3 message A { reserved 'a'; bool a = 3; }   | line 1: A.a has a reserved name
            3 message A { reserved 4 to 6, 1 to 4; }    | line 1: A has ranges that overlap
            3 message A { bool o = 1; oneof o { bool b = 2; } } | line 1: A.o is defined twice
            3 enum E {~ A = 1; }                        | line 2: E.A is the first value, so proto3 requires the number 0
            3 enum E { A = 0;~ B = 0; }                 | line 2: E.B has the number of another value
            3 enum E { A = 0; B = 1; reserved 1; }      | line 1: E.B has a reserved number
            3 enum E { A = 0; }~enum F { A = 0; }       | line 2: F.A has the name of E.A. A value shares the scope of its enum
            3 message A { bool a_b = 1;~ bool aB = 2; } | line 2: A.aB has the name "aB" in JSON, as a_b has
            3 enum E { E_A = 0; A = 1; }                | line 1: E.A has the name of E_A
            3 enum E { A = 0; reserved 'A'; }           | line 1: E.A has a reserved name
            2 message A { option message_set_wire_format = true; } | line 1: A is a MessageSet
            3 ~option java_pakage = 'a';                | line 2: the option java_pakage is unknown here
            3 option java_package = 5;                  | line 1: the option java_package needs a value of the type string
            3 option optimize_for = FAST;               | line 1: the option optimize_for needs a value of the type google.
            3 option deprecated = true;~option deprecated = false; | line 2: the option deprecated is set twice
            3 option (confluent.file_meta) = { x: 1 };  | line 1: the option (confluent.file_meta) names x, which is no field
            3 option (confluent.field_meta) = {};       | line 1: the option (confluent.field_meta) names (confluent.field_meta)
            """)
    void aFaultThatReadersCanIgnoreIsRefusedOnlyInANewSchema(String line, String message) throws Exception {
        assertThatThrownBy(() -> parse(textOf(line)))
                .isInstanceOf(InvalidSchemaException.class)
                .hasMessageStartingWith(message);

        String stored = load(textOf(line)).text();
        assertThat(load(stored).text()).isEqualTo(stored);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            syntax: 'editions' edition: EDITION_LEGACY      | its descriptor must have the syntax
            message_type { name: 'A {} message B' }         | in its descriptor, "A {} message B" is not a name
            package: 'a;b'                                  | in its descriptor, "a;b" is not a name
            message_type { name: 'A' field { name: 'a' number: 1 } } | in its descriptor, A.a has no type
            message_type { name: 'A' reserved_range { start: 5 end: 2 } } | in its descriptor, the end of a range must be
            syntax: 'proto3' enum_type { name: 'E' value { name: 'A' number: 1 } } | in its descriptor, E.A is the first value
            message_type { name: 'A' field { name: 'a' number: 1 type: TYPE_GROUP type_name: '.A' } } \
                | in its descriptor, the group A.a lacks a message of its name beside it
            message_type { name: 'A' oneof_decl { name: 'o' } \
                nested_type { name: 'G' } nested_type { name: 'B' } nested_type { name: 'H' } \
                field { name: 'g' number: 1 type: TYPE_GROUP type_name: 'G' oneof_index: 0 } \
                field { name: 'h' number: 2 type: TYPE_GROUP type_name: 'H' oneof_index: 0 } } \
                | no text can keep A.B at its place among the messages
            """)
    void aDescriptorThatNoTextCanSayIsRefused(String descriptor, String message) throws Exception {
        String base64 = Protos.base64(TextFormat.parse(descriptor, FileDescriptorProto.class));

        assertThatThrownBy(() -> parse(base64))
                .isInstanceOf(InvalidSchemaException.class)
                .hasMessageStartingWith(message);
    }

    @Test
    void aLineOfWindowsCountsOnce() {
        assertThatThrownBy(() -> parse(PROTO3 + "\r\n/*\r\n*/\r\n?")).hasMessageStartingWith("line 4: ");
    }

    private static String textOf(String line) {
        return Protos.withSyntax(line).replace('~', '\n');
    }
}
