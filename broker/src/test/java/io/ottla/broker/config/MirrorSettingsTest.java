package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MirrorSettingsTest {
    private static final String OLD = "ottla.mirror.old.";

    private static Settings read(Map<String, String> keys) {
        return Settings.builder(keys).set("log.dirs", "/data").build();
    }

    @Test
    void aSourceHasTheKeysOfAClient() {
        Settings settings = read(Map.of(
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
                .contains("unknown key " + OLD + "session.timeout.ms");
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
