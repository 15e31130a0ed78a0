package io.ottla.formats.json;

import static io.ottla.formats.json.Schemas.fault;
import static io.ottla.formats.json.Schemas.list;
import static io.ottla.formats.json.Schemas.parse;
import static io.ottla.formats.json.Schemas.parseStored;
import static io.ottla.formats.json.Schemas.problems;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.TooLargeException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** References lead into the given texts, and nowhere else. */
class ReferencesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'$ref':'#/definitions/a','definitions':{'a':INT}}",
                "{'$ref':'#/$defs/a~1b~0%20c+(d)','$defs':{'a/b~ c+(d)':INT}}",
                "{'$ref':'#/$defs/100%','$defs':{'100%':INT}}",
                "{'$ref':'#/components/schemas/0','components':{'schemas':[INT]}}",
                "{'$ref':'#a','definitions':{'x':{'$id':'#a','type':'integer'}}}",
                "{V4,'$ref':'#a','definitions':{'x':{'id':'#a','type':'integer'}}}",
                "{V2019,'$ref':'#a','$defs':{'x':{'$anchor':'a','type':'integer'}}}",
                "{'$ref':'urn:jsonschema:A','properties':{'x':{'id':'urn:jsonschema:A','type':'integer'}}}",
                "{'$id':'urn:a/b/c','$ref':'../d','$defs':{'x':{'$id':'urn:a/d','type':'integer'}}}",
                "{'allOf':[{'$id':'a','allOf':[{'$ref':'#/$defs/x'}],'$defs':{'x':INT}}],'$defs':{'x':STR}}",
                "{'allOf':[{'$id':'/a','allOf':[{'$ref':'#/$defs/x'}]}],'$defs':{'x':INT}}",
                "{V7,'$ref':'#/$defs/x','type':'string','$defs':{'x':INT}}",
                "{V2019,'$ref':'#/$defs/x','type':'integer','$defs':{'x':{}}}",
            })
    void referenceInsideTheTextIsFollowed(String schema) throws Exception {
        assertMeansInteger(parse(schema));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'$ref':'my subject'}                     | my subject  | INT
            {'$ref':'./a.json#/$defs/x'}              | a.json      | {'$defs':{'x':{'$ref':'#/$defs/y'},'y':INT}}
            {'$id':'urn:s/b.json','$ref':'a.json'}    | a.json      | {'$id':'urn:other','type':'integer'}
            {'$id':'urn:s/t/b','$ref':'../a#x'}       | urn:s/a     | {'$defs':{'y':{'$anchor':'x','type':'integer'}}}
            {'$ref':'urn:own'}                        | a.json      | {'$id':'urn:own','type':'integer'}
            {V2020,'$ref':'a'}                        | a           | {V4,'type':'integer','const':5}
            """)
    void referenceToAnImportIsFollowed(String schema, String name, String imported) throws Exception {
        assertMeansInteger(parse(schema, name, imported));
    }

    @Test
    void importFindsItsOwnImportsByRelativeAddressOrElseByName() throws Exception {
        assertMeansInteger(parse("{'$ref':'in/a'}", "b", "STR", "in/b", "INT", "in/a", "{'$ref':'b'}"));
        assertMeansInteger(parse("{'$ref':'in/a'}", "b", "INT", "in/a", "{'$ref':'b'}"));
    }

    @Test
    void changeInAnImportCounts() throws Exception {
        String schema = "{'properties':{'a':{'$ref':'a'}}}";

        assertThat(problems(parse(schema, "a", "INT"), parse(schema, "a", "NUM")))
                .isEmpty();
        assertThat(problems(parse(schema, "a", "NUM"), parse(schema, "a", "INT")))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            V2019,'$recursiveAnchor':true | '$recursiveRef':'#'
            V2020,'$dynamicAnchor':'node' | '$dynamicRef':'#node'
            """)
    void dynamicReferenceLeadsToTheOutermostAnchor(String anchor, String reference) throws Exception {
        String tree = "{" + anchor + ",'properties':{'next':{" + reference + "}}}";
        ParsedSchema named = parse("{" + anchor + ",'$ref':'tree','required':['name']}", "tree", tree);

        assertThat(fault(parse(tree), "{'name':1,'next':{}}")).isEmpty();
        assertThat(fault(named, "{'name':1,'next':{}}")).contains("'next' lacks the required property 'name'");
    }

    @Test
    void dynamicAnchorsInTooManyCombinationsAreRefused() {
        String all = "'properties':{" + list(30, i -> "'p" + i + "':{'$ref':'urn:" + i + "'}") + "}";
        String each = list(30, i -> "'d" + i + "':{'$id':'urn:" + i + "','$dynamicAnchor':'a" + i + "'," + all + "}");

        assertThatThrownBy(() -> parse("{V2020,'$defs':{" + each + "}}"))
                .isInstanceOf(TooLargeException.class)
                .hasMessageContaining("dynamic anchors");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'$ref':'#'}",
                "{'anyOf':[STR,{'not':{'$ref':'#'}}]}",
                "{'dependencies':{'a':{'$ref':'#'}}}",
                "{'items':{'$ref':'#/$defs/a'},'$defs':{'a':{'$ref':'#/$defs/b'},'b':{'if':{'$ref':'#/$defs/a'}}}}"
            })
    void circleWithoutProgressIsRefused(String schema) {
        assertThatThrownBy(() -> parseStored(schema))
                .isInstanceOf(InvalidSchemaException.class)
                .hasMessageContaining("references form a circle");
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void nothingIsLoadedFromAServerAFileOrTheClassPath(@TempDir Path folder) throws Exception {
        InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        Path file = Files.writeString(folder.resolve("a.json"), "false");
        try (ServerSocketChannel server = ServerSocketChannel.open().bind(new InetSocketAddress(loopback, 0))) {
            server.configureBlocking(false);
            String served = "http://127.0.0.1:" + server.socket().getLocalPort() + "/a.json";

            for (String address :
                    List.of(served, file.toUri().toString(), file.toString(), "classpath:draft-07/schema")) {
                assertUnresolved("{'$ref':'" + address + "'}");
                assertUnresolved("{'$id':'" + address + "x','items':{'$ref':'a.json'}}");
                assertUnresolved("{V4,'id':'" + address + "','items':{'$ref':'#/definitions/a'}}");
                assertUnresolved("{V2020,'$dynamicRef':'" + address + "#a'}");
                String ownDraft = "{'$schema':'" + address + "','type':'integer'}";
                assertThatThrownBy(() -> parse(ownDraft)).hasMessageContaining("loads nothing");
                assertMeansInteger(parseStored(ownDraft));
                assertMeansInteger(parse("{'$ref':'" + address + "'}", address, "INT"));
            }

            assertThat(server.accept()).isNull();
        }
    }

    private static void assertUnresolved(String schema) {
        assertThatThrownBy(() -> parseStored(schema))
                .isInstanceOf(InvalidSchemaException.class)
                .hasMessageContaining("names no part of the schema or of its references");
    }

    private static void assertMeansInteger(ParsedSchema schema) throws Exception {
        assertThat(fault(schema, "1")).isEmpty();
        assertThat(fault(schema, "'a'")).isPresent();
        assertThat(problems(parse("INT"), schema)).isEmpty();
        assertThat(problems(schema, parse("INT"))).isEmpty();
    }
}
