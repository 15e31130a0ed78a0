package io.ottla.formats.protobuf;

import static io.ottla.formats.protobuf.Protos.PROTO3;
import static io.ottla.formats.protobuf.Protos.hex;
import static io.ottla.formats.protobuf.Protos.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.ParsedSchema;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Payloads as JSON, and the verdicts on them. A table has the fields of the first message, and its bytes. */
class DecodingTest {
    private static final String IMPORTS = Stream.of("any", "duration", "field_mask", "struct", "timestamp", "wrappers")
            .map(name -> "import 'google/protobuf/" + name + ".proto';")
            .collect(Collectors.joining());

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            3 int32 a_b = 1;                    | 08ffffffffffffffffff01    | {"aB":-1}
            3 uint32 a = 1 [json_name = 'x"'];  | 08ffffffff0f              | {"x\\"":4294967295}
            3 uint64 a = 1;                     | 08ffffffffffffffffff01    | {"a":"18446744073709551615"}
            3 sint32 a = 1; sint64 b = 2;       | 08ffffffff0f 1003         | {"a":-2147483648,"b":"-2"}
            3 sfixed32 a = 1; fixed64 b = 2;    | 0dfeffffff 110100000000000000 | {"a":-2,"b":"1"}
            3 float a = 1; double b = 2;        | 0dcdcccc3d 11000000000000f0ff | {"a":0.1,"b":"-Infinity"}
            3 string a = 1; bytes b = 2;        | 0a04c3a90a22 1201ff       | {"a":"é\\n\\"","b":"/w=="}
            2 optional string a = 1;            | 0a01ff                    | {"a":"\ufffd"}
            3 repeated E a = 1; enum E { Z = 0; } | 0800 0807               | {"a":["Z",7]}
            3 repeated int32 a = 1;             | 0a020102 0803 0a00        | {"a":[1,2,3]}
            3 int32 a = 1; optional int32 b = 2; | 0805 0800 1000           | {"b":0}
            3 oneof o { bool a = 1; bool b = 2; } | 1001 0800               | {"a":false}
            3 A a = 1; bool b = 2; bool c = 3;  | 0a021001 0a021801         | {"a":{"b":true,"c":true}}
            3 map<int32, A> a = 1;              | 0a020801 0a00 0a06 0801 12020a00 | {"a":{"1":{"a":{"0":{}}},"0":{}}}
            2 optional group G = 1 { required bool b = 2; } | 0b 1001 0c    | {"g":{"b":true}}
            2 extensions 5; extend A { optional bool e = 5; } | 2801        | {"[A.e]":true}
            3 bool a = 500000000;               | 80d0acf30e01              | {"a":true}
            3 ;                                 | 0805 1201ff 0806          | {"1":[5,6],"2":["/w=="]}
            3 .Timestamp a = 1;                 | 0a06 0801 10c0843d        | {"a":"1970-01-01T00:00:01.001Z"}
            3 .Timestamp a = 1;                 | 0a06 1080a8d6b907         | {"a":{"nanos":2000000000}}
            3 .Duration a = 1;                  | 0a0b 1098f8ffffffffffffff01 | {"a":"-0.000001s"}
            3 .Int64Value a = 1; .BoolValue b = 2; | 0a020805 1200          | {"a":"5","b":false}
            3 .FieldMask a = 1;                 | 0a08 0a03615f62 0a0163    | {"a":"aB,c"}
            3 .Struct a = 1;                    | 0a0d 0a0b 0a016b 1206 3204 0a020800 | {"a":{"k":[null]}}
            3 .Any a = 1; bool b = 2;           | 0a08 0a022f41 12021001    | {"a":{"@type":"/A","b":true}}
            3 .Any a = 1;                       | 0a07 0a022f41 1201ff      | {"a":{"@type":"/A","value":"/w=="}}
            3 .Any a = 1;                       | 0a08 0a022f42 12021001    | {"a":{"@type":"/B","value":"EAE="}}
            """)
    void aValidPayloadIsDecoded(String fields, String bytes, String json) throws Exception {
        ParsedSchema schema = schemaWith(fields);

        schema.check(hex("00" + bytes));
        assertThat(schema.toJson(hex("00" + bytes))).isEqualTo(json);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 bool a = 1;               | 08                        | it ends within a field
            3 bytes a = 1;              | 0a0261                    | it ends within a field
            3 bytes a = 1;              | 0affffffffffffffffff01    | it ends within a field
            3 A a = 1; bool b = 2;      | 0a0110 01                 | it ends within a field
            3 repeated float a = 1;     | 0a03000000 00             | it ends within a field
            3 bool a = 1;               | 08ffffffffffffffffffff01  | it has a varint of more than 10 bytes
            3 bool a = 1;               | 0801 00                   | it has a field with the number 0
            3 bool a = 1;               | 0a00                      | its field A.a has the wire type 2, but bool needs 0
            3 ;                         | 0f                        | its field 1 has the unknown wire type 7
            3 ;                         | 0b 14                     | it ends the group 2, which is not open
            2 optional group G = 1 {}   | 0b                        | it ends within a field
            2 required bool a = 1; optional A b = 2; | 0801 1200    | it lacks the required field A.a
            3 string a = 1;             | 0a09 6161616161616180 61  | its string A.a is not UTF-8
            2 map<string, A> a = 1;     | 0a03 0a01ff               | its string A.AEntry.key is not UTF-8
            3 string a = 1;             | 0a02 c080                 | its string A.a is not UTF-8
            3 string a = 1;             | 0a03 e08080               | its string A.a is not UTF-8
            3 string a = 1;             | 0a03 eda080               | its string A.a is not UTF-8
            3 string a = 1;             | 0a04 f4908080             | its string A.a is not UTF-8
            3 string a = 1;             | 0a01 c3 a90100            | its string A.a is not UTF-8
            """)
    void anInvalidPayloadIsRefusedWithTheCause(String fields, String bytes, String cause) throws Exception {
        ParsedSchema schema = schemaWith(fields);

        assertThatThrownBy(() -> schema.check(hex("00" + bytes))).hasMessage(cause);
        assertThatThrownBy(() -> schema.toJson(hex("00" + bytes))).hasMessage(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            00 0801     | {"a":true}
            0200 0801   | {"a":true}
            0202 0801   | {"b":true}
            040202 0801 | {"c":true}
            040200 0801 | {"c":true}
            ''          | it ends within its message indexes
            0402        | it ends within its message indexes
            0100        | its message indexes are missing, or are not zigzag varints
            0204        | it has the message index 2, but the schema has 2 messages
            040000      | it has the message index 0, but A has 0 messages
            fe01        | it has 127 message indexes
            """)
    void theIndexesLeadToTheMessage(String bytes, String outcome) throws Exception {
        ParsedSchema schema = parse(PROTO3 + "message A { bool a = 1; }"
                + "message B { bool b = 1; map<bool, A> m = 2; message C { bool c = 1; } }");

        if (outcome.startsWith("{")) {
            assertThat(schema.toJson(hex(bytes))).isEqualTo(outcome);
        } else {
            assertThatThrownBy(() -> schema.check(hex(bytes))).hasMessage(outcome);
        }
    }

    @Test
    void aPayloadIsReadWhereItLiesAndKeepsItsPosition() throws Exception {
        ByteBuffer payload = ByteBuffer.allocateDirect(10).order(ByteOrder.LITTLE_ENDIAN);
        payload.put(hex("ffff 00 0d01000000 ffff")).position(2).limit(8);
        ParsedSchema schema = schemaWith("3 fixed32 a = 1;");

        schema.check(payload);
        assertThat(schema.toJson(payload)).isEqualTo("{\"a\":1}");
        assertThat(payload.position()).isEqualTo(2);
    }

    /** A type that begins with a dot is a well-known one. */
    static ParsedSchema schemaWith(String fields) throws InvalidSchemaException {
        String body = fields.substring(1).replace(" .", " google.protobuf.");
        return parse(Protos.withSyntax(fields.charAt(0) + " " + IMPORTS + "message A {" + body + "}"));
    }
}
