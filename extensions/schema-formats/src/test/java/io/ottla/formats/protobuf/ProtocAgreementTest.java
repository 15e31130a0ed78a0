package io.ottla.formats.protobuf;

import static io.ottla.formats.protobuf.Protos.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.ParsedSchema;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

/** Names and editions have the verdicts of protoc. */
class ProtocAgreementTest {
    @ParameterizedTest
    @CsvFileSource(resources = "protoc-verdicts.csv", delimiter = '|', quoteCharacter = '`')
    void aNewFileHasTheVerdictOfProtoc(boolean isValid, String line) throws Exception {
        String text = Protos.withSyntax(line);
        if (isValid) {
            ParsedSchema schema = parse(text);

            assertThat(parse(schema.text()).text()).isEqualTo(schema.text());
            assertThat(parse(schema.normalizedText()).normalizedText()).isEqualTo(schema.normalizedText());
            assertThat(parse(Protos.serialized(schema)).text()).isEqualTo(schema.text());
        } else {
            assertThatThrownBy(() -> parse(text)).isInstanceOf(InvalidSchemaException.class);
        }
    }

    @Test
    void aFileOfAnEditionAndItsDescriptorFromProtocAreOneSchema() throws Exception {
        assertThat(parse(Protos.resource("editions.base64")).text())
                .isEqualTo(parse(Protos.resource("editions.proto")).text());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            00 0800 1000 1800     | {"id":0,"discount":0}
            00 0801 23 0801 24    | {"id":1,"item":{"size":"SIZE_SMALL"}}
            00 0801 3801 3a020203 | {"id":1,"sizes":[1,2,3]}
            """)
    void featuresDecideHowARecordIsRead(String bytes, String json) throws Exception {
        assertThat(parse(Protos.resource("editions.proto")).toJson(Protos.hex(bytes)))
                .isEqualTo(json);
    }

    @Test
    void featuresDecideWhichRecordsAreValid() throws Exception {
        ParsedSchema schema = parse(Protos.resource("editions.proto"));

        schema.check(Protos.hex("00 0801 4201ff"));
        assertThatThrownBy(() -> schema.check(Protos.hex("00 0801 2a01ff"))).hasMessageContaining("not UTF-8");
        assertThatThrownBy(() -> schema.check(Protos.hex("00 1001"))).hasMessageContaining("required field");
        assertThatThrownBy(() -> schema.check(Protos.hex("00 0801 2200"))).hasMessageContaining("wire type");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 message A { int32 a = 1; }            | int32 a = 1;                                             | true
            2 message A { required int32 a = 1; }   | int32 a = 1 [features.field_presence = LEGACY_REQUIRED]; | true
            2 message A { optional group G = 1 {} } | message G {} G g = 1 [features.message_encoding = DELIMITED]; | true
            3 message A { A a = 1; }                | A a = 1 [features.message_encoding = DELIMITED];         | false
            3 message A { int32 a = 1; }            | int32 a = 1 [default = 5];                               | false
            3 message A { repeated int32 a = 1; }   | int32 a = 1;                                             | false
            """)
    void aMoveToAnEditionPassesIfItKeepsTheEncoding(String earlier, String fields, boolean isCompatible)
            throws Exception {
        ParsedSchema newer = parse("edition = '2023'; message A { " + fields + " }");

        assertThat(newer.compareWith(parse(Protos.withSyntax(earlier)), Direction.BACKWARD, Effort.ofRequest())
                        .isEmpty())
                .isEqualTo(isCompatible);
    }
}
