package io.ottla.broker.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.config.GivenKeys;
import io.ottla.broker.config.KafkaVariables;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.node.NodeConfigs;
import io.ottla.broker.peer.client.Topics.NewTopic;
import io.ottla.broker.provision.plan.Declared;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ottla's own keys are strict, and the variable of wurstmeister's image only warns. */
class DeclaringSettingsTest {
    private static List<NewTopic> topics(NodeConfig settings) {
        return ProvisionSettings.of(settings).topics().stream()
                .map(Declared.Topic::toCreate)
                .toList();
    }

    @Test
    void eachPartOfATopicIsOptional() {
        NodeConfig settings = NodeConfigs.builder()
                .set("ottla.provision.topics", "a, b:3,c:::compact,delete,d:2:1:compact,deleted,")
                .build();

        assertThat(topics(settings))
                .containsExactly(
                        new NewTopic("a", -1, -1, Map.of()),
                        new NewTopic("b", 3, -1, Map.of()),
                        new NewTopic("c", -1, -1, Map.of("cleanup.policy", "compact,delete")),
                        new NewTopic("d", 2, 1, Map.of("cleanup.policy", "compact")),
                        new NewTopic("deleted", -1, -1, Map.of()));
    }

    @Test
    void aRetentionThatSeemsToLackItsUnitGetsAWarning() {
        NodeConfig settings = NodeConfigs.builder()
                .set("ottla.provision.topics", "a --config retention.ms=168,b --config retention.ms=7d")
                .build();

        assertThat(settings.warnings()).singleElement().asString().contains("topic a", "the last 168 milliseconds");
    }

    @Test
    void anEntryOfTheVariableMayEndWithOptionsOfKafkaTopics() {
        String entries = "a:2:1:compact --config=compression.type=snappy,"
                + "b:1:1 --config retention.ms=5 --config 'flush.ms=7',"
                + "c:1:1:compact,delete --config=segment.ms=9";
        NodeConfig settings = NodeConfigs.builder()
                .given(KafkaVariables.read(Map.of("KAFKA_CREATE_TOPICS", entries)))
                .build();

        assertThat(topics(settings))
                .containsExactly(
                        new NewTopic("a", 2, 1, Map.of("cleanup.policy", "compact", "compression.type", "snappy")),
                        new NewTopic("b", 1, 1, Map.of("retention.ms", "5", "flush.ms", "7")),
                        new NewTopic("c", 1, 1, Map.of("cleanup.policy", "compact,delete", "segment.ms", "9")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            topics | a:0                | is not name[:partitions
            topics | a:1:1:shrink       | is not name[:partitions
            topics | a --config x=1     | unknown key
            topics | a/b                | Topic name is invalid
            topics | a,a:2              | already declared
            topics | a:1:3              | this node is alone
            topics | __consumer_offsets | the brokers create
            files  | missing.yaml       | missing.yaml: there is no such file
            """)
    void aWrongKeyStopsTheStart(String key, String value, String reason) {
        assertThatThrownBy(NodeConfigs.builder().set("ottla.provision." + key, value)::build)
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {",", ";", " ", "\n"})
    void theVariableOnlyWarnsAndCountsAsNoKey(String separator) {
        GivenKeys keys = KafkaVariables.read(Map.of(
                "KAFKA_CREATE_TOPICS",
                String.join(separator, "a:2:3", "b:x", "n"),
                "KAFKA_CREATE_TOPICS_SEPARATOR",
                separator.equals("\n") ? "$'\\n'" : separator));

        NodeConfig settings = NodeConfigs.builder().given(keys).build();

        assertThat(keys.tellAnything()).isFalse();
        assertThat(topics(settings))
                .containsExactly(new NewTopic("a", 2, 1, Map.of()), new NewTopic("n", -1, -1, Map.of()));
        assertThat(settings.warnings()).hasSize(2).allMatch(line -> line.startsWith("KAFKA_CREATE_TOPICS: "));
    }

    @ParameterizedTest
    @CsvSource({"1@localhost:2, 1, 1", "1@localhost:2, 3, 3", "'1@localhost:2,2@localhost:3', 1, 3"})
    void onlyASingleNodeLowersTheReplicas(String voters, String replicasOfOffsets, int replicas) {
        NodeConfig settings = NodeConfigs.builder()
                .given(KafkaVariables.read(Map.of("KAFKA_CREATE_TOPICS", "a:1:3")))
                .set("listeners", "PLAINTEXT://localhost:1,CONTROLLER://localhost:2")
                .set("controller.quorum.voters", voters)
                .set("offsets.topic.replication.factor", replicasOfOffsets)
                .build();

        assertThat(topics(settings).getFirst().replicas()).isEqualTo(replicas);
    }
}
