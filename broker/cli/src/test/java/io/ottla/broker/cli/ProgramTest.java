package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cli.Program.Outcome;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.schemas.SchemasKeys;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the output and the exit codes of {@code bin/ottla}. */
class ProgramTest {

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final AtomicReference<NodeConfig> started = new AtomicReference<>();
    private Map<String, String> environment = Map.of();

    private Outcome run(Program.Starter starter, String... args) {
        PrintStream outStream = new PrintStream(out, true, StandardCharsets.UTF_8);
        PrintStream errStream = new PrintStream(err, true, StandardCharsets.UTF_8);
        return new Program(starter, environment, outStream, errStream).run(Instant.now(), args);
    }

    private Program.Running serve(NodeConfig settings) {
        started.set(settings);
        return new Program.Running() {
            @Override
            public List<Endpoint> endpoints() {
                return List.of(new Endpoint("localhost", 19092), new Endpoint("::1", 19092));
            }

            @Override
            public void close() {
                // Nothing was opened.
            }
        };
    }

    @Test
    void aBrokerThatIsReadyIsReportedInOneLine() {
        Path folder = Path.of("/somewhere/else").toAbsolutePath();
        Outcome outcome = run(this::serve, "start", "--data", folder.toString(), "--set", "num.partitions=3");
        assertThat(outcome).isInstanceOf(Outcome.Serving.class);
        assertThat(out.toString(StandardCharsets.UTF_8))
                .matches("Ottla \\S+ ready at localhost:19092, \\[::1]:19092, data in " + folder + ", in \\d+ ms\\R");
        assertThat(err.size()).isZero();
        assertThat(started.get().broker().defaultPartitions()).isEqualTo(3);
    }

    @Test
    void theReadyLineTellsIfOtherMachinesCanConnect() {
        run(this::serve, "start", "--set", "listeners=PLAINTEXT://:19092");

        assertThat(out.toString(StandardCharsets.UTF_8)).contains(", listening on all interfaces, data in ");
    }

    @Test
    void withJsonStandardOutputHasOnlyTheAddresses() {
        run(this::serve, "start", "--json");

        assertThat(out.toString(StandardCharsets.UTF_8))
                .isEqualToIgnoringNewLines(
                        "{\"node\":1,\"addresses\":[\"localhost:19092\",\"[::1]:19092\"],\"console\":null,\"schemaRegistryUrl\":null,"
                                + "\"testControl\":null,\"metrics\":null,\"process\":"
                                + ProcessHandle.current().pid() + "}");
        assertThat(err.toString(StandardCharsets.UTF_8)).contains(" ready at ");
    }

    @Test
    void theReadyLineNamesTheConsoleAndTheSchemaRegistry() {
        Program.Running withConsole = new Program.Running() {
            @Override
            public List<Endpoint> endpoints() {
                return List.of(new Endpoint("localhost", 19092));
            }

            @Override
            public Optional<Endpoint> console() {
                return Optional.of(new Endpoint("localhost", 9405));
            }

            @Override
            public Optional<String> schemaRegistryUrl() {
                return Optional.of("http://localhost:8081");
            }

            @Override
            public void close() {
                // Nothing was opened.
            }
        };
        run(settings -> withConsole, "start");
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains(
                        " ready at localhost:19092, console at http://localhost:9405, schema registry at http://localhost:8081, data in ");
        run(
                settings -> withConsole,
                "start",
                "--set",
                "listeners=SSL://localhost:19092",
                "--set",
                "ssl.keystore.location=keys.p12",
                "--set",
                "ottla.console.listener=:9405");
        assertThat(out.toString(StandardCharsets.UTF_8)).contains(", console at https://localhost:9405, ");
    }

    @ParameterizedTest
    @CsvSource({
        "--schemas, localhost:8081",
        "--schemas --listen 0.0.0.0:19092 --set advertised.listeners=PLAINTEXT://here:19092, localhost:8081",
        "--schemas 18081, localhost:18081",
        "--set ottla.schemas.listener=0.0.0.0:1 --schemas, 0.0.0.0:1"
    })
    void theSchemaRegistryServesThisMachineUnlessItsKeySaysMore(String options, String address) {
        run(this::serve, ("start " + options).split(" ", -1));

        assertThat(SchemasKeys.address(started.get())).isEqualTo(Endpoint.parse(address));
    }

    /** Scripts that start Kafka's images wait for one of these messages. */
    @Test
    void withTheEnvironmentOptionKafkasMessageIsPrintedToo(@TempDir Path folder) throws IOException {
        Path fallback = Files.createFile(folder.resolve("server.properties"));
        environment = Map.of("KAFKA_NUM_PARTITIONS", "3", "KAFKA_LISTENERS", "PLAINTEXT://:19092");
        Outcome outcome = run(this::serve, "start", "--environment", fallback.toString());
        assertThat(outcome).isInstanceOf(Outcome.Serving.class);
        assertThat(out.toString(StandardCharsets.UTF_8).lines().toList())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("Ottla "),
                        line -> assertThat(line).contains("Transitioning from RECOVERY to RUNNING"),
                        line -> assertThat(line).contains("[KafkaServer id=1] started", "Kafka Server started"));
        assertThat(started.get().broker().defaultPartitions()).isEqualTo(3);
    }

    @Test
    void withoutTheEnvironmentOptionVariablesAreIgnored() {
        environment = Map.of("KAFKA_NUM_PARTITIONS", "3");
        run(this::serve, "start");
        assertThat(started.get().broker().defaultPartitions()).isEqualTo(1);
        assertThat(out.toString(StandardCharsets.UTF_8)).hasLineCount(1);
    }

    @Test
    void aWrongSettingLeadsToExitCode2() {
        Outcome outcome = run(this::serve, "start", "--set", "num.partitions=none");
        assertThat(outcome).isEqualTo(new Outcome.Done(2));
        assertThat(err.toString(StandardCharsets.UTF_8))
                .isEqualToNormalizingNewlines(
                        "ottla: wrong value for num.partitions: \"none\" (allowed: a whole number, at least 1)\n");
        assertThat(started.get()).isNull();
    }

    @Test
    void aWrongOptionLeadsToExitCode2() {
        assertThat(run(this::serve, "begin")).isEqualTo(new Outcome.Done(2));
        assertThat(err.toString(StandardCharsets.UTF_8)).startsWith("ottla: ").hasLineCount(1);
    }

    @Test
    void aFailedStartLeadsToExitCode1() {
        Outcome outcome = run(
                settings -> {
                    throw new IllegalStateException("the port is taken\nby another program");
                },
                "start");
        assertThat(outcome).isEqualTo(new Outcome.Done(1));
        assertThat(err.toString(StandardCharsets.UTF_8))
                .startsWith("ottla: cannot start: the port is taken (")
                .hasLineCount(1);
    }

    @Test
    void helpAndVersionLeadToExitCode0() {
        assertThat(run(this::serve, "--version")).isEqualTo(new Outcome.Done(0));
        assertThat(out.toString(StandardCharsets.UTF_8)).startsWith("Ottla ").hasLineCount(1);
        assertThat(run(this::serve, "start", "--help")).isEqualTo(new Outcome.Done(0));
    }
}
