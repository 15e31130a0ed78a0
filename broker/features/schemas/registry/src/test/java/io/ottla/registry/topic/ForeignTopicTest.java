package io.ottla.registry.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.TestRegistry;
import io.ottla.registry.image.Registry;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the records of other registries, and writes records that they can read. */
class ForeignTopicTest {
    private static final String KEY = "{'keytype':'SCHEMA','subject':'s','version':1,'magic':1}";
    private static final String OLD_KEY = "{'subject':'s','version':1,'magic':1,'keytype':'SCHEMA'}";
    private static final String VALUE = "{'subject':'s','version':1,'id':5,'schema':'a   b','deleted':false}";
    private static final String CONTEXT_KEY = "{'keytype':'CONTEXT','tenant':'default','context':'.c','magic':0}";
    private static final String CONTEXT = CONTEXT_KEY + " {'tenant':'default','context':'.c'}";

    private final TestRegistry registry = new TestRegistry();

    private List<String> records() {
        return registry.log.stream()
                .map(record -> (record.key() + " " + record.value()).replace('"', '\''))
                .toList();
    }

    @Test
    void recordsHaveConfluentsForm() {
        registry.ask("PUT /config", "{'compatibility':'NONE'}");
        registry.ask("PUT /mode/s", "{'mode':'READWRITE'}");
        registry.register("s", "abc");
        registry.ask("DELETE /subjects/s");

        assertThat(records())
                .containsExactly(
                        "{'keytype':'CONFIG','subject':null,'magic':0} {'compatibilityLevel':'NONE'}",
                        "{'keytype':'MODE','subject':'s','magic':0} {'subject':'s','mode':'READWRITE'}",
                        KEY
                                + " {'subject':'s','version':1,'id':1,'guid':'90015098-3cd2-4fb0-d696-3f7d28e17f72','schema':'abc','deleted':false}",
                        "{'keytype':'DELETE_SUBJECT','subject':'s','magic':0} {'subject':'s','version':1}",
                        "{'keytype':'MODE','subject':'s','magic':0} null");
    }

    @Test
    void aSchemaThatWasPrintedDifferentlyIsFoundAndKeepsItsText() {
        registry.store(KEY, VALUE);

        assertThat(registry.register("s", "a b")).isEqualTo("5/1");
        assertThat(registry.ask("GET /schemas/ids/5/schema")).isEqualTo("a   b");
        assertThat(registry.register("s", "a")).isEqualTo("6/2");
    }

    @Test
    void aSchemaThatDoesNotParseIsServed() {
        registry.store(KEY, "{'id':5,'schema':'!!!'}");

        assertThat(registry.ask("GET /schemas/ids/5/schema?format=upper")).isEqualTo("!!!");
        assertThat(registry.json("POST /subjects/s/versions", "{'schema':'a'}").get("message"))
                .asString()
                .contains("version 1 cannot be compared");
    }

    @Test
    void aSoftDeleteKeepsUnknownFieldsAndTheStoredGuid() {
        String guid = new UUID(1, 2).toString();
        registry.store(KEY, "{'id':5,'schema':'a','guid':'" + guid + "','ts':17,'tags':[{'x':null}]}");

        registry.ask("DELETE /subjects/s/versions/1");

        assertThat(records().getLast()).contains(guid, "'deleted':true", "'ts':17,'tags':[{'x':null}]");
    }

    @Test
    void aPermanentDeleteHasATombstoneForEachSpelling() {
        registry.store(OLD_KEY, VALUE);
        registry.ask("DELETE /subjects/s/versions/1");

        registry.ask("DELETE /subjects/s/versions/1?permanent=true");
        registry.compactAndRestart();

        assertThat(registry.ask("GET /subjects?deleted=true")).isEqualTo("[]");
    }

    @Test
    void theNextWriteFinishesADeletionThatMissedASpelling() {
        registry.store(OLD_KEY, VALUE);
        registry.store(KEY, null);

        registry.ask("PUT /config", "{'compatibility':'NONE'}");
        registry.compactAndRestart();

        assertThat(registry.ask("GET /subjects?deleted=true")).isEqualTo("[]");
        assertThat(registry.register("t", "z")).isEqualTo("6/1");
    }

    @Test
    void clearingDropsOnlySoftDeletedVersions() {
        registry.store(KEY, VALUE.replace("false", "true"));
        registry.store(KEY.replace("'version':1", "'version':2"), "{'id':6,'schema':'a'}");

        registry.store("{'keytype':'CLEAR_SUBJECT','subject':'s','magic':0}", "{'subject':'s'}");

        assertThat(registry.ask("GET /subjects/s/versions?deleted=true")).isEqualTo("[2]");
    }

    @Test
    void aValueOfRedpandaCountsOnlyAtItsOffset() {
        registry.store("{'keytype':'SCHEMA','subject':'s','version':1,'magic':1,'seq':0,'node':0}", VALUE);
        registry.store(
                "{'keytype':'SCHEMA','subject':'s','version':1,'magic':1,'seq':0,'node':1}",
                "{'id':5,'schema':'lost'}");

        assertThat(registry.ask("GET /schemas/ids/5/schema")).isEqualTo("a   b");
    }

    @Test
    void anIdWithTwoSchemasIsGivenToNoFurtherSubjectForTheHiddenOne() {
        registry.store(KEY, "{'id':5,'schema':'hidden'}");
        registry.store(KEY.replace("'s'", "'t'"), "{'id':5,'schema':'shown'}");

        assertThat(registry.ask("GET /schemas/ids/5/schema")).isEqualTo("shown");
        assertThat(registry.ask("GET /schemas/ids/5/schema?subject=s")).isEqualTo("hidden");
        assertThat(registry.register("u", "hidden")).isEqualTo("6/1");
    }

    @Test
    void aContextGetsItsRecordOnce() {
        registry.register(":.c:s", "a");
        registry.compactAndRestart();
        registry.register(":.c:t", "a");

        assertThat(records()).filteredOn(record -> record.contains("CONTEXT")).containsExactly(CONTEXT);
    }

    @Test
    void theNextWriteAddsTheRecordThatAContextLacks() {
        registry.store(KEY.replace("'s'", "':.c:s'"), "{'id':5,'schema':'a'}");

        registry.ask("PUT /config", "{'compatibility':'NONE'}");

        assertThat(records()).contains(CONTEXT);
    }

    @Test
    void aContextThatAnotherRegistryHasDeletedGetsItsRecordAgain() {
        registry.store(CONTEXT_KEY, "{}");
        registry.store(CONTEXT_KEY, null);

        registry.register(":.c:s", "a");

        assertThat(records()).contains(CONTEXT);
    }

    @Test
    void recordsOfUnknownTypesAreSkipped() {
        registry.store("{'keytype':'ASSOC','tenant':'default','magic':0}", "no JSON");

        assertThat(registry.registry()).isEqualTo(Registry.EMPTY);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "no JSON",
                "{}",
                "{\"id\":1}",
                "{\"id\":99999999999,\"schema\":\"a\"}",
                "{\"id\":1,\"schema\":\"a\",\"guid\":\"x\"}"
            })
    void aDamagedValueIsReported(String value) {
        assertThatThrownBy(() -> SchemaTopic.EMPTY.apply(
                        0, TestRegistry.bytes(KEY.replace('\'', '"')), TestRegistry.bytes(value)))
                .isInstanceOf(UnreadableRecordException.class);
    }
}
