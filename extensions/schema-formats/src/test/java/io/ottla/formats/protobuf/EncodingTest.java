package io.ottla.formats.protobuf;

import static io.ottla.formats.protobuf.DecodingTest.schemaWith;
import static io.ottla.formats.protobuf.Protos.hex;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.UnencodableException;
import io.ottla.registry.payload.Encoder;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** JSON as payloads. A table has the fields of the first message, as in {@link DecodingTest}. */
class EncodingTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        3 int32 a_b = 1; sint32 c_d = 2;                  | {"c_d":"-1","aB":-1}           | 08ffffffffffffffffff01 1001
        3 uint64 a = 1;                                   | {"a":18446744073709551615}     | 08ffffffffffffffffff01
        3 int32 a = 1; optional int32 b = 2;              | {"a":0,"b":0}                  | 1000
        3 float a = 1; A b = 2; string c = 3;             | {"a":-0.0,"b":null,"c":""}     | 0d00000080
        3 repeated E a = 1; enum E { Z = 0; }             | {"a":["Z",7]}                  | 0a020007
        2 repeated int32 a = 1;                           | {"a":[0,1]}                    | 0800 0801
        3 map<bool, bytes> a = 1;                         | {"a":{"false":"_w"}}           | 0a05 0800 1201ff
        2 optional group G = 1 { required bool b = 2; }   | {"g":{"b":true}}               | 0b 1001 0c
        2 extensions 5; extend A { optional bool e = 5; } | {"[A.e]":true}                 | 2801
        3 .Timestamp a = 1;                               | {"a":"1970-01-01T01:00:01.001+01:00"} | 0a06 0801 10c0843d
        3 .Timestamp a = 1;                               | {"a":{"nanos":2000000000}}     | 0a06 1080a8d6b907
        3 .Duration a = 1;                                | {"a":"-0.000001s"}             | 0a0b 1098f8ffffffffffffff01
        3 .Int64Value a = 1; .BoolValue b = 2;            | {"a":"5","b":false}            | 0a020805 1200
        3 .FieldMask a = 1;                               | {"a":"aB,c"}                   | 0a08 0a03615f62 0a0163
        3 .Struct a = 1; .Value b = 2;                    | {"a":{"k":[null]},"b":null}    | 0a0d 0a0b 0a016b 1206 3204 0a020800 12020800
        3 .Any a = 1; bool b = 2;                         | {"a":{"b":true,"@type":"/A"}}  | 0a08 0a022f41 12021001
        3 .Any a = 1;                                     | {"a":{"@type":"/B","value":"EAE="}} | 0a08 0a022f42 12021001
        """)
    void aValueIsEncoded(String fields, String json, String bytes) throws Exception {
        assertThat(schemaWith(fields).fromJson(json))
                .isEqualTo(hex("00" + bytes).array());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        3 repeated A a = 1; uint32 b = 2;        | {"a":[{},{"b":-1}]}        | 'a[1].b' must be from 0 to 4294967295, but is -1
        3 int32 a = 1;                           | {"2":[5]}                  | '2' is no field of A, which has a
        3 int32 a_b = 1;                         | {"aB":1,"a_b":1}           | 'a_b' is given twice
        3 oneof o { bool a = 1; bool b = 2; }    | {"a":true,"b":true}        | 'b' does not go with 'a'
        2 required bool a = 1; optional A b = 2; | {"a":true,"b":{}}          | 'b.a' is missing, but is required
        3 E a = 1; enum E { Z = 0; }             | {"a":"Y"}                  | 'a' must be one of Z
        3 repeated bool a = 1;                   | {"a":[null]}               | 'a[0]' must be true or false, but is null
        3 map<int32, bool> a = 1;                | {"a":{"x":true}}           | 'a.x' must be a whole number, but is "x"
        3 .Timestamp a = 1;                      | {"a":5}                    | 'a' must be a time such as
        3 .Any a = 1;                            | {"a":{"b":1}}              | 'a.@type' must be a string, but is missing
        3 .Any a = 1;                            | {"a":{"@type":"/B","b":1}} | 'a' has the type '/B', which the schema lacks
        3 ;                                      | []                         | it must be an object, but is a list
        """)
    void aRefusalNamesTheField(String fields, String json, String message) {
        assertThatThrownBy(() -> schemaWith(fields).fromJson(json))
                .isInstanceOf(UnencodableException.class)
                .hasMessageStartingWith(message);
    }

    @Test
    void aNamedMessageGetsItsIndexes() throws Exception {
        ParsedSchema schema =
                Protos.parse(Protos.PROTO3 + "package p; message A {} message B { message C {} map<bool, A> m = 1; }");

        assertThat(schema.messages()).containsExactly("p.A", "p.B", "p.B.C");
        assertThat(new Encoder(7, schema, Optional.of("B.C")).encode("{}"))
                .isEqualTo(hex("00 00000007 040200").array());
        assertThat(schema.messageOf(hex("040200"))).contains("p.B.C");
        assertThat(schema.messageOf(hex("00"))).isEmpty();
        assertThatThrownBy(() -> new Encoder(7, schema, Optional.of("D")).encode("{}"))
                .hasMessage("the schema has no message 'D'; it has p.A, p.B, p.B.C");
    }
}
