package io.ottla.registry.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.TestRegistry;
import io.ottla.registry.decide.Deletion;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Deletes versions and subjects, softly and then permanently. */
class DeletionTest {
    private final TestRegistry registry = new TestRegistry();

    @BeforeEach
    void registerTwoVersions() {
        registry.register("s", "a");
        registry.register("s", "a b?");
    }

    @Test
    void aSoftDeleteHidesTheVersionButKeepsItsId() {
        assertThat(registry.ask("DELETE /subjects/s/versions/1")).isEqualTo("1");

        assertThat(registry.ask("GET /subjects/s/versions")).isEqualTo("[2]");
        assertThat(registry.ask("GET /subjects/s/versions?deleted=TRUE")).isEqualTo("[1,2]");
        assertThat(registry.ask("GET /subjects/s/versions?deletedOnly=true")).isEqualTo("[1]");
        assertThat(registry.ask("GET /subjects/s/versions/1")).isEqualTo("40402");
        assertThat(registry.ask("GET /subjects/s/versions/1/schema?deleted=true"))
                .isEqualTo("a");
        assertThat(registry.ask("GET /schemas/ids/1/schema")).isEqualTo("a");
        assertThat(registry.ask("DELETE /subjects/s/versions/1")).isEqualTo("40406");
    }

    @Test
    void aPermanentDeleteNeedsASoftOneFirst() {
        assertThat(registry.ask("DELETE /subjects/s/versions/1?permanent=true")).isEqualTo("40407");
        assertThat(registry.ask("DELETE /subjects/s?permanent=true")).isEqualTo("40405");
        assertThat(registry.ask("DELETE /subjects/s")).isEqualTo("[1,2]");
        assertThat(registry.ask("DELETE /subjects/s")).isEqualTo("40404");
        assertThat(registry.ask("GET /subjects")).isEqualTo("[]");
        assertThat(registry.ask("GET /subjects?deletedOnly=true")).isEqualTo("['s']");

        assertThat(registry.ask("DELETE /subjects/s?permanent=true")).isEqualTo("[1,2]");

        assertThat(registry.ask("GET /subjects?deleted=true")).isEqualTo("[]");
        assertThat(registry.ask("GET /schemas/ids/1")).isEqualTo("40403");
    }

    @Test
    void aSoftDeletedSchemaReturnsWithItsIdInANewVersion() {
        registry.ask("DELETE /subjects/s");

        assertThat(registry.register("s", "a")).isEqualTo("1/3");
    }

    @Test
    void anIdStaysUsedAfterAPermanentDeleteAndCompaction() {
        registry.ask("DELETE /subjects/s");
        registry.ask("DELETE /subjects/s?permanent=true");
        // Confluent's registry writes this at each start.
        registry.store("{'keytype':'NOOP','magic':0}", null);
        registry.compactAndRestart();

        assertThat(registry.register("s", "z")).isEqualTo("3/1");
    }

    @Test
    void aSubjectLosesItsSettingsWithItsLastVersion() {
        registry.ask("PUT /config/s", "{'compatibility':'NONE'}");

        registry.ask("DELETE /subjects/s/versions/latest");
        assertThat(registry.ask("GET /config/s")).contains("NONE");
        registry.ask("DELETE /subjects/s/versions/latest");
        assertThat(registry.ask("GET /config/s")).isEqualTo("40408");
    }

    @Test
    void clearingRemovesAllButTheIds() {
        registry.ask("PUT /config", "{'compatibility':'NONE'}");
        registry.ask("PUT /mode/s", "{'mode':'READONLY'}");

        registry.append(registry.topic().recordsFor(new Deletion(registry.registry()).ofEverything()));
        registry.compactAndRestart();

        assertThat(registry.ask("GET /config")).contains("BACKWARD");
        assertThat(registry.register("s", "a")).isEqualTo("3/1");
    }
}
