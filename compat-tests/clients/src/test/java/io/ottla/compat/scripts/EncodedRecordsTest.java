package io.ottla.compat.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.compat.Installation;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Confluent's Python client decodes random keys and values: those that {@code produce --encode} and the console have
 * written, and those that went from {@code consume --decode} to {@code produce --encode}. {@code ottla schemas} registers
 * their files.
 *
 * <p>The script gets the addresses of the broker, the registry and the console, the launcher, the ending of a format's
 * files, and the seed.
 */
@Tag("long")
@Timeout(400)
class EncodedRecordsTest {
    private static final Path CLIENTS = Installation.root().resolve("compat-tests/clients");

    private static Target broker;
    private static String registry;
    private static String console;

    @BeforeAll
    static void start(@TempDir Path folder) {
        List<Integer> ports = FreePorts.pick(2);
        registry = "localhost:" + ports.getFirst();
        console = "localhost:" + ports.getLast();
        broker = TargetKind.OTTLA.create(TargetSettings.in(folder)
                .with("ottla.schemas.listener", registry)
                .with("ottla.console.listener", console));
        broker.start();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"avsc", "proto", "json"})
    void pythonReadsWhatWasEncoded(String ending) {
        assumeTrue(
                Files.exists(CLIENTS.resolve("schemas/target/installed")),
                "confluent-kafka is not installed here; compat-tests/run installs it");
        String seed = System.getProperty("ottla.seed", "1");
        List<String> command = List.of(
                "env",
                "OTTLA_JAVA_HOME=" + System.getProperty("java.home"),
                CLIENTS.resolve("schemas/target/python/bin/python").toString(),
                CLIENTS.resolve("python/confluent_encoded.py").toString(),
                broker.bootstrap(),
                "http://" + registry,
                "http://" + console,
                Installation.ottlaHome().resolve("bin/ottla").toString(),
                ending,
                seed);

        ToolResult result = ToolProcess.run(command, null, Duration.ofMinutes(5));

        assertThat(result.lines()).as("seed %s: %s", seed, result.errors()).containsExactly("read 600 records");
    }
}
