package io.ottla.formats.registry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Looks up schemas that another registry has stored in its own printing. */
class OtherPrintingsTest {
    private static final String MAP_FIRST = "syntax = 'proto3'; message A { map<string, B> m = 1; message B {} }";
    private static final String MAP_LAST = "syntax = 'proto3'; message A { message B {} map<string, B> m = 1; }";

    @Test
    void anAvroSchemaIsFoundAfterKarapaceHasSortedItsProperties() throws Exception {
        RealRegistry registry = new RealRegistry("AVRO");
        registry.store(1, "{'connect.name':'Date','connect.version':1,'logicalType':'date','type':'int'}");
        String sent = "{'type':'int','connect.version':1,'connect.name':'Date','logicalType':'date'}";

        assertThat(registry.lookUp("", sent)).isEqualTo("1");
        assertThat(registry.register(sent).get("id")).hasToString("1");
        assertThat(registry.lookUp("", sent.replace(":1", ":2"))).isEqualTo("40403");
    }

    @Test
    void anAvroSchemaWithItsPropertiesInAnotherOrderIsANewVersion() throws Exception {
        RealRegistry registry = new RealRegistry("AVRO");
        registry.register("{'type':'int','a':1,'b':2}");

        assertThat(registry.register("{'type':'int','b':2,'a':1}").get("version"))
                .hasToString("2");
    }

    @Test
    void aJsonSchemaIsFoundAfterKarapaceHasSortedItsKeywords() throws Exception {
        RealRegistry registry = new RealRegistry("JSON");
        registry.store(1, "{'properties':{'a':{'minimum':1.0},'b':{}},'required':['b','a'],'type':'object'}");
        String sent = "{'type':'object','properties':{'b':{},'a':{'minimum':1.0}},'required':['b','a']}";

        assertThat(registry.lookUp("", sent)).isEqualTo("1");
        assertThat(registry.lookUp("", sent.replace("1.0", "2.0"))).isEqualTo("40403");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "normalize=true"})
    void aProtobufSchemaIsFoundAfterItsMapsWereMovedBeforeItsMessages(String query) throws Exception {
        RealRegistry registry = new RealRegistry("PROTOBUF");
        registry.store(1, MAP_FIRST);

        assertThat(registry.lookUp(query, MAP_LAST)).isEqualTo("1");
    }

    @Test
    void aMapThatMovesBeforeAMessageMakesANewVersion() throws Exception {
        RealRegistry registry = new RealRegistry("PROTOBUF");
        registry.register(MAP_LAST);

        assertThat(registry.register(MAP_FIRST).get("version")).hasToString("2");
        assertThat(registry.lookUp("", MAP_LAST)).isEqualTo("1");
    }
}
