package io.ottla.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The controller keeps the schemas in {@code _schemas}, and marks a topic that follows a deleted one. */
class SchemasTopicTest {
    private static final String NAME = "_schemas";
    private static final ConfigResource TOPIC = ConfigResource.topic(NAME);

    private final DecidingCluster cluster = DecidingCluster.latest().withBrokers(1);

    private void create(Map<String, String> configs) {
        var topic = new CreateTopics.NewTopic(NAME, 1, (short) 1, List.of(), configs);
        assertThat(cluster.accept(new CreateTopics(List.of(topic), false)))
                .singleElement()
                .isInstanceOf(CreateTopics.Created.class);
    }

    private void delete() {
        var byId = new DeleteTopics.ById(cluster.image().topics().topic(NAME).id());
        cluster.accept(new DeleteTopics(List.of(byId)));
    }

    private Optional<ErrorCode> set(ConfigResource resource, String key, String value) {
        IncrementalAlterConfigs.Change change =
                value == null ? new IncrementalAlterConfigs.Delete() : new IncrementalAlterConfigs.Set(value);
        return cluster.accept(new IncrementalAlterConfigs(Map.of(resource, Map.of(key, change)), false))
                .get(resource)
                .map(ApiError::code);
    }

    @Test
    void aRequestThatReplacesAllDefaultsKeepsTheNoteOfItsDeletion() {
        create(Map.of());
        delete();

        var defaults = Map.of("min.insync.replicas", Optional.of("1"));
        assertThat(cluster.accept(new AlterConfigs(Map.of(ConfigResource.CLUSTER_DEFAULT, defaults), false)))
                .containsValue(Optional.empty());
        create(Map.of());

        assertThat(cluster.partition(NAME, 0).leaderEpoch()).isPositive();
    }

    @Test
    void itGetsNoSecondPartition() {
        create(Map.of());

        var growth = new CreatePartitions.Growth(NAME, 2, Optional.empty());

        assertThat(cluster.accept(new CreatePartitions(List.of(growth), false))
                        .getFirst()
                        .error()
                        .map(ApiError::code))
                .contains(ErrorCode.POLICY_VIOLATION);
    }

    @ParameterizedTest
    @CsvSource({
        "compact, 1000, cleanup.policy, delete, true",
        "compact, 1000, cleanup.policy, 'compact, delete', true",
        "compact, 1000, cleanup.policy, , true",
        "delete, -1, retention.ms, 1000, true",
        "delete, -1, retention.bytes, 1000, true",
        "compact, 1000, retention.ms, 1, false",
        "compact, -1, cleanup.policy, delete, false",
        "delete, 1000, min.insync.replicas, 2, false",
        "delete, 1000, cleanup.policy, compact, false"
    })
    void itDoesNotBeginToDeleteRecords(String policy, String retentionMs, String key, String value, boolean refused) {
        create(Map.of("cleanup.policy", policy, "retention.ms", retentionMs));

        assertThat(set(TOPIC, key, value))
                .isEqualTo(Optional.of(ErrorCode.POLICY_VIOLATION).filter(any -> refused));
    }

    @Test
    void aDefaultThatKeepsItsRecordsChangesOnlyAfterItHasItsOwnPolicy() {
        set(ConfigResource.CLUSTER_DEFAULT, "retention.ms", "-1");
        create(Map.of());

        assertThat(set(ConfigResource.CLUSTER_DEFAULT, "retention.ms", "1000")).contains(ErrorCode.POLICY_VIOLATION);
        assertThat(set(TOPIC, "cleanup.policy", "compact")).isEmpty();
        assertThat(set(ConfigResource.CLUSTER_DEFAULT, "retention.ms", "1000")).isEmpty();
    }

    @Test
    void aSuccessorBeginsInTheNextEraAndLeavesNoSetting() {
        var before = cluster.image().configs().ofCluster();
        create(Map.of());
        delete();
        create(Map.of());

        assertThat(cluster.partition(NAME, 0).leaderEpoch()).isEqualTo(1_000_000);
        assertThat(cluster.image().configs().ofCluster()).isEqualTo(before);
    }

    @Test
    void withoutTheSettingASuccessorBeginsAtZero() {
        create(Map.of());
        delete();
        set(ConfigResource.CLUSTER_DEFAULT, "ottla.schemas.deleted.epoch", null);
        create(Map.of());

        assertThat(cluster.partition(NAME, 0).leaderEpoch()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"999999999, 900000000", "nonsense, 0"})
    void noSettingLeadsToAnEpochThatCannotBeRestored(String setting, int epoch) {
        set(ConfigResource.CLUSTER_DEFAULT, "ottla.schemas.deleted.epoch", setting);
        create(Map.of());

        assertThat(cluster.partition(NAME, 0).leaderEpoch()).isEqualTo(epoch);
    }
}
