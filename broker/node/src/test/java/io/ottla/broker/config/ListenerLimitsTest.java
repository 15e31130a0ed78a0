package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.ServerSettings;
import io.ottla.broker.node.NodeConfigs;
import io.ottla.controller.configdef.BrokerConfigs;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that the settings can limit the connections to one listener, or from one address. */
class ListenerLimitsTest {
    private final BrokerConfigs file = NodeConfigs.builder()
            .set("listener.name.inside.max.connections", "5")
            .set("listener.name.outside.max.connections", "6")
            .set("listener.name.outside.max.connection.creation.rate", "7")
            .build()
            .configs();

    @Test
    void limitsAreReadFromTheFile() {
        assertThat(ConnectionLimits.of(file).ofListeners())
                .isEqualTo(new ServerSettings.ListenerLimits(Map.of("inside", 5, "outside", 6), Map.of("outside", 7)));
    }

    @Test
    void dynamicLimitsOverrideTheFile() {
        BrokerConfigs changed = file.withDynamicOfThis(Map.of("listener.name.inside.max.connections", "8"));
        assertThat(ConnectionLimits.of(changed).ofListeners().max()).isEqualTo(Map.of("inside", 8, "outside", 6));
    }

    @Test
    void aLimitForAnAddressMayBeAnyNumber() {
        BrokerConfigs configs = NodeConfigs.builder()
                .set("max.connections.per.ip.overrides", "10.0.0.7:2147483647, [::1]:5")
                .build()
                .configs();

        assertThat(ConnectionLimits.of(configs).maxPerIpOverrides())
                .isEqualTo(Map.of("10.0.0.7", Integer.MAX_VALUE, "::1", 5));
    }

    @Test
    void aKeyWithoutAListenerNameIsIgnored() {
        BrokerConfigs changed = file.withDynamicOfThis(Map.of("listener.name.max.connections", "8"));
        assertThat(ConnectionLimits.of(changed)).isEqualTo(ConnectionLimits.of(file));
    }
}
