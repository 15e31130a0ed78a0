package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.mirror.MirrorSettings;
import io.ottla.broker.node.NodeConfigs;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MirrorSettingsTest {
    private static final String OLD = "ottla.mirror.old.";

    private static NodeConfig read(Map<String, String> keys) {
        return NodeConfigs.builder(keys).set("log.dirs", "/data").build();
    }

    @Test
    void aSourceHasTheKeysOfAClient() {
        NodeConfig settings = read(Map.of(
                OLD + "bootstrap.servers", "SASL_PLAINTEXT://one:9092, two:9093,",
                OLD + "security.protocol", "SASL_PLAINTEXT",
                OLD + "sasl.mechanism", "PLAIN",
                OLD + "sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"a\" password=\"b\";",
                OLD + "session.timeout.ms", "45000"));

        MirrorSettings source = MirrorSettings.of(settings.configs().given()).getFirst();

        assertThat(source.bootstrapServers()).containsExactly(new Endpoint("one", 9092), new Endpoint("two", 9093));
        assertThat(source.security().login()).isPresent();
        assertThat(settings.warnings())
                .singleElement()
                .asString()
                .contains("unknown key " + OLD + "session.timeout.ms", "a source has only");
    }

    @Test
    void aNameMeansTheSameInCapitals() {
        NodeConfig settings = NodeConfigs.builder(KafkaVariables.read(
                        Map.of("KAFKA_OTTLA_MIRROR_DC___1_BOOTSTRAP_SERVERS", "one:9092", "KAFKA_LOG_DIRS", "/data")))
                .set("ottla.mirror.DC-1.security.protocol", "SSL")
                .set("ottla.mirror.Dc-1.client.id", "pasted")
                .build();

        assertThat(MirrorSettings.of(settings.configs().given()))
                .singleElement()
                .satisfies(source -> {
                    assertThat(source.name()).isEqualTo("dc-1");
                    assertThat(source.security().tls()).isPresent();
                });
    }

    @ParameterizedTest
    @CsvSource({"KAFKA_OTTLA_MIRROR_DC_1_BOOTSTRAP_SERVERS", "KAFKA_OTTLA_MIRROR_BOOTSTRAP_SERVERS"})
    void aSourceNeedsANameWithoutDots(String variable) {
        GivenKeys keys = KafkaVariables.read(Map.of(variable, "one:9092", "KAFKA_LOG_DIRS", "/data"));

        assertThatThrownBy(() -> NodeConfigs.builder(keys).build())
                .hasMessageContainingAll(variable, "___ for a hyphen");
    }

    @ParameterizedTest
    @CsvSource({
        "sasl.jaas.config",
        "ssl.keystore.password",
        "ssl.keystore.key",
        "sasl.oauthbearer.client.credentials.client.secret"
    })
    void theSecretsOfASourceAreKnown(String key) {
        assertThat(Secrets.mayHave(OLD + key)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "bootstrap.servers, one, host:port",
        "security.protocol, TLS, PLAINTEXT",
        "security.protocl, SSL, could leave TLS off",
        "ssl.truststore.locaton, /a, unknown key ottla.mirror.old.ssl.truststore.locaton"
    })
    void aWrongValueStopsTheStart(String key, String value, String message) {
        Map<String, String> keys = new HashMap<>(Map.of(OLD + "bootstrap.servers", "one:9092"));
        keys.put(OLD + key, value);

        assertThatThrownBy(() -> read(keys))
                .isInstanceOf(SettingsException.class)
                .hasMessageContainingAll(OLD, message);
    }

    @Test
    void aSourceNeedsItsAddress() {
        assertThatThrownBy(() -> read(Map.of(OLD + "bootstrap.server", "one:9092")))
                .hasMessageContaining("lacks " + OLD + "bootstrap.servers");
    }
}
