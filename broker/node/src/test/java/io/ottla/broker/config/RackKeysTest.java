package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.node.NodeConfigs;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RackKeysTest {
    @TempDir
    private Path folder;

    private NodeConfig with(String key, String value) {
        return NodeConfigs.builder()
                .set("log.dir", folder.toString())
                .set(key, value)
                .build();
    }

    @Test
    void anEmptyRackIsNoRackAndCausesAWarning() {
        NodeConfig settings = with("broker.rack", "");

        assertThat(settings.node().rack()).isEmpty();
        assertThat(settings.warnings()).singleElement().asString().startsWith("broker.rack is empty");
    }

    @Test
    void wrongRangesStopTheStart() {
        assertThatThrownBy(() -> with("ottla.client.rack.ranges", "10.0.0.0/33:a"))
                .isInstanceOf(SettingsException.class)
                .hasMessageContainingAll("ottla.client.rack.ranges", "'10.0.0.0/33' is not a range");
    }

    @Test
    void rangesAtABrokerWithoutARackCauseAWarning() {
        assertThat(with("ottla.client.rack.ranges", "10.0.0.0/8:a").warnings())
                .containsExactly("ottla.client.rack.ranges is ignored, since this broker has no broker.rack");
    }
}
