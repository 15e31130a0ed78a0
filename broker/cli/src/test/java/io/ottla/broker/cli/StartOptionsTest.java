package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.FormatSettings;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.monitoring.prometheus.MetricsKeys;
import io.ottla.broker.node.NodeConfigs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the precedence of files, environment variables and options. In the tests, {@code fallback} is the file that the
 * option {@code environment} names. Such a file comes with a container image, and has default values.
 */
class StartOptionsTest {
    private static final String SOME_ID = "4L6g3nShT-eMCtK--X86sw";

    @TempDir
    Path folder;

    private Path file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private static StartOptions options(Optional<Path> config, Path environment, Map<String, String> set) {
        return new StartOptions(config, Optional.of(environment), Optional.empty(), Optional.empty(), set);
    }

    /** A full disk can leave an empty settings file. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "# node.id=7\n# log.dirs=/data\n",
                "# all in one line node.id=7 log.dirs=/data",
                "- node.id=7\n- a=b\n"
            })
    void aStartFromAFileAloneNeedsAKnownKey(String text) throws IOException {
        Path file = file("server.properties", text);
        StartOptions alone =
                new StartOptions(Optional.of(file), Optional.empty(), Optional.empty(), Optional.empty(), Map.of());
        StartOptions withData =
                new StartOptions(Optional.of(file), Optional.empty(), Optional.of(folder), Optional.empty(), Map.of());

        assertThatThrownBy(() -> alone.settings(Map.of()))
                .isInstanceOf(SettingsException.class)
                .hasMessage(file + " sets no key that Ottla knows; restore the file, or start without --config");
        assertThatThrownBy(() -> withData.settings(Map.of())).hasMessageContaining("sets no key");
        assertThatThrownBy(() -> byFile(file, Map.of("num.partitions", "3"))).hasMessageContaining("sets no key");
        assertThat(byFile(file, Map.of("log.dirs", folder.toString())).storage().logDirs())
                .containsExactly(folder);
    }

    private static NodeConfig byFile(Path file, Map<String, String> set) {
        return new StartOptions(Optional.of(file), Optional.empty(), Optional.empty(), Optional.empty(), set)
                .settings(Map.of());
    }

    private static String boundHost(NodeConfig settings) {
        return settings.network().listeners().getFirst().host();
    }

    @Test
    void aFileChangesOnlyTheKeysThatItNames() throws IOException {
        Path file = file("server.properties", "num.partitions=3\n");
        Map<String, String> expected =
                new HashMap<>(NodeConfigs.builder().build().configs().given());
        expected.put("num.partitions", "3");

        assertThat(byFile(file, Map.of()).configs().given()).isEqualTo(expected);
        assertThat(FormatSettings.read(file).logDirs())
                .containsExactly(Path.of("data").toAbsolutePath());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "process.roles=broker\ncontroller.quorum.voters=2@two:9093",
                "advertised.listeners=PLAINTEXT://one:9092"
            })
    void aNodeThatOtherMachinesMustReachListensOnAllInterfaces(String text) throws IOException {
        assertThat(boundHost(byFile(file("server.properties", text), Map.of()))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KAFKA_NUM_PARTITIONS=3",
                "KAFKA_PROCESS_ROLES=broker,controller",
                "KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://localhost:9092"
            })
    void variablesOpenASingleNodeOnlyInAnImage(String variable) throws IOException {
        Map<String, String> variables = Map.of(variable.split("=", 2)[0], variable.split("=", 2)[1]);
        Path ofImage = file("image", "listeners=PLAINTEXT://:9092,CONTROLLER://:9093\n");

        assertThat(boundHost(options(Optional.empty(), ofImage, Map.of()).settings(variables)))
                .isEmpty();
        assertThat(boundHost(
                        options(Optional.empty(), file("none", ""), Map.of()).settings(variables)))
                .isEqualTo("localhost");
    }

    @Test
    void variablesOverrideTheFileAndOptionsOverrideVariables() throws IOException {
        Optional<Path> config = Optional.of(file("given", "num.partitions=2\nnode.id=7\nbroker.rack=file\n"));
        Path fallback = file("fallback", "num.partitions=9\ndefault.replication.factor=1\n");
        Map<String, String> variables = Map.of(
                "KAFKA_NUM_PARTITIONS", "3",
                "KAFKA_BROKER_RACK", "variable",
                "KAFKA_OTTLA_METRICS_LISTENER", "0.0.0.0:9404");

        NodeConfig settings =
                options(config, fallback, Map.of("broker.rack", "option")).settings(variables);

        assertThat(settings.node().nodeId()).isEqualTo(7);
        assertThat(settings.broker().defaultPartitions()).isEqualTo(3);
        assertThat(settings.node().rack()).contains("option");
        assertThat(MetricsKeys.address(settings)).contains(new Endpoint("0.0.0.0", 9404));
    }

    @Test
    void theFallbackAppliesOnlyWhileNothingElseSetsAKey() throws IOException {
        Path fallback = file("fallback", "num.partitions=9\nnode.id=4\n");

        NodeConfig nothingGiven = options(Optional.of(file("empty", "")), fallback, Map.of())
                .settings(Map.of("KAFKA_OPTS", "-Da=b", "CLUSTER_ID", SOME_ID));
        NodeConfig oneGiven = options(Optional.empty(), fallback, Map.of()).settings(Map.of("KAFKA_NODE_ID", "5"));

        assertThat(nothingGiven.broker().defaultPartitions()).isEqualTo(9);
        assertThat(nothingGiven.node().newClusterId()).contains(SOME_ID);
        assertThat(oneGiven.node().nodeId()).isEqualTo(5);
        assertThat(oneGiven.broker().defaultPartitions()).isEqualTo(1);
        assertThat(oneGiven.node().newClusterId()).isEmpty();
    }

    /** Only the file that comes with an image can know which ports a container publishes. */
    @Test
    void theFallbacksAddressesApplyWhileNoOthersAreSet() throws IOException {
        Path fallback =
                file("fallback", "listeners=PLAINTEXT://:9092\nadvertised.listeners=PLAINTEXT://outside:9092\n");
        StartOptions options = options(Optional.empty(), fallback, Map.of());

        NodeConfig oneGiven = options.settings(Map.of("KAFKA_NUM_PARTITIONS", "3"));
        NodeConfig addressGiven = options.settings(Map.of("KAFKA_LISTENERS", "PLAINTEXT://inside:9092"));

        assertThat(oneGiven.network().listeners().getFirst().advertised()).contains(new Endpoint("outside", 9092));
        assertThat(addressGiven.network().listeners().getFirst().advertised()).isEmpty();
    }

    /** Most containers have a volume where the image keeps its data, and set nothing else. */
    @Test
    void theFallbacksDataFolderAppliesWhileNoOtherIsSet() throws IOException {
        Path fallback = file("fallback", "log.dirs=/volume\n");
        StartOptions options = options(Optional.empty(), fallback, Map.of());

        NodeConfig oneGiven = options.settings(Map.of("KAFKA_PROCESS_ROLES", "broker,controller"));
        NodeConfig folderGiven = options.settings(Map.of("KAFKA_LOG_DIR", "/elsewhere"));

        assertThat(oneGiven.storage().logDirs()).containsExactly(Path.of("/volume"));
        assertThat(folderGiven.storage().logDirs()).containsExactly(Path.of("/elsewhere"));
    }

    @Test
    void aFileThatDescribesTheWholeNodeReplacesTheOtherKeysOfTheFallback() throws IOException {
        Path fallback = file("fallback", "num.partitions=9\n");
        Optional<Path> config = Optional.of(file("given", "process.roles=broker,controller\n"));

        NodeConfig settings = options(config, fallback, Map.of()).settings(Map.of());

        assertThat(settings.broker().defaultPartitions()).isEqualTo(1);
    }

    /** If a service is named kafka, Kubernetes sets {@code KAFKA_PORT}, which is no setting of Ottla. */
    @Test
    void theFallbackAppliesDespiteUnrelatedVariables() throws IOException {
        Path fallback = file("fallback", "num.partitions=9\n");
        Map<String, String> variables = Map.of(
                "KAFKA_HOME", "/opt/kafka",
                "KAFKA_PORT", "tcp://10.0.0.1:9092",
                "KAFKA_SERVICE_HOST", "10.0.0.1");

        NodeConfig settings = options(Optional.empty(), fallback, Map.of()).settings(variables);

        assertThat(settings.broker().defaultPartitions()).isEqualTo(9);
        assertThat(settings.warnings())
                .containsExactly("unknown keys are ignored: port (KAFKA_PORT), service.host (KAFKA_SERVICE_HOST)");
    }

    @Test
    void aFileOfVariablesAppliesBesideThoseOfTheProcess() throws IOException {
        Path file = file(
                "my.env",
                "CLUSTER_ID=" + SOME_ID + "\r\nexport KAFKA_NUM_PARTITIONS=\"9\"\r\nKAFKA_CFG_BROKER_RACK='R 1'\r\n");

        NodeConfig settings = options(Optional.empty(), file, Map.of()).settings(Map.of("KAFKA_NODE_ID", "5"));

        assertThat(settings.broker().defaultPartitions()).isEqualTo(9);
        assertThat(settings.node().rack()).contains("R 1");
        assertThat(settings.node().nodeId()).isEqualTo(5);
        assertThat(settings.node().newClusterId()).contains(SOME_ID);
    }

    /** Hours from an option replace milliseconds from the file. In Kafka, {@code log.retention.ms} would win. */
    @Test
    void aLaterSourceAlsoOverridesSynonymsOfItsKeys() throws IOException {
        Optional<Path> config =
                Optional.of(file("given", "log.retention.ms=1000\nlog.dirs=/one,/two\nnum.partitions=2\n"));
        StartOptions options = new StartOptions(
                config,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Map.of("log.retention.hours", "1", "log.dir", "/three"));

        NodeConfig settings = options.settings(Map.of());

        assertThat(settings.configs().topicValues(Map.of()).longValue("retention.ms"))
                .isEqualTo(3_600_000);
        assertThat(settings.storage().logDirs()).containsExactly(Path.of("/three"));
        assertThat(settings.broker().defaultPartitions()).isEqualTo(2);
    }

    /** Decoding the second id and encoding it again would change its last letter. */
    @ParameterizedTest
    @ValueSource(strings = {"mine", "MkU3OEVBNTcwNTJENDM2Qk"})
    void theClusterIdIsKeptAsGiven(String id) throws IOException {
        StartOptions options = options(Optional.empty(), file("fallback", ""), Map.of());

        assertThat(options.settings(Map.of("CLUSTER_ID", id)).node().newClusterId())
                .contains(id);
    }
}
