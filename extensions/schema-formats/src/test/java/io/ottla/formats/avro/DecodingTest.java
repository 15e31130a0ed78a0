package io.ottla.formats.avro;

import static io.ottla.formats.avro.Avros.array;
import static io.ottla.formats.avro.Avros.bytes;
import static io.ottla.formats.avro.Avros.field;
import static io.ottla.formats.avro.Avros.json;
import static io.ottla.formats.avro.Avros.parse;
import static io.ottla.formats.avro.Avros.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.UndecodableException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DecodingTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ['null','string']                                          | 02 06 c3a9 0a        | 'é\\n'
            'long'                                                     | ffffffffffffffffff01 | -9223372036854775808
            'int'                                                      | feffffff0f           | 2147483647
            'float'                                                    | 0000c07f             | 'NaN'
            'double'                                                   | 000000000000f83f     | 1.5
            'bytes'                                                    | 010203               | 'AQID'
            ['bytes']                                                  | 00 06 010203         | 'AQID'
            {'type':'enum','name':'E','symbols':['A','B']}             | 02                   | 'B'
            {'type':'array','items':'int'}                             | 02 02 03 04 0406 00  | [1,2,3]
            {'type':'array','items':'null'}                            | 04 00                | [null,null]
            {'type':'map','values':'boolean'}                          | 02 0261 01 00        | {'a':true}
            {'type':'string','java-class':'java.io.File'}              | 02 61                | 'a'
            {'type':'int','logicalType':'date'}                        | 02                   | '1970-01-02'
            {'type':'int','logicalType':'time-millis'}                 | 02                   | '00:00:00.001'
            {'type':'int','logicalType':'time-millis'}                 | 01                   | -1
            {'type':'long','logicalType':'timestamp-micros'}           | 01                   | '1969-12-31T23:59:59.999999Z'
            {'type':'long','logicalType':'local-timestamp-millis'}     | 00                   | '1970-01-01T00:00:00'
            {'type':'bytes','logicalType':'decimal','scale':2}         | ff38                 | -2.00
            {'type':'bytes','logicalType':'decimal','scale':999999999} | 01                   | 'AQ=='
            {'type':'fixed','name':'D','size':12,'logicalType':'duration'} | 01000000 02000000 dc050000 | 'P1M2DT1.500S'
            {'type':'fixed','name':'U','size':16,'logicalType':'uuid'} \
              | 000102030405060708090a0b0c0d0e0f | '00010203-0405-0607-0809-0a0b0c0d0e0f'
            """)
    void aValueIsPlainJson(String schema, String hex, String expected) throws Exception {
        ByteBuffer payload = bytes("ff" + hex).position(1).asReadOnlyBuffer();
        assertThat(parse(schema).toJson(payload)).isEqualTo(json(expected));
        assertThat(payload.position()).isOne();
        assertThat(parse(schema).toJson(ByteBuffer.wrap(parse(schema).fromJson(json(expected)))))
                .isEqualTo(json(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'int'                                          | 02 00                   | the value ends after 1 of 2 bytes
            'int'                                          | 80                      | the bytes end too early
            'int'                                          | ffffffff1f              | more than 32 bits
            'long'                                         | ffffffffffffffffff02    | more than 64 bits
            'boolean'                                      | 02                      | a boolean has the value 2
            'string'                                       | feffffff0f 61           | a length is 2147483647, with 1 bytes left
            'string'                                       | 01                      | a length is -1
            'string'                                       | 14 616161616161616161c3 | a string is not UTF-8
            ['null']                                       | 02                      | the index 1 is outside the 1 types
            {'type':'enum','name':'E','symbols':['A']}     | 01                      | the index -1 is outside
            {'type':'fixed','name':'F','size':2000000000}  | 00                      | the bytes end too early
            {'type':'array','items':'int'}                 | feffffff0f 00           | a count is 2147483647
            {'type':'array','items':'int'}                 | 01 04 02 00             | a block of 1 bytes states the size 2
            {'type':'array','items':'null'}                | feffffff0f 00           | more than 1000000 empty items
            {'type':'array','items':'null'}                | ffffffffffffffffff01 00 00 | more than 1000000 empty items
            {'type':'record','name':'A','fields':[{'name':'a','type':'A'}]} | 00     | 100 levels of nesting, in the field A.a
            """)
    void aWrongValueIsRefusedWithItsCause(String schema, String hex, String cause) throws Exception {
        ParsedSchema parsed = parse(schema);
        assertThatThrownBy(() -> parsed.check(bytes(hex)))
                .isInstanceOf(UndecodableException.class)
                .hasMessageContaining(cause);
        assertThatThrownBy(() -> parsed.toJson(bytes(hex))).hasMessageContaining(cause);
    }

    @Test
    void aRecursiveValueMayNestToTheLimit() throws Exception {
        ParsedSchema list = parse(record("Node", field("next", "['null','Node']")));
        list.check(bytes("02".repeat(99) + "00"));
        assertThatThrownBy(() -> list.check(bytes("02".repeat(100) + "00"))).hasMessageContaining("100 levels");
    }

    @Test
    void countlessEmptyFieldsCostACheckNothingAndEndTheJsonAtItsLimit() throws Exception {
        ParsedSchema schema = parse(array(Avros.doubling(90, "'null'")));
        schema.check(bytes("02 00"));
        parse(Avros.doubling(90, "'null'")).check(bytes(""));
        assertThatThrownBy(() -> schema.toJson(bytes("02 00"))).hasMessageContaining("its JSON has more than");
    }
}
