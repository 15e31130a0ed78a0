package io.ottla.registry.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.TestRegistry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sends requests about many short versions, each of which is parsed together with one long reference. */
class LargeReferenceTest {
    private static final String NEW = TestRegistry.referring("@b", "b", "base", 1);

    private final TestRegistry registry = new TestRegistry();

    @BeforeEach
    void storeVersions() {
        store("base", 1, "{'id':1,'schema':'" + "a".repeat(1_000_000) + "'}");
        for (int number = 1; number <= 60; number++) {
            store("s", number, NEW.replace("@b'", "@b f" + number + "?','id':" + (number + 1)));
        }
    }

    private void store(String subject, int number, String value) {
        registry.store("{'keytype':'SCHEMA','subject':'" + subject + "','version':" + number + "}", value);
    }

    @Test
    void aTransitiveCheckCountsTheReferences() {
        assertThat(registry.ask("POST /compatibility/subjects/s/versions", NEW)).contains("true");
        registry.ask("PUT /config", "{'compatibility':'BACKWARD_TRANSITIVE'}");

        assertThat(registry.ask("POST /compatibility/subjects/s/versions", NEW)).isEqualTo("42209");
    }

    @Test
    void aSearchStopsAtItsLimitAndGoesOnAtTheNextRequest() {
        assertThat(registry.ask("POST /subjects/s", NEW)).isEqualTo("42209");
        assertThat(registry.ask("POST /subjects/s", NEW)).isEqualTo("40403");
    }

    @Test
    void aListInAnotherFormCountsTheReferences() {
        assertThat(registry.send("GET /schemas", "").isOk()).isTrue();
        assertThat(registry.ask("GET /schemas?format=upper&offset=1&limit=5")).contains("@B F5?");
        assertThat(registry.send("GET /schemas?format=upper", "").status()).isEqualTo(422);
    }
}
