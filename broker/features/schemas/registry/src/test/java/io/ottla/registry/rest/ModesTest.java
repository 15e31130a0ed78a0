package io.ottla.registry.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.TestRegistry;
import org.junit.jupiter.api.Test;

/** Makes subjects read-only, and imports schemas with their ids. */
class ModesTest {
    private final TestRegistry registry = new TestRegistry();

    @Test
    void aReadOnlySubjectServesOnlyWhatItHas() {
        registry.register("s", "a");
        assertThat(registry.ask("GET /mode/s")).isEqualTo("40409");

        registry.ask("PUT /mode/s", "{'mode':'READONLY'}");

        assertThat(registry.register("s", "a")).isEqualTo("1/1");
        assertThat(registry.register("s", "a b?")).isEqualTo("42205");
        assertThat(registry.ask("DELETE /subjects/s")).isEqualTo("42205");
        assertThat(registry.ask("DELETE /subjects/s/versions/1")).isEqualTo("42205");
        assertThat(registry.ask("PUT /config/s", "{'compatibility':'NONE'}")).isEqualTo("42205");
        assertThat(registry.ask("DELETE /mode/s")).isEqualTo("{'mode':'READONLY'}");
        assertThat(registry.register("s", "a b?")).isEqualTo("2/2");
    }

    @Test
    void onlyTheOverrideBeatsTheModeOfASubject() {
        registry.ask("PUT /mode/s", "{'mode':'READWRITE'}");

        registry.ask("PUT /mode", "{'mode':'READONLY'}");
        assertThat(registry.register("s", "a")).isEqualTo("1/1");
        registry.ask("PUT /mode", "{'mode':'READONLY_OVERRIDE'}");
        assertThat(registry.register("s", "a b?")).isEqualTo("42205");
    }

    @Test
    void anImportKeepsIdVersionAndText() {
        registry.ask("PUT /mode", "{'mode':'IMPORT'}");

        assertThat(registry.post("s", "{'schema':'a  b','id':42,'version':5}")).isEqualTo("42/5");
        assertThat(registry.post("s", "{'schema':'a b','id':42,'version':5}")).isEqualTo("42/5");
        assertThat(registry.post("s", "{'schema':'z','id':7}")).isEqualTo("7/6");
        assertThat(registry.ask("GET /schemas/ids/42/schema")).isEqualTo("a  b");
        assertThat(registry.register("s", "y")).isEqualTo("42205");
        registry.ask("DELETE /mode");
        assertThat(registry.register("t", "y")).isEqualTo("43/1");
    }

    @Test
    void anImportReplacesNeitherAnIdNorAVersion() {
        registry.register("s", "a");
        assertThat(registry.ask("PUT /mode/s", "{'mode':'IMPORT'}")).isEqualTo("42205");
        registry.ask("DELETE /subjects/s");
        registry.ask("PUT /mode/s", "{'mode':'IMPORT'}");

        assertThat(registry.post("s", "{'schema':'b','id':1,'version':2}")).isEqualTo("42205");
        assertThat(registry.post("s", "{'schema':'b','id':2,'version':1}")).isEqualTo("42205");
        assertThat(registry.ask("GET /schemas/ids/1/schema")).isEqualTo("a");
    }

    @Test
    void outsideAnImportTheRegistryChooses() {
        registry.register("s", "a");

        assertThat(registry.post("s", "{'schema':'a b?','id':9}")).isEqualTo("42205");
        assertThat(registry.post("s", "{'schema':'a','id':9}")).isEqualTo("42207");
        assertThat(registry.post("s", "{'schema':'a b?','version':9}")).isEqualTo("42201");
        assertThat(registry.post("s", "{'schema':'a b?','id':-1,'version':0}")).isEqualTo("2/2");
    }

    @Test
    void theLastIdIsNotFollowedByANegativeOne() {
        registry.ask("PUT /mode/s", "{'mode':'IMPORT'}");
        registry.post("s", "{'schema':'a','id':2147483647}");

        assertThat(registry.register("t", "b")).isEqualTo("42205");
    }
}
