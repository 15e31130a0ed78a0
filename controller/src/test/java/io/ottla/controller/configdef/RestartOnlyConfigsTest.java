package io.ottla.controller.configdef;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests keys that Kafka lets clients change, but that a running Ottla does not read again. */
class RestartOnlyConfigsTest {
    private static final String MECHANISMS = "listener.name.ext.sasl.enabled.mechanisms";

    private final BrokerConfigs current = BrokerConfigs.of(file());

    private static Map<String, String> file() {
        Map<String, String> file = new HashMap<>(ReferenceBroker.MINIMAL);
        file.put(MECHANISMS, "PLAIN");
        return file;
    }

    @ParameterizedTest
    @CsvSource({
        "listeners, 'PLAINTEXT://localhost:9094,CONTROLLER://localhost:9093'",
        "config.providers, file",
        "sasl.enabled.mechanisms, PLAIN",
        "listener.name.ext.sasl.enabled.mechanisms, SCRAM-SHA-256",
        "listener.name.ext.plain.sasl.jaas.config, b",
        "ottla.state.max.bytes, 9000000",
        "ottla.console.writes, none",
        "ottla.balance.bytes.per.second, 50000000",
    })
    void aChangeWithoutEffectIsRefused(String name, String value) {
        assertThatThrownBy(() -> DynamicBrokerCheck.check(Map.of(name, value), true, current))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessage(name + " cannot be changed while the broker runs. Edit the broker's file and restart it");
    }

    @ParameterizedTest
    @CsvSource({"ottla.client.rack.range", "ottla.rack.ranges", "ottla.client.zone.ranges"})
    void aMisspelledKeyForRacksIsNotSentToTheFile(String name) {
        assertThatThrownBy(() -> DynamicBrokerCheck.check(Map.of(name, "10.0.0.0/8:a"), true, current))
                .hasMessage("there is no key " + name + "; did you mean ottla.client.rack.ranges?");
    }

    @Test
    void theMarksOfBalancingCanBeSet() {
        Map<String, String> marks = Map.of("ottla.balance.cordoned", "true", "ottla.balance.drained.4", "true");

        assertThatCode(() -> DynamicBrokerCheck.check(marks, true, current)).doesNotThrowAnyException();
    }

    @Test
    void aStoredRestartOnlyKeyDoesNotBlockChangesOfOtherKeys() {
        BrokerConfigs stored = current.withDynamicOfThis(Map.of(MECHANISMS, "SCRAM-SHA-256"));

        assertThatCode(() -> {
                    DynamicBrokerCheck.check(
                            Map.of(MECHANISMS, "SCRAM-SHA-256", "log.retention.ms", "2000"), true, stored);
                    DynamicBrokerCheck.check(Map.of(), true, stored);
                })
                .doesNotThrowAnyException();
    }
}
