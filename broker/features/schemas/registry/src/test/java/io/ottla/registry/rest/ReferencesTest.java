package io.ottla.registry.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.TestRegistry;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.Source;
import io.ottla.registry.image.Contract;
import io.ottla.registry.image.Reference;
import io.ottla.registry.image.Schema;
import io.ottla.registry.image.Version;
import io.ottla.registry.parse.Imports;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Registers schemas that refer to others. */
class ReferencesTest {
    private final TestRegistry registry = new TestRegistry();

    @BeforeEach
    void registerTarget() {
        registry.register("base", "a");
    }

    private String refer(String subject, String target, int version) {
        return registry.post(subject, TestRegistry.referring("@to-" + target, "to-" + target, target, version));
    }

    @Test
    void aReferencedVersionStaysUntilItsReferrersAreDeleted() {
        refer("user", "base", 1);

        assertThat(registry.ask("GET /subjects/base/versions/1/referencedby")).isEqualTo("[2]");
        assertThat(registry.ask("DELETE /subjects/base/versions/1")).isEqualTo("42206");
        assertThat(registry.ask("DELETE /subjects/base")).isEqualTo("42206");
        registry.ask("DELETE /subjects/user");
        assertThat(registry.ask("DELETE /subjects/base")).isEqualTo("[1]");
    }

    @Test
    void aVersionStaysWhileADeletedReferrerStillResolves() {
        refer("user", "base", 1);
        registry.ask("DELETE /subjects/user");
        registry.ask("DELETE /subjects/base");

        assertThat(registry.ask("DELETE /subjects/base?permanent=true")).isEqualTo("42206");
        assertThat(registry.ask("DELETE /subjects/base/versions/1?permanent=true"))
                .isEqualTo("42206");
        registry.ask("DELETE /subjects/user?permanent=true");
        assertThat(registry.ask("DELETE /subjects/base?permanent=true")).isEqualTo("[1]");
    }

    @Test
    void aReferenceToTheLatestVersionIsStoredWithItsNumber() {
        registry.register("base", "a b?");

        refer("user", "base", -1);

        assertThat(registry.ask("GET /subjects/user/versions/1"))
                .contains("[{'name':'to-base','subject':'base','version':2}]");
    }

    @Test
    void aReferenceNeedsALiveVersionOfTheSameTypeAndContext() {
        registry.post("json", "{'schema':'a','schemaType':'JSON'}");

        assertThat(refer("user", "base", 2)).isEqualTo("42201");
        assertThat(refer("user", "json", 1)).isEqualTo("42201");
        assertThat(refer(":.c:user", "base", 1)).isEqualTo("42201");
        assertThat(registry.post(":.c:user", TestRegistry.referring("@b", "b", ":.:base", 1)))
                .isEqualTo("1/1");
        registry.ask("DELETE /subjects/:.c:user");
        registry.ask("DELETE /subjects/base");
        assertThat(refer("user", "base", 1)).isEqualTo("42201");
    }

    @Test
    void importsComeOnceAndAfterTheirOwn() throws InvalidSchemaException {
        refer("left", "base", 1);
        refer("right", "base", 1);
        Schema top = new Schema(
                Schema.AVRO, "", List.of(new Reference("l", "left", 1), new Reference("r", "right", 1)), Contract.NONE);

        Source source = Imports.sourceOf(
                top, ".", key -> registry.registry().catalog().version(key).map(Version::schema));

        assertThat(source.imports()).extracting(Source.Import::name).containsExactly("to-base", "l", "r");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "[1]", "[{'name':'b','subject':'base'}]"})
    void malformedReferencesAreRefusedWithTheirForm(String references) {
        assertThat(registry.json("POST /subjects/user/versions", "{'schema':'a','references':" + references + "}"))
                .containsEntry(
                        "message",
                        "Invalid schema: its references must be a list of objects with name, subject and version, which is a number");
    }

    @Test
    void aChainOfReferencesHasALimit() {
        String target = "base";
        for (int link = 0; link < Limits.NESTING_MAX; link++) {
            assertThat(refer("link" + link, target, 1)).endsWith("/1");
            target = "link" + link;
        }

        assertThat(refer("last", target, 1)).isEqualTo("42209");
    }
}
