package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a console without {@code ottla.schemas.listener} shows bytes, and loads no class for schemas. */
@Timeout(240)
@Tag("long")
class WithoutRegistryTest {
    /** The few classes by which the registry checks its keys, and waits for its first use. */
    private static final String ENTRANCES =
            ".*[.](SchemasFeature|SchemasKeys|SchemaPart|SchemaValidator|RegistryPort)\\b.*";

    /** Uses the console, in a process of its own. */
    static final class Visit {
        private Visit() {}

        public static void main(String[] args) throws Exception {
            try (Ottla broker = Ottla.start(Settings.builder()
                    .temporaryData()
                    .set("listeners", "PLAINTEXT://localhost:0")
                    .set("ottla.console.listener", ":0")
                    .set("ottla.console.writes", "all")
                    .build())) {
                ConsoleUser user = ConsoleUser.of(broker);
                user.apply("topics", user.preview("topics", "{'name':'orders'}").body());
                user.await("/api/topics/orders", "'leader':1");
                user.post("/api/topics/orders/messages?key=k", "\0\0\0\0\1id");

                assertThat(user.await("/api/topics/orders/messages?find=id", "'offset':0,'time'"))
                        .doesNotContain("decoded");
                assertThat(user.get("/api/topics/orders/messages?find=none").statusCode())
                        .isEqualTo(200);
                assertThat(user.get("/api/topics/orders/hot").statusCode()).isEqualTo(200);
                assertThat(user.get("/api/subjects").body()).contains("set ottla.schemas.listener");
            }
        }
    }

    @Test
    void noClassForSchemasOrSingleSignOnIsLoaded(@TempDir Path folder) throws Exception {
        Process visit = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Xlog:class+load:file=" + folder.resolve("classes"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Visit.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start();
        try {
            assertThat(visit.waitFor())
                    .as(Files.readString(folder.resolve("output")))
                    .isZero();
        } finally {
            visit.destroyForcibly();
        }

        assertThat(Files.readAllLines(folder.resolve("classes")))
                .noneMatch(line -> line.matches(".*] (com[.]nimbusds|\\S*[.]console[.]oidc)[.].*"))
                .filteredOn(line -> !line.matches(ENTRANCES))
                .filteredOn(line -> line.matches(".*] io[.]ottla[.]((broker[.])?schemas[.]|\\S*[.]MessagePage ).*"))
                .singleElement()
                .asString()
                .contains("MessagePage");
    }
}
