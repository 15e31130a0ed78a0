package io.ottla.registry.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.TestRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks new versions by the level of their subject. */
class LevelsTest {
    private final TestRegistry registry = new TestRegistry();

    /** The subject has the versions {@code a c} and {@code a b}. */
    @ParameterizedTest
    @CsvSource({
        "NONE, z, true",
        "BACKWARD, b, true",
        "BACKWARD, a b z, false",
        "BACKWARD_TRANSITIVE, b, false",
        "BACKWARD_TRANSITIVE, a, true",
        "FORWARD, a b z, true",
        "FORWARD, b, false",
        "FORWARD_TRANSITIVE, a b z, false",
        "FORWARD_TRANSITIVE, a b c, true",
        "FULL, a b z?, true",
        "FULL, a b z, false",
        "FULL, a, false",
        "FULL_TRANSITIVE, a b z?, false"
    })
    void theLevelDecides(String level, String schema, boolean isCompatible) {
        registry.ask("PUT /config", "{'compatibility':'NONE'}");
        registry.register("s", "a c");
        registry.register("s", "a b");
        registry.ask("PUT /config/s", "{'compatibility':'" + level + "'}");

        assertThat(registry.ask("POST /compatibility/subjects/s/versions", "{'schema':'" + schema + "'}"))
                .isEqualTo("{'is_compatible':" + isCompatible + "}");
        assertThat(registry.register("s", schema)).isEqualTo(isCompatible ? "3/3" : "409");
    }

    @Test
    void aRefusalNamesTheReaderTheFieldAndARemedy() {
        registry.register("s", "a");

        assertThat(registry.json("POST /subjects/s/versions", "{'schema':'a b'}")
                        .get("message"))
                .isEqualTo(
                        "Schema being registered is incompatible with an earlier schema for subject \"s\", whose level is BACKWARD. A reader with the new schema fails on records of version 1, at b: only the reader has it. Make it optional.");
    }

    @Test
    void aDeletedVersionIsLeftOut() {
        registry.register("s", "a b");
        registry.register("s", "a");
        registry.ask("DELETE /subjects/s/versions/2");

        assertThat(registry.register("s", "b")).isEqualTo("3/3");
    }

    @Test
    void aCheckCanNameTheVersion() {
        registry.register("s", "a b");
        registry.register("s", "a");

        assertThat(registry.ask("POST /compatibility/subjects/s/versions/1?verbose=true", "{'schema':'b'}"))
                .isEqualTo("{'is_compatible':true,'messages':[]}");
        assertThat(registry.ask("POST /compatibility/subjects/s/versions/latest?verbose=true", "{'schema':'b'}"))
                .contains("false", "version 2, at b");
        assertThat(registry.ask("POST /compatibility/subjects/s/versions/3", "{'schema':'b'}"))
                .isEqualTo("40402");
        assertThat(registry.ask("POST /compatibility/subjects/new/versions/latest", "{'schema':'b'}"))
                .contains("true");
    }

    @Test
    void anotherFormatNeedsTheLevelNone() {
        registry.register("s", "a");

        assertThat(registry.post("s", "{'schema':'a','schemaType':'JSON'}")).isEqualTo("409");
        registry.ask("PUT /config/s", "{'compatibility':'none'}");
        assertThat(registry.post("s", "{'schema':'a','schemaType':'JSON'}")).isEqualTo("2/2");
    }

    @Test
    void theClosestLevelCounts() {
        assertThat(registry.ask("GET /config")).isEqualTo("{'compatibilityLevel':'BACKWARD'}");
        assertThat(registry.ask("PUT /config", "{'compatibility':'FULL'}")).isEqualTo("{'compatibility':'FULL'}");
        registry.ask("PUT /config/:.c:", "{'compatibility':'FORWARD'}");
        registry.ask("PUT /config/:.c:own", "{'compatibility':'NONE'}");

        assertThat(registry.ask("GET /config/s")).isEqualTo("40408");
        assertThat(registry.ask("GET /config/s?defaultToGlobal=true")).contains("FULL");
        assertThat(registry.ask("GET /config/:.c:s?defaultToGlobal=true")).contains("FORWARD");
        assertThat(registry.ask("DELETE /config/:.c:own")).isEqualTo("{'compatibilityLevel':'NONE'}");
        assertThat(registry.ask("DELETE /config/:.c:own")).isEqualTo("40401");
        assertThat(registry.ask("DELETE /config")).contains("FULL");
        assertThat(registry.ask("GET /config")).contains("BACKWARD");
    }
}
