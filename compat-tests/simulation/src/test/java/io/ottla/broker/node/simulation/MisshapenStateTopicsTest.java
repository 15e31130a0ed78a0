package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.Decision;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.storage.log.CleanupPolicy;
import io.ottla.storage.log.LogConfig;
import io.ottla.storage.retention.Retention;
import io.ottla.testkit.Guarantee;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The coordinators' topics have got a shape that this controller would have refused. */
@Tag("full")
@Guarantee("state-topics")
class MisshapenStateTopicsTest {
    private static final String OFFSETS = "__consumer_offsets";

    private final SimulatedCluster cluster = new SimulatedCluster(
            new ClusterPlan(Pace.USUAL, 3, 2, Set.of(ClusterPlan.Trait.COORDINATORS)), new SplittableRandom(1));

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({"__consumer_offsets, COMPACT", "__transaction_state, COMPACT", "__share_group_state, DELETE"})
    void aTopicThatWasCreatedByHandLosesNothingToRetention(String topic, CleanupPolicy policy) {
        cluster.start();
        cluster.operator().createTopic(topic, 1, 3, Map.of());
        cluster.run(500);

        PartitionId id = cluster.create(topic, 1).getFirst();
        LogConfig config =
                cluster.running(1).orElseThrow().partition(id).settings().log();

        assertThat(config.retention()).isEqualTo(Retention.FOREVER);
        assertThat(config.cleanup()).isEqualTo(policy);
    }

    @Test
    void theBrokerWithStrandedOffsetsTellsOfThem() {
        cluster.found();
        cluster.run(2_000);
        cluster.clients().stopWriting();
        int leader =
                cluster.metadata().of(cluster.create(OFFSETS, 1).getFirst()).leader();
        cluster.run(31_000);
        assertThat(cluster.running()).noneMatch(MisshapenStateTopicsTest::hasStrandedOffsets);

        growAsKafkaDoes();
        cluster.run(31_000);

        assertThat(cluster.running())
                .filteredOn(MisshapenStateTopicsTest::hasStrandedOffsets)
                .extracting(node -> node.id)
                .containsExactly(leader);
    }

    private static boolean hasStrandedOffsets(SimulatedProcess node) {
        return node.conditions().stream().anyMatch(line -> line.startsWith("Old offsets of 1 group lie unused"));
    }

    private void growAsKafkaDoes() {
        cluster.operator().submit(input -> {
            TopicImage topic = input.image().topics().topic(OFFSETS);
            var added = topic.partition(0).toRecord(topic.id(), 1, input.version());
            return Decision.atomic(
                    List.of(new VersionedRecord(added, input.version().partitionRecordVersion())), true);
        });
    }
}
