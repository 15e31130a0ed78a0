package io.ottla.registry.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.TestRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A subject takes each setting from the closest scope that has it. */
class ScopesTest {
    private final TestRegistry registry = new TestRegistry();

    private Object levelOf(String scope) {
        return registry.json("GET /config/" + scope + "?defaultToGlobal=true", "")
                .get("compatibilityLevel");
    }

    @ParameterizedTest
    @ValueSource(strings = {"s", ":.c:s"})
    void theGlobalContextHoldsTheDefaultsOfAllContexts(String subject) {
        registry.ask("PUT /config/:.__GLOBAL:", "{'compatibility':'FULL_TRANSITIVE'}");
        registry.register(subject, "a b");

        assertThat(levelOf(subject)).isEqualTo("FULL_TRANSITIVE");
        assertThat(registry.register(subject, "a")).isEqualTo("409");
        registry.ask("PUT /mode/:.__GLOBAL:", "{'mode':'READONLY'}");
        assertThat(registry.register(subject, "a b c?")).isEqualTo("42205");
        registry.ask("PUT /mode/" + subject, "{'mode':'READWRITE'}");
        assertThat(registry.register(subject, "a b c?")).isEqualTo("2/2");
    }

    @Test
    void theGlobalContextComesLastAndInheritsNothing() {
        registry.ask("PUT /config", "{'compatibility':'NONE'}");
        assertThat(registry.ask("GET /config/:.__GLOBAL:")).contains("BACKWARD");
        assertThat(registry.ask("GET /mode/:.__GLOBAL:")).contains("READWRITE");

        registry.ask("PUT /config/:.__GLOBAL:", "{'compatibility':'FULL'}");

        assertThat(levelOf("s")).isEqualTo("NONE");
    }

    @Test
    void anImportIntoAllContextsNeedsForceBesideAnyVersion() {
        registry.register(":.c:s", "a");

        assertThat(registry.ask("PUT /mode/:.__GLOBAL:", "{'mode':'IMPORT'}")).isEqualTo("42205");
    }

    /** Confluent's registry would check both subjects by BACKWARD. The manual lists this, with the remedy. */
    @Test
    void theRegistrysLevelReachesEachScopeThatHasNoneOfItsOwn() {
        registry.ask("PUT /config", "{'compatibility':'NONE'}");
        registry.ask("PUT /config/s", "{'normalize':true}");
        assertThat(levelOf(":.c:s")).isEqualTo("NONE");
        assertThat(levelOf("s")).isEqualTo("NONE");

        registry.ask("PUT /config/:.c:", "{'compatibility':'BACKWARD'}");
        registry.ask("PUT /config/s", "{'compatibility':'BACKWARD'}");

        assertThat(levelOf(":.c:s")).isEqualTo("BACKWARD");
        assertThat(levelOf("s")).isEqualTo("BACKWARD");
    }
}
