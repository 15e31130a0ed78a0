package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.node.NodeConfigs;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which nodes get Ottla's defaults, and which Kafka's. The effect of each default is tested with its feature. */
class SafeDefaultsTest {

    private static final String FLUSH = "ottla.acks.all.flush.enable";

    @Test
    void aNodeHasOttlasDefaultsUnlessItsSettingsHaveTheKey() {
        assertThat(keysOf(NodeConfigs.builder())).containsEntry(FLUSH, "true");
        assertThat(keysOf(NodeConfigs.builder().set(FLUSH, "false"))).containsEntry(FLUSH, "false");
    }

    @Test
    void theSwitchLeavesThemAllOut() {
        assertThat(keysOf(NodeConfigs.builder().set("ottla.defaults", "kafka")).keySet())
                .doesNotContainAnyElementsOf(keysOfTable());
    }

    @Test
    void aBrokerOnTemporaryDataHasKafkasUnlessItAsks() {
        assertThat(keysOf(NodeConfigs.builder().temporaryData())).doesNotContainKey(FLUSH);
        assertThat(keysOf(NodeConfigs.builder().temporaryData().set("ottla.defaults", "ottla")))
                .containsEntry(FLUSH, "true");
    }

    @Test
    void anUnknownChoiceStopsTheStart() {
        assertThatThrownBy(NodeConfigs.builder().set("ottla.defaults", "kafak")::build)
                .isInstanceOf(SettingsException.class)
                .hasMessageContainingAll("ottla.defaults", "kafak", "ottla or kafka");
    }

    private static List<String> keysOfTable() {
        return SafeDefaults.inForce(Map.of()).stream()
                .map(SafeDefaults.Row::key)
                .toList();
    }

    private static Map<String, String> keysOf(NodeConfig.Builder builder) {
        NodeConfig settings = builder.build();
        if (settings.storage().deleteOnClose()) {
            assertThat(settings.storage().metadataLogDir().toFile().delete()).isTrue();
        }
        return settings.configs().given();
    }
}
