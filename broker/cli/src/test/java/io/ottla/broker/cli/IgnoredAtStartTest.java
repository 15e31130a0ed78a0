package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.net.LogLines;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that {@code ottla start} tells of the settings that it does not use, such as those of a fallback file. */
class IgnoredAtStartTest {
    private static final Path OF_IMAGE = Path.of("../../package/image/root/etc/kafka/docker/server.properties");
    private static final String AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    @TempDir
    private Path folder;

    /** @param error empty if the node has started */
    private record Start(String error, List<String> warnings) {}

    private static final Start QUIET = new Start("", List.of());

    private record NoNode() implements Program.Running {
        @Override
        public List<Endpoint> endpoints() {
            return List.of();
        }

        @Override
        public void close() {
            // Nothing was opened.
        }
    }

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("server.properties"), text);
    }

    /** @param variable such as {@code KAFKA_NUM_PARTITIONS=3} */
    private Start start(String variable, Object... options) {
        String[] pair = variable.split("=", 2);
        String[] args = Stream.concat(Stream.of("start", "--data", folder.resolve("data")), Stream.of(options))
                .map(Object::toString)
                .toArray(String[]::new);
        var err = new ByteArrayOutputStream();
        var program = new Program(
                settings -> new NoNode(),
                Map.of(pair[0], pair[1]),
                new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        try (LogLines log = new LogLines(Program.class.getName())) {
            Program.Outcome unused = program.run(Instant.now(), args);
            return new Start(err.toString(StandardCharsets.UTF_8), log.warnings());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "KAFKA_NUM_PARTITIONS=3, authorizer.class.name, " + AUTHORIZER,
        "KAFKA_NUM_PARTITIONS=3, create.topic.policy.class.name, com.example.Policy",
        "KAFKA_LISTENERS=PLAINTEXT://:9092, listener.security.protocol.map, PLAINTEXT:SASL_SSL",
        "'KAFKA_PROCESS_ROLES=broker,controller', listeners, SASL_SSL://:9092",
        "KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://localhost:9092, listeners, PLAINTEXT://localhost:9092"
    })
    void anIgnoredKeyThatRestrictsAccessStopsTheStart(String variable, String key, String value) throws IOException {
        Path fallback = file(key + "=" + value + "\n");

        assertThat(start(variable, "--environment", fallback).error())
                .startsWith("ottla: " + fallback + ", line 1: " + key + " would be ignored")
                .contains("--config");
    }

    @Test
    void anIgnoredKeyOfTlsStopsTheStartOfANodeWithTls() throws IOException {
        Path fallback = file("listeners=SSL://:9093\nssl.client.auth=required\n");

        assertThat(start(
                                "KAFKA_SSL_KEYSTORE_LOCATION=node.p12",
                                "--environment",
                                fallback,
                                "--set",
                                "ssl.keystore.password=secret")
                        .error())
                .contains("line 2: ssl.client.auth would be ignored");
    }

    @Test
    void aKeyThatAnotherSourceSetsIsNotMissed() throws IOException {
        Path fallback = file("authorizer.class.name=" + AUTHORIZER + "\n");

        assertThat(start("KAFKA_AUTHORIZER_CLASS_NAME=" + AUTHORIZER, "--environment", fallback))
                .isEqualTo(QUIET);
        assertThat(start("KAFKA_NUM_PARTITIONS=3", "--environment", fallback, "--config", fallback))
                .isEqualTo(QUIET);
    }

    /** The node has no listener with TLS, and no super users mean fewer rights. */
    @Test
    void otherIgnoredKeysCauseAWarning() throws IOException {
        Path fallback = file("""
                log.retention.hours=1
                super.users=User:admin
                ssl.client.auth=required
                listeners=PLAINTEXT://:9092,SSL://:9093
                listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SSL:SSL
                """);

        Start start = start("KAFKA_PROCESS_ROLES=broker,controller", "--environment", fallback);

        assertThat(start.error()).isEmpty();
        assertThat(start.warnings())
                .singleElement()
                .asString()
                .contains(fallback.toString(), "log.retention.hours, super.users, ssl.client.auth");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KAFKA_OPTS=-Da=b",
                "KAFKA_NUM_PARTITIONS=3",
                "KAFKA_BROKER_ID=2",
                "KAFKA_LOG_DIR=/elsewhere",
                "KAFKA_PROCESS_ROLES=broker,controller",
                "KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://outside:19092"
            })
    void theFileOfTheImageCausesNoMessage(String variable) {
        assertThat(start(variable, "--environment", OF_IMAGE)).isEqualTo(QUIET);
    }

    @Test
    void aControllerListenerWithoutAQuorumCausesAWarning() throws IOException {
        Path config = file("listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093\n");

        assertThat(start("A=b", "--config", config).warnings())
                .singleElement()
                .asString()
                .contains("CONTROLLER stays closed", "controller.quorum.bootstrap.servers");
        assertThat(start("A=b", "--config", config, "--set", "controller.quorum.bootstrap.servers=localhost:9093"))
                .isEqualTo(QUIET);
    }
}
