package io.ottla.controller.configdef;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.configdef.TopicKeyTable.Way;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each key of a topic has one rule for its way to another cluster. */
class TopicKeyTableTest {

    @Test
    void eachKeyIsInOneRow() {
        for (ConfigKey key : ConfigDefinitions.topic().keys()) {
            assertThat(TopicKeyTable.values())
                    .filteredOn(row -> row.has(key.name()))
                    .as(key.name())
                    .hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "flush.messages, 1, 9223372036854775807",
        "flush.ms, 0, 1000",
        "min.insync.replicas, 3, 2",
        "unclean.leader.election.enable, false, true"
    })
    void aFormerDefaultNeverLowersDurability(String key, String safer, String weaker) {
        assertThat(TopicKeyTable.needs(key, safer, weaker)).isTrue();
        assertThat(TopicKeyTable.needs(key, weaker, safer)).isFalse();
    }

    /** A restore by release 1.1.0 sets each saved default that differs. */
    @Test
    void defaultsThatCouldOnlyHarmAreNotSaved() {
        var defaults = Map.of(
                "min.insync.replicas",
                "1",
                "flush.ms",
                "9223372036854775807",
                "message.timestamp.type",
                "CreateTime",
                "retention.ms",
                "5");

        assertThat(TopicKeyTable.carriedDefaults(Way.BUCKET, Set.of(OttlaConfigKeys.DELIVERY_DELAY_MS), defaults))
                .containsOnlyKeys("retention.ms");
    }
}
