package io.ottla.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.image.ConfigResource;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/** A script for all topics meets those of the coordinators. */
@Guarantee("state-topics")
class StateTopicsTest {
    private static final String INTERNAL = "io.ottla.controller.decide.TopicNames#INTERNAL";
    private static final String OFFSETS = "__consumer_offsets";

    private final DecidingCluster cluster = DecidingCluster.latest().withBrokers(1);

    @BeforeEach
    void createTopics() {
        cluster.withTopic("orders", List.of(List.of(1)));
        TopicNames.INTERNAL.forEach(topic -> cluster.withTopic(topic, List.of(List.of(1))));
        cluster.setTopicConfig(OFFSETS, "cleanup.policy", "compact");
        cluster.setTopicConfig("__transaction_state", "cleanup.policy", "compact");
        cluster.setTopicConfig("__share_group_state", "retention.ms", "-1");
    }

    @ParameterizedTest
    @FieldSource(INTERNAL)
    void onlyTheOrdinaryTopicGrows(String topic) {
        var growths = Stream.of(topic, "orders").map(name -> new CreatePartitions.Growth(name, 7, Optional.empty()));

        assertThat(cluster.accept(new CreatePartitions(growths.toList(), false)))
                .extracting(outcome -> codeOf(outcome.error()))
                .containsExactly(ErrorCode.POLICY_VIOLATION, ErrorCode.NONE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "__consumer_offsets | cleanup.policy | delete | POLICY_VIOLATION",
                "__transaction_state | cleanup.policy | compact,delete | POLICY_VIOLATION",
                "__consumer_offsets | ottla.delivery.delay.ms | 1000 | POLICY_VIOLATION",
                "__share_group_state | cleanup.policy | compact | POLICY_VIOLATION",
                "__share_group_state | retention.ms | 1000 | POLICY_VIOLATION",
                "__share_group_state | retention.bytes | 1000 | POLICY_VIOLATION",
                "__consumer_offsets | retention.ms | 1000 | NONE",
                "__share_group_state | min.insync.replicas | 2 | NONE",
                "orders | cleanup.policy | compact | NONE"
            })
    void aSettingThatWouldLoseStateIsRefused(String topic, String key, String value, ErrorCode expected) {
        assertThat(codeOf(set(topic, key, value))).isEqualTo(expected);
    }

    @ParameterizedTest
    @FieldSource(INTERNAL)
    void aRequestThatReplacesAllSettingsIsRefused(String topic) {
        ConfigResource resource = ConfigResource.topic(topic);
        var request = new AlterConfigs(Map.of(resource, Map.of("min.insync.replicas", Optional.of("1"))), false);

        assertThat(codeOf(cluster.accept(request).get(resource))).isEqualTo(ErrorCode.POLICY_VIOLATION);
    }

    @ParameterizedTest
    @FieldSource(INTERNAL)
    void aDeletionNeedsTheSettingThatItsRefusalNames(String topic) {
        assertThat(delete(topic).getFirst().orElseThrow().message())
                .endsWith(OttlaConfigKeys.DELETION_PROTECTION + "=false.");

        set(topic, OttlaConfigKeys.DELETION_PROTECTION, "false");

        assertThat(delete(topic)).containsOnly(Optional.empty());
    }

    @Test
    void oneRequestMayDeleteAllTopics() {
        assertThat(delete(OFFSETS, "orders")).containsOnly(Optional.empty());
    }

    @Test
    void aProtectedTopicStaysWithItsOffsets() {
        set("orders", OttlaConfigKeys.DELETION_PROTECTION, "TRUE");

        assertThat(delete(OFFSETS, "orders"))
                .extracting(StateTopicsTest::codeOf)
                .containsOnly(ErrorCode.POLICY_VIOLATION);
    }

    @Test
    void protectionOutlastsARequestThatReplacesAllSettings() {
        set("orders", OttlaConfigKeys.DELETION_PROTECTION, "true");

        cluster.accept(new AlterConfigs(Map.of(ConfigResource.topic("orders"), Map.of()), false));

        assertThat(codeOf(delete("orders").getFirst())).isEqualTo(ErrorCode.POLICY_VIOLATION);
    }

    private Optional<ApiError> set(String topic, String key, String value) {
        ConfigResource resource = ConfigResource.topic(topic);
        var request = new IncrementalAlterConfigs(
                Map.of(resource, Map.of(key, new IncrementalAlterConfigs.Set(value))), false);
        return cluster.accept(request).get(resource);
    }

    private List<Optional<ApiError>> delete(String... topics) {
        var targets = Stream.of(topics).<DeleteTopics.Target>map(DeleteTopics.ByName::new);
        return cluster.accept(new DeleteTopics(targets.toList())).stream()
                .map(DeleteTopics.Outcome::error)
                .toList();
    }

    private static ErrorCode codeOf(Optional<ApiError> error) {
        return error.map(ApiError::code).orElse(ErrorCode.NONE);
    }
}
