package io.ottla.registry.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.TestRegistry;
import io.ottla.registry.fake.WordsFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Registers schemas, and finds them again. */
class RegistrationTest {
    private final TestRegistry registry = new TestRegistry();

    @Test
    void aKnownSchemaKeepsItsIdAndVersion() {
        assertThat(registry.register("s", "a")).isEqualTo("1/1");
        assertThat(registry.register("s", "a b?")).isEqualTo("2/2");

        assertThat(registry.register("s", "  a ")).isEqualTo("1/1");
        assertThat(registry.log).hasSize(2);
    }

    @Test
    void theAnswerHasTheFormOfTheRequest() {
        assertThat(registry.json("POST /subjects/s/versions", "{'schema':'A B'}"))
                .containsEntry("schema", "A B");

        assertThat(registry.json("POST /subjects/s/versions", "{'schema':'a b'}"))
                .containsEntry("schema", "a b");
        assertThat(registry.ask("GET /subjects/s/versions/1/schema")).isEqualTo("a b");
    }

    @Test
    void aSchemaHasOneIdInAllSubjectsOfAContext() {
        registry.register("s", "a");
        registry.register("t", "b");

        assertThat(registry.register("u", "a")).isEqualTo("1/1");
        assertThat(registry.register(":.other:u", "b")).isEqualTo("1/1");
        assertThat(registry.ask("GET /schemas/ids/1/subjects")).isEqualTo("['s','u']");
        assertThat(registry.ask("GET /schemas/ids/1/versions"))
                .isEqualTo("[{'subject':'s','version':1},{'subject':'u','version':1}]");
    }

    @Test
    void theGuidIsTheMd5OfTheText() {
        // The digest of "abc" is from RFC 1321.
        String guid = "90015098-3cd2-4fb0-d696-3f7d28e17f72";

        assertThat(registry.ask(
                        "POST /subjects/s/versions",
                        "{'schema':'abc','metadata':null,'ruleSet':null,'references':null}"))
                .isEqualTo("{'version':1,'id':1,'guid':'" + guid + "','schema':'abc'}");
        assertThat(registry.json("GET /schemas/guids/" + guid, "")).containsEntry("schema", "abc");
    }

    @Test
    void theSameTextInAnotherFormatHasAnotherIdAndGuid() {
        Map<String, Object> first = registry.json("POST /subjects/s/versions", "{'schema':'a'}");
        Map<String, Object> second = registry.json("POST /subjects/t/versions", "{'schema':'a','schemaType':'JSON'}");

        assertThat(second.get("id")).isEqualTo(2L);
        assertThat(registry.json("GET /schemas/guids/" + first.get("guid"), "")).doesNotContainKey("schemaType");
        assertThat(registry.json("GET /schemas/guids/" + second.get("guid"), ""))
                .containsEntry("schemaType", "JSON");
    }

    @Test
    void normalisingFindsASchemaInAnotherOrder() {
        registry.register("s", "b a");

        assertThat(registry.idAndVersion("POST /subjects/s", "{'schema':'a b'}"))
                .isEqualTo("40403");
        assertThat(registry.idAndVersion("POST /subjects/s?normalize=true", "{'schema':'a b'}"))
                .isEqualTo("1/1");
        registry.ask("PUT /config", "{'normalize':true}");
        assertThat(registry.register("s", "a b")).isEqualTo("1/1");
    }

    @Test
    void versionsAreReadByNumberOrAsTheLatest() {
        registry.register("s", "a");
        registry.register("s", "a b?");

        assertThat(registry.ask("GET /subjects/s/versions")).isEqualTo("[1,2]");
        assertThat(registry.ask("GET /subjects/s/versions/1/schema")).isEqualTo("a");
        assertThat(registry.ask("GET /subjects/s/versions/latest/schema")).isEqualTo("a b?");
        assertThat(registry.ask("GET /subjects/s/versions/-1/schema?format=upper"))
                .isEqualTo("A B?");
        assertThat(registry.ask("GET /schemas/ids/1/schema?format=unknown")).isEqualTo("a");
        assertThat(registry.json("GET /schemas/ids/1?fetchMaxId=true", "")).containsEntry("maxId", 2L);
    }

    @Test
    void aStoredSchemaThatIsNoLongerValidIsStillFound() {
        registry.ask("PUT /mode/s", "{'mode':'IMPORT'}");
        registry.post("s", "{'schema':'outdated','id':7}");
        registry.ask("DELETE /mode/s");

        assertThat(registry.register("s", WordsFormat.OUTDATED)).isEqualTo("7/1");
        assertThat(registry.register("t", WordsFormat.OUTDATED)).isEqualTo("42201");
    }

    @Test
    void anAliasLeadsToItsSubject() {
        registry.ask("PUT /config/short", "{'alias':'long'}");

        registry.register("short", "a");

        assertThat(registry.ask("GET /subjects")).isEqualTo("['long']");
        assertThat(registry.ask("GET /subjects/short/versions")).isEqualTo("[1]");
    }

    @Test
    void aFullRegistryTakesOnlyDeletions() {
        registry.register("s", "a");
        registry.api = new RestApi(registry.parser, 100);

        assertThat(registry.register("t", "b")).isEqualTo("42209");
        assertThat(registry.ask("PUT /config/t", "{'compatibility':'NONE'}")).isEqualTo("42209");
        assertThat(registry.register("s", "a")).isEqualTo("1/1");
        assertThat(registry.ask("DELETE /subjects/s")).isEqualTo("[1]");
        assertThat(registry.ask("DELETE /subjects/s?permanent=true")).isEqualTo("[1]");
    }
}
