package io.ottla.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.TargetKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Kafka module of Testcontainers for Node.js runs Ottla's image. */
@Cell(
        client = "Testcontainers for Node.js",
        version = "12.2.0",
        target = TargetKind.OTTLA,
        isLong = true,
        needs = NodeModuleTest.NODE)
class NodeModuleTest {
    static final String NODE = "compat-tests/image/node/node_modules/node";

    private static final Path ROOT = Path.of(System.getProperty("ottla.root"));
    private static final Pattern RUNNING = Pattern.compile("(?m)^running (\\S+) (\\S+)$");
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final String PASSWORD = "for-tests";

    @Test
    @DisplayName("in ZooKeeper mode")
    void theTagOfAReleaseServes(Engine engine) {
        try (Started broker = start(engine, Engine.AS_RELEASE)) {
            Clients.assertServes(broker.address());
        }
    }

    @Test
    @DisplayName("in KRaft mode")
    void theTagOfVersion8Serves(Engine engine) {
        try (Started broker = start(engine, Engine.AS_VERSION_8)) {
            Clients.assertServes(broker.address());
        }
    }

    @Test
    @DisplayName("in KRaft mode, with TLS and SCRAM")
    void theModulesUserLogsIn(Engine engine, @TempDir Path folder) throws Exception {
        String keys = folder.resolve("keys.p12").toString();
        Engine.Answer made = run(
                Path.of(System.getProperty("java.home"), "bin", "keytool"),
                "-genkeypair",
                "-keyalg",
                "RSA",
                "-dname",
                "CN=broker",
                "-ext",
                "san=ip:127.0.0.1",
                "-keystore",
                keys,
                "-storepass",
                PASSWORD);
        assertThat(made.exitCode()).as(made.text()).isZero();
        String login = "org.apache.kafka.common.security.scram.ScramLoginModule required username=ann password=\""
                + PASSWORD + "\";";

        try (Started broker = start(engine, Engine.AS_VERSION_8, keys, PASSWORD);
                Admin admin = Admin.create(Map.of(
                        "bootstrap.servers",
                        broker.address(),
                        "security.protocol",
                        "SASL_SSL",
                        "ssl.truststore.location",
                        keys,
                        "ssl.truststore.password",
                        PASSWORD,
                        "sasl.mechanism",
                        "SCRAM-SHA-512",
                        "sasl.jaas.config",
                        login))) {
            assertThat(admin.describeUserScramCredentials().users().get()).containsExactly("ann");
        }
    }

    private static Started start(Engine engine, String... arguments) {
        String[] script = Stream.concat(Stream.of(ROOT + "/compat-tests/image/node/start.mjs"), Stream.of(arguments))
                .toArray(String[]::new);
        String output = run(ROOT.resolve(NODE), script).text();
        // Like the module for Java, it may run its start script while it is still copying it.
        if (output.contains("sh: line 1: /tmp/testcontainers_start.sh: ") || output.contains("Text file busy")) {
            output = run(ROOT.resolve(NODE), script).text();
        }
        Matcher running = RUNNING.matcher(output);
        assertThat(running.find()).as(output).isTrue();
        return new Started(engine, running.group(1), running.group(2));
    }

    private static Engine.Answer run(Path program, String... arguments) {
        return Engine.command(
                Stream.concat(Stream.of(program.toString()), Stream.of(arguments))
                        .toList(),
                Map.of(),
                PATIENCE);
    }

    private record Started(Engine engine, String container, String address) implements AutoCloseable {
        @Override
        public void close() {
            // The module's shell ignores SIGTERM, for which the removal would wait.
            engine.run("kill", container);
            engine.run("rm", "--force", container);
        }
    }
}
