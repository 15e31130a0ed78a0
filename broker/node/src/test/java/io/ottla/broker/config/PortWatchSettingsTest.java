package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.node.NodeConfigs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests whether a node watches the ports of other nodes, and which listener of brokers. */
class PortWatchSettingsTest {
    private static final String KEY = "ottla.port.watch.enable";

    @Test
    void aBrokerWatchesItsOwnListenerBetweenBrokers() {
        assertThat(PortWatchSettings.of(NodeConfigs.builder().build()))
                .isEqualTo(new PortWatchSettings(true, "PLAINTEXT"));
    }

    @Test
    void aControllerKnowsThatListenerOnlyFromItsSettings() {
        NodeConfig.Builder controller = NodeConfigs.builder()
                .set("process.roles", "controller")
                .set("listeners", "CONTROLLER://localhost:9093")
                .set("controller.quorum.voters", "1@localhost:9093");
        assertThat(PortWatchSettings.of(controller.build()).brokerListener()).isEmpty();

        controller.set("inter.broker.listener.name", "internal");
        assertThat(PortWatchSettings.of(controller.build()).brokerListener()).isEqualTo("INTERNAL");
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "FALSE "})
    void theWatchesCanBeTurnedOff(String value) {
        NodeConfig settings = NodeConfigs.builder().set(KEY, value).build();

        assertThat(PortWatchSettings.of(settings).isEnabled()).isFalse();
    }

    @Test
    void anotherValueIsRefusedByName() {
        assertThatThrownBy(() -> NodeConfigs.builder().set(KEY, "never").build())
                .hasMessageContainingAll(KEY, "true or false");
    }
}
