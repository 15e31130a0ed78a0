package io.ottla.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MirrorChangesTest {
    private static final int FIRST_EPOCH = 1_000_000;
    private static final ConfigResource TOPIC = ConfigResource.topic("t");
    private static final String SOURCE =
            new TopicMirror.Source("old", FIRST_EPOCH, 5, Uuid.ZERO, "their,cluster").text();
    private static final CreateTopics.NewTopic MIRROR = new CreateTopics.NewTopic(
            "t",
            2,
            (short) 3,
            List.of(),
            Map.of(OttlaConfigKeys.MIRROR_SOURCE, SOURCE, OttlaConfigKeys.MIRROR_STATE, "copying"));

    private final DecidingCluster cluster = DecidingCluster.latest().withBrokers(1, 2, 3);

    private void createMirror() {
        var origin = new RestoreTopic.Origin(new Uuid(7, 7), FIRST_EPOCH, TopicMirror.PRODUCER_ID_MIN);
        assertThat(cluster.accept(new RestoreTopic(MIRROR, origin, false)))
                .singleElement()
                .isInstanceOf(CreateTopics.Created.class);
    }

    private Optional<ApiError> change(Map<String, IncrementalAlterConfigs.Change> keys) {
        return cluster.accept(new IncrementalAlterConfigs(Map.of(TOPIC, keys), false))
                .get(TOPIC);
    }

    private Optional<ApiError> moveTo(String state) {
        return change(Map.of(OttlaConfigKeys.MIRROR_STATE, new IncrementalAlterConfigs.Set(state)));
    }

    private Optional<ApiError> grow(int count, boolean followsSource) {
        var growth = new CreatePartitions.Growth("t", count, Optional.empty());
        return cluster.accept(new CreatePartitions(List.of(growth), false, followsSource))
                .getFirst()
                .error();
    }

    private List<Integer> epochs() {
        return cluster.image().topics().topic("t").partitions().values().stream()
                .map(PartitionRegistration::leaderEpoch)
                .toList();
    }

    @Test
    void aClientCannotMakeAMirror() {
        assertThat(cluster.accept(new CreateTopics(List.of(MIRROR), false)))
                .singleElement()
                .isInstanceOf(CreateTopics.Failed.class);
        cluster.withTopic("t", List.of(List.of(1)));

        assertThat(change(Map.of(
                        OttlaConfigKeys.MIRROR_SOURCE, new IncrementalAlterConfigs.Set(SOURCE),
                        OttlaConfigKeys.MIRROR_STATE, new IncrementalAlterConfigs.Set("copying"))))
                .isPresent();
    }

    @Test
    void aPromotionMovesEachPartitionToTheNextEraOnce() {
        createMirror();
        PartitionRegistration before = cluster.partition("t", 0);
        assertThat(moveTo("promoting")).isEmpty();
        assertThat(epochs()).containsOnly(FIRST_EPOCH);

        assertThat(moveTo("promoted")).isEmpty();
        assertThat(moveTo("promoted")).isEmpty();

        assertThat(epochs()).containsOnly(2 * FIRST_EPOCH);
        assertThat(cluster.partition("t", 0).partitionEpoch()).isEqualTo(before.partitionEpoch() + 1);
        assertThat(cluster.partition("t", 0))
                .usingRecursiveComparison()
                .ignoringFields("leaderEpoch", "partitionEpoch")
                .isEqualTo(before);
        assertThat(moveTo("copying")).isPresent();
    }

    @Test
    void theKeysCanBeDeletedTogetherAfterThePromotion() {
        createMirror();
        var delete = new IncrementalAlterConfigs.Delete();
        Map<String, IncrementalAlterConfigs.Change> both =
                Map.of(OttlaConfigKeys.MIRROR_SOURCE, delete, OttlaConfigKeys.MIRROR_STATE, delete);
        assertThat(change(both)).isPresent();
        assertThat(moveTo("other")).isPresent();
        moveTo("promoted");

        assertThat(change(Map.of(OttlaConfigKeys.MIRROR_STATE, delete))).isPresent();
        assertThat(change(both)).isEmpty();
    }

    @Test
    void aReplacementOfAllSettingsKeepsTheMirror() {
        createMirror();

        var outcomes = cluster.accept(new AlterConfigs(Map.of(TOPIC, Map.of("retention.ms", Optional.of("5"))), false));

        assertThat(outcomes.get(TOPIC)).isEmpty();
        assertThat(TopicMirror.of(cluster.image().configs().of(TOPIC))
                        .orElseThrow()
                        .source()
                        .clusterId())
                .isEqualTo("their,cluster");
    }

    @Test
    void partitionsComeFromTheSourceUntilThePromotionAndBeginInTheTopicsEra() {
        createMirror();
        assertThat(grow(3, false)).isPresent();
        assertThat(grow(3, true)).isEmpty();
        assertThat(epochs()).hasSize(3).containsOnly(FIRST_EPOCH);
        moveTo("promoted");

        assertThat(grow(4, true)).isPresent();
        assertThat(grow(4, false)).isEmpty();
        assertThat(epochs()).hasSize(4).containsOnly(2 * FIRST_EPOCH);
    }
}
