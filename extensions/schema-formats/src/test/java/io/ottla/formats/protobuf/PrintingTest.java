package io.ottla.formats.protobuf;

import static io.ottla.formats.protobuf.Protos.PROTO3;
import static io.ottla.formats.protobuf.Protos.parse;
import static io.ottla.formats.protobuf.Protos.resource;
import static io.ottla.formats.protobuf.Protos.withSyntax;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.Source;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The text to store, which decides if two schemas get one id. */
class PrintingTest {

    @ParameterizedTest
    @ValueSource(strings = {"proto2", "proto3"})
    void aFileAndProtocsDescriptorOfItHaveOneText(String name) throws Exception {
        String printed = resource(name + ".printed");
        ParsedSchema schema = parse(resource(name + ".proto"));

        assertThat(schema.text()).isEqualTo(printed);
        assertThat(parse(resource(name + ".base64")).text()).isEqualTo(printed);
        assertThat(parse(resource(name + ".base64").replace("\n", " \r\n")).text())
                .isEqualTo(printed);
        assertThat(parse(printed).text()).isEqualTo(printed);
        assertThat(parse(Protos.serialized(schema)).text()).isEqualTo(printed);
    }

    @Test
    void theLayoutIsConfluents() throws Exception {
        Source.Import price = new Source.Import("price.proto", PROTO3 + "package shop; message Price{int64 cents=1;}");

        assertThat(parse(price.text()).text())
                .isEqualTo("syntax = \"proto3\";\npackage shop;\n\nmessage Price {\n  int64 cents = 1;\n}\n");
        assertThat(parse(PROTO3 + "import 'price.proto'; message Item{shop.Price price=1;}", price)
                        .text())
                .isEqualTo("""
                        syntax = "proto3";

                        import "price.proto";

                        message Item {
                          shop.Price price = 1;
                        }
                        """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void aByteOrderMarkCommentsAndLineEndsChangeNothing(String end) throws Exception {
        String text =
                "\ufeff// one" + end + PROTO3 + "/* two" + end + "*/ message A { // three" + end + "\tbool b=1; }";

        assertThat(parse(text).text())
                .isEqualTo(parse(PROTO3 + "message A { bool b = 1; }").text());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            message A {}                                        | 2 message A {};;
            3 package p; message A { A a = 1; }                 | 3 message A { .p.A a = 0x1; } package p;
            3 enum E { Z = 0; } message A {}                    | 3 message A {} enum E { Z = 0; }
            3 message A { oneof o { bool a = 1; } bool b = 2; } | 3 message A { bool b = 2; oneof o { bool a = 1; } }
            3 message A { bool a_b = 1 [json_name = 'aB']; }    | 3 message A { bool a_b = 1; }
            3 message A { reserved 1, 'a'; }                    | 3 message A { reserved 'a'; reserved 1; }
            3 option go_package = 'g'; option java_package = 'j'; | 3 option java_package = 'j'; option go_package = 'g';
            3 message A { map<bool, A> m = 1; }                 | 3 message A { repeated .A.MEntry m = 1; \
                message MEntry { option map_entry = true; bool key = 1; .A value = 2; } }
            """)
    void spellingsOfOneSchemaHaveOneText(String one, String other) throws Exception {
        assertThat(parse(withSyntax(one)).text())
                .isEqualTo(parse(withSyntax(other)).text());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            true  | 3 message A { bool a = 1; bool b = 2; }         | 3 message A { bool b = 2; bool a = 1; }
            true  | 3 message A { reserved 1 to 3, 'a', 'b'; }      | 3 message A { reserved 3, 'b', 1 to 2, 'a'; }
            true  | 3 enum E { Z = 0; A = 1; B = -1; }              | 3 enum E { Z = 0; B = -1; A = 1; }
            true  | 3 enum E { Y = 0; } enum F { Z = 0; }           | 3 enum F { Z = 0; } enum E { Y = 0; }
            true  | 3 option (a) = 1; option (b) = 2;               | 3 option (b) = 2; option (a) = 1;
            true  | 3 message A { map<bool, A> a = 1; map<bool, A> b = 2; } \
                  | 3 message A { map<bool, A> b = 2; map<bool, A> a = 1; }
            true  | 3 import 'google/type/date.proto'; import 'confluent/meta.proto'; \
                  | 3 import 'confluent/meta.proto'; import 'google/type/date.proto';
            false | 2 enum E { A = 1; B = 2; }                      | 2 enum E { B = 2; A = 1; }
            false | 3 message A {} message B {}                     | 3 message B {} message A {}
            false | 3 message A { map<bool, A> m = 1; message B {} } | 3 message A { message B {} map<bool, A> m = 1; }
            """)
    void normalizingRemovesOnlyTheOrderThatMeansNothing(boolean isSame, String one, String other) throws Exception {
        ParsedSchema first = parse(withSyntax(one));
        ParsedSchema second = parse(withSyntax(other));

        assertThat(first.text()).isNotEqualTo(second.text());
        assertThat(first.normalizedText().equals(second.normalizedText())).isEqualTo(isSame);
    }

    @Test
    void anOptionWithoutADefinitionStaysInTheTextOnly() throws Exception {
        ParsedSchema schema =
                parse(PROTO3 + "message A { bool b = 1 [(my.rule).x = {a:1 b<c:'d'>}, deprecated=true]; }");

        assertThat(schema.text()).contains("(my.rule).x = { a: 1, b: { c: \"d\" } }");
        assertThat(Protos.descriptor(schema).getMessageType(0).getField(0).getOptions())
                .isEqualTo(FieldOptions.newBuilder().setDeprecated(true).build());
    }

    @Test
    void confluentsOptionsReachTheDescriptorWithoutAnImportAndFromAPackageThatHidesThem() throws Exception {
        ParsedSchema schema =
                parse(PROTO3 + "package io.confluent; message A { bool b = 1 [(confluent.field_meta).tags = 'PII']; }");

        assertThat(parse(Protos.serialized(schema)).text()).contains("[(confluent.field_meta) = { tags: [\"PII\"] }]");
    }

    @Test
    void theDescriptorHasTheOneofsOfOptionalFieldsAsProtocNamesThem() throws Exception {
        FileDescriptorProto protoc =
                FileDescriptorProto.parseFrom(Base64.getMimeDecoder().decode(resource("proto3.base64")));
        ParsedSchema schema = parse(resource("proto3.proto"));

        assertThat(Protos.descriptor(schema).getMessageType(1).getOneofDeclList())
                .isEqualTo(protoc.getMessageType(1).getOneofDeclList());
        assertThat(schema.textIn("resolved")).isEmpty();
    }
}
