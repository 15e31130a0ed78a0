package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** Which nodes get Ottla's defaults, and which Kafka's. The effect of each default is tested with its feature. */
class SafeDefaultsTest {

    @Test
    void anUnknownChoiceStopsTheStart() {
        assertThatThrownBy(Settings.builder().set("ottla.defaults", "kafak")::build)
                .isInstanceOf(SettingsException.class)
                .hasMessageContainingAll("ottla.defaults", "kafak", "ottla or kafka");
    }
}
