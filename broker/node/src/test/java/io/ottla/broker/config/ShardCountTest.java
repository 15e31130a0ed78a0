package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.node.NodeConfigs;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShardCountTest {
    @ParameterizedTest
    @CsvSource({"1, 1", "16, 16", "64, 16"})
    void theDefaultFollowsTheCoresUpToSixteen(int cores, int shards) {
        assertThat(OttlaKeys.shards(Map.of(), cores)).isEqualTo(shards);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 256})
    void aGivenNumberHolds(int shards) {
        assertThat(with(String.valueOf(shards)).broker().shards()).isEqualTo(shards);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-1", "257", "4294967297", "1.5", "many"})
    void anotherValueIsRefused(String value) {
        assertThatThrownBy(() -> with(value))
                .isInstanceOf(SettingsException.class)
                .hasMessageContainingAll("ottla.shards", "from 1 to 256");
    }

    private static NodeConfig with(String shards) {
        return NodeConfigs.builder().set("ottla.shards", shards).build();
    }
}
