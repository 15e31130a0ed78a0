package io.ottla.formats.protobuf;

import static io.ottla.formats.protobuf.Protos.PROTO3;
import static io.ottla.formats.protobuf.Protos.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.Source;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An import is a reference or a built-in file. */
class ImportsTest {
    private static final Source.Import BASE = new Source.Import("base.proto", PROTO3 + "message Base { bool b = 1; }");

    @ParameterizedTest
    @CsvSource({
        "google/protobuf/struct.proto, google.protobuf.Value",
        "google/protobuf/api.proto, google.protobuf.Api",
        "google/type/datetime.proto, google.type.DateTime",
        "google/type/dayofweek.proto, google.type.DayOfWeek",
        "confluent/meta.proto, confluent.Meta",
        "confluent/type/decimal.proto, confluent.type.Decimal",
        "confluent/types/decimal.proto, confluent.type.Decimal"
    })
    void aBuiltInFileNeedsNoReference(String path, String type) throws Exception {
        assertThat(parse(PROTO3 + "import '" + path + "'; message A { " + type + " a = 1; }")
                        .text())
                .contains(type + " a = 1;");
    }

    @Test
    void aReferenceReplacesTheBuiltInFileOfItsName() throws Exception {
        Source.Import own = new Source.Import(
                "google/type/money.proto", PROTO3 + "package google.type; message Coin { bool b=1; }");

        ParsedSchema schema =
                parse(PROTO3 + "import 'google/type/money.proto'; message A { google.type.Coin c = 1; }", own);

        assertThat(schema.toJson(Protos.hex("00 0a02 0801"))).isEqualTo("{\"c\":{\"b\":true}}");
    }

    @Test
    void customOptionsWorkWithARegisteredDescriptorProto() throws Exception {
        Source.Import own = new Source.Import(
                "google/protobuf/descriptor.proto",
                "package google.protobuf; message FileOptions { extensions 1000 to max; }");
        String text = PROTO3 + "import 'google/protobuf/descriptor.proto'; option (size) = 0x10;"
                + "extend google.protobuf.FileOptions { int32 size = 1000; }";

        assertThat(parse(text, own).text()).contains("option (size) = 16;");
    }

    @Test
    void aReferenceMayBeStoredInBase64() throws Exception {
        Source.Import stored = new Source.Import(BASE.name(), Protos.serialized(parse(BASE.text())));

        ParsedSchema schema = parse(PROTO3 + "import 'base.proto'; message A { Base base = 1; }", stored);

        assertThat(schema.toJson(Protos.hex("00 0a02 0801"))).isEqualTo("{\"base\":{\"b\":true}}");
    }

    @Test
    void aLenientParseNamesAMissingImportWhoseTypeIsUsed() throws Exception {
        Protos.load(PROTO3 + "import 'base.proto'; message A {}");

        assertThatThrownBy(() -> Protos.load(PROTO3 + "import 'base.proto';\nmessage A { Base base = 1; }"))
                .hasMessage("line 2: A.base: \"Base\" is not defined, and the import \"base.proto\" has no reference."
                        + " Register that file, and add a reference of that name");
    }

    @Test
    void onlyAPublicImportPassesItsTypesOn() throws Exception {
        String text = PROTO3 + "import 'middle.proto'; message A { Base base = 1; }";

        parse(text, BASE, new Source.Import("middle.proto", "import public 'base.proto';"));
        assertThatThrownBy(() -> parse(text, BASE, new Source.Import("middle.proto", "import 'base.proto';")))
                .hasMessage("line 1: A.base: \"Base\" is not defined");
    }

    @ParameterizedTest
    @CsvSource({"public, 16", "'', 0x10"})
    void onlyAPublicImportPassesTheDefinitionOfAnOptionOn(String modifier, String printed) throws Exception {
        Source.Import size = new Source.Import(
                "size.proto",
                PROTO3 + "import 'google/protobuf/descriptor.proto';"
                        + "extend google.protobuf.FileOptions { int32 size = 1000; }");
        Source.Import middle = new Source.Import("middle.proto", "import " + modifier + " 'size.proto';");

        assertThat(parse("import 'middle.proto'; option (size) = 0x10;", size, middle)
                        .text())
                .contains("option (size) = " + printed + ";");
    }

    @Test
    void aFaultInAReferenceNamesTheWayToIt() {
        Source.Import loop = new Source.Import("loop.proto", "\n\nimport 'loop.proto';");

        assertThatThrownBy(() -> parse("\nimport 'loop.proto';", loop))
                .hasMessage("line 2: the import \"loop.proto\" is invalid:"
                        + " line 3: the import \"loop.proto\" closes a circle");
    }
}
