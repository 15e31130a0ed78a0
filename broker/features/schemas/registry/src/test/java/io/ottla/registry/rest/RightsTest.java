package io.ottla.registry.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.TestRegistry;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends requests as a user with some rights on the topic {@code own}. */
class RightsTest {
    private final TestRegistry registry = new TestRegistry();

    @BeforeEach
    void registerSchemas() {
        registry.register("own-value", "mine");
        registry.register("foreign-value", "secret");
        registry.register("foreign-key", "mine");
        registry.ask("PUT /config/own-key", "{'alias':'foreign-value'}");
    }

    private void allow(Set<Rights.Operation> operations) {
        registry.rights = new Rights() {
            @Override
            public boolean onTopic(Operation operation, String topic) {
                return topic.equals("own") && operations.contains(operation);
            }

            @Override
            public boolean mayAlterCluster() {
                return false;
            }
        };
    }

    @ParameterizedTest
    @CsvSource({
        "GET /subjects/own-value/versions/1, DESCRIBE",
        "GET /schemas/ids/1, DESCRIBE",
        "POST /subjects/own-value, DESCRIBE",
        "POST /compatibility/subjects/own-value/versions, DESCRIBE",
        "GET /mode/own-value?defaultToGlobal=true, DESCRIBE",
        "POST /subjects/own-value/versions, WRITE",
        "DELETE /subjects/own-value, ALTER_CONFIGS",
        "DELETE /subjects/own-value/versions/1, ALTER_CONFIGS",
        "PUT /config/own-value, ALTER_CONFIGS",
        "PUT /mode/own-value, ALTER_CONFIGS"
    })
    void aRouteNeedsItsOperation(String line, Rights.Operation needed) {
        String body = "{'schema':'mine','compatibility':'NONE','mode':'READONLY'}";

        allow(Stream.of(Rights.Operation.values())
                .filter(operation -> operation != needed)
                .collect(Collectors.toSet()));
        assertThat(registry.ask(line, body)).isEqualTo("40301");
        allow(Set.of(needed));
        assertThat(registry.send(line, body).status()).isEqualTo(200);
    }

    @Test
    void otherSubjectsStayHidden() {
        Object guid = registry.json("GET /schemas/ids/2", "").get("guid");
        allow(Set.of(Rights.Operation.values()));

        assertThat(registry.ask("GET /subjects")).isEqualTo("['own-value']");
        assertThat(registry.ask("GET /schemas")).doesNotContain("foreign");
        assertThat(registry.ask("GET /schemas/ids/1")).contains("own-value");
        assertThat(registry.ask("GET /schemas/ids/1/subjects")).isEqualTo("['own-value']");
        assertThat(registry.ask("GET /schemas/ids/2?subject=own-value")).isEqualTo("40301");
        assertThat(registry.ask("GET /schemas/guids/" + guid)).isEqualTo("40301");
        assertThat(registry.ask("GET /subjects/own-key/versions/1"))
                .as("through an alias")
                .isEqualTo("40301");
        assertThat(registry.post("own-value", TestRegistry.referring("@s", "s", "foreign-value", 1)))
                .isEqualTo("40301");
    }

    @Test
    void aFormThatMayIncludeReferencesNeedsTheRightToThem() {
        registry.post("own", TestRegistry.referring("@s", "s", "foreign-value", 1));
        allow(Set.of(Rights.Operation.DESCRIBE));

        assertThat(registry.ask("GET /subjects/own-value/versions/1/schema?format=upper"))
                .isEqualTo("MINE");
        assertThat(registry.ask("GET /subjects/own/versions/1/schema?format=upper"))
                .isEqualTo("@s");
    }

    @Test
    void changesThatConcernAllNeedTheCluster() {
        allow(Set.of(Rights.Operation.values()));

        assertThat(registry.ask("GET /config")).contains("BACKWARD");
        assertThat(registry.ask("PUT /config", "{'compatibility':'NONE'}")).isEqualTo("40301");
        assertThat(registry.ask("DELETE /mode/:.c:")).isEqualTo("40301");
        assertThat(registry.ask("PUT /mode/own-value?force=true", "{'mode':'IMPORT'}"))
                .isEqualTo("40301");
    }
}
