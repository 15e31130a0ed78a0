package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Listener;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.SettingsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a variable such as {@code ${env:RACK}} is replaced by the value from a config provider. No message may
 * show this value.
 */
class VariablesTest {
    private static final String ENV = "org.apache.kafka.common.config.provider.EnvVarConfigProvider";
    private static final String ENABLED = "config.providers=env\nconfig.providers.env.class=" + ENV + "\n";

    @TempDir
    private Path folder;

    private NodeConfig settings(String file, Map<String, String> set, Map<String, String> environment)
            throws IOException {
        Path config = Files.writeString(folder.resolve("server.properties"), file);
        return new StartOptions(Optional.of(config), Optional.empty(), Optional.empty(), Optional.empty(), set)
                .settings(environment);
    }

    @Test
    void variablesInAFileAndAnOptionAreReplaced() throws IOException {
        NodeConfig settings = settings(
                ENABLED + "num.partitions=${env:PARTITIONS}\n",
                Map.of("broker.rack", "rack-${env:RACK}"),
                Map.of("PARTITIONS", "7", "RACK", "b"));

        assertThat(settings.broker().defaultPartitions()).isEqualTo(7);
        assertThat(settings.node().rack()).contains("rack-b");
        assertThat(settings.warnings()).isEmpty();
    }

    @Test
    void variablesInTheEnvironmentOfAContainerAreReplaced() throws IOException {
        Path defaults = Files.createFile(folder.resolve("defaults"));
        Map<String, String> environment = new HashMap<>(Map.of(
                "KAFKA_CONFIG_PROVIDERS", "env",
                "KAFKA_CONFIG_PROVIDERS_ENV_CLASS", ENV,
                "KAFKA_CONFIG_PROVIDERS_ENV_PARAM_ALLOWLIST_PATTERN", "MY_.*",
                "KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://${env:MY_HOST}:9095",
                "MY_HOST", "broker.example"));
        StartOptions options =
                new StartOptions(Optional.empty(), Optional.of(defaults), Optional.empty(), Optional.empty(), Map.of());

        Listener listener = options.settings(environment).network().listeners().getFirst();
        assertThat(listener.advertised()).contains(new Endpoint("broker.example", 9095));
        assertThat(listener.port()).isEqualTo(9095);
        assertThat(listener.host()).isEmpty();
    }

    @Test
    void aMissingValueIsReportedWithItsPlace() {
        assertThatThrownBy(() -> settings(ENABLED + "ssl.key.password=${env:NONE}\n", Map.of(), Map.of()))
                .isInstanceOf(SettingsException.class)
                .hasMessage(folder.resolve("server.properties")
                        + ", line 3: no value for ssl.key.password: provider env finds no environment variable NONE");
    }

    /** The value may be a password that was put into the wrong line. */
    @Test
    void aWrongValueIsNotShown() {
        for (String key :
                new String[] {"num.partitions", "log.cleanup.policy", "ottla.metrics.listener", "listeners"}) {
            assertThatThrownBy(() ->
                            settings(ENABLED + key + "=${env:SECRET}\n", Map.of(), Map.of("SECRET", "secret-text")))
                    .hasMessageContaining(
                            ", line 3: wrong value for " + key + ": the value of ${env:SECRET} (allowed: ")
                    .hasMessageNotContaining("secret-text");
        }
    }

    @Test
    void withoutAProviderVariablesAreNotReplaced() throws IOException {
        assertThat(settings("broker.rack=${env:RACK}\n", Map.of(), Map.of("RACK", "b"))
                        .node()
                        .rack())
                .contains("${env:RACK}");
    }
}
