package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.node.simulation.ClusterPlan.Trait;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.testkit.Guarantee;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The file names of node 1 ignore case. Two partitions never share a folder there. */
@Tag("full")
@Guarantee("names-without-case")
class NamesWithoutCaseTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final String CLASH = "Its file system ignores case";

    private SimulatedCluster cluster;

    @AfterEach
    void close() {
        cluster.close();
    }

    private void found(Trait... traits) {
        cluster = new SimulatedCluster(new ClusterPlan(Pace.HURRIED, 3, 2, Set.of(traits)), new SplittableRandom(1));
        cluster.found();
        cluster.run(500);
    }

    @ParameterizedTest
    @ValueSource(strings = {"One", "__Cluster_Metadata", "__CONSUMER_OFFSETS"})
    void theControllerRefusesTheSecondName(String name) {
        found(Trait.NO_CASE);

        cluster.operator().createTopic(name, ALL);
        cluster.run(500);

        assertThat(names()).containsExactly(ClusterClients.PLAIN);
        new Healing(cluster).run();
    }

    @Test
    void oneRequestCannotCreateBothNames() {
        found(Trait.NO_CASE);
        var topics =
                Stream.of("two", "Two").map(name -> new CreateTopics.NewTopic(name, 1, (short) 3, List.of(), Map.of()));

        cluster.operator().submit(new CreateTopics(topics.toList(), false));
        cluster.run(500);

        assertThat(names()).containsExactlyInAnyOrder(ClusterClients.PLAIN, "two");
    }

    @Test
    void otherFileSystemsTakeBothNames() {
        found();

        cluster.operator().createTopic("One", ALL);
        cluster.run(500);

        assertThat(names()).containsExactlyInAnyOrder(ClusterClients.PLAIN, "One");
    }

    @Test
    void aTopicMayFollowTheDeletionOfItsOtherSpellingAtOnce() {
        found(Trait.NO_CASE);

        cluster.operator().deleteTopic(ClusterClients.PLAIN);
        cluster.operator().createTopic("One", ALL);
        cluster.run(500);
        restartFirst();

        assertThat(first().partition(cluster.create("One", 1).getFirst())).isNotNull();
        assertThat(cluster.host(1).files().in(cluster.plan().logDirs().getFirst()))
                .noneMatch(folder -> folder.toString().endsWith("-stray"));
    }

    @Test
    void behindAControllerThatAllowsBothTheSecondReplicaWaitsUntilTheFirstTopicIsDeleted() {
        found(Trait.NO_CASE, Trait.KAFKA_PEER);
        cluster.log().expectFindings();
        cluster.operator().createTopic("One", ALL);
        cluster.run(500);
        PartitionId second = cluster.create("One", 1).getFirst();
        assertThat(first().conditions(Set.of("One"), true)).anyMatch(line -> line.contains(CLASH));
        restartFirst();
        assertThat(first().conditions(Set.of("One"), true)).anyMatch(line -> line.contains(CLASH));
        for (PartitionId id : cluster.create(ClusterClients.PLAIN, 2)) {
            assertThat(first().partition(id).log().logEndOffset()).isPositive();
        }

        // A controller that loses its lead forgets the request.
        cluster.runUntil("the first topic is deleted", 20_000, () -> {
            cluster.operator().deleteTopic(ClusterClients.PLAIN);
            return !names().contains(ClusterClients.PLAIN);
        });

        cluster.runUntil(
                "the replica is in sync",
                20_000,
                () -> first().partition(second) != null
                        && cluster.metadata().of(second).isr().contains(1));
        assertThat(first().conditions(Set.of("One"), true)).isEmpty();
    }

    private void restartFirst() {
        cluster.host(1).kill();
        cluster.host(1).start();
        cluster.run(3_000);
    }

    private SimulatedProcess first() {
        return cluster.running(1).orElseThrow();
    }

    private List<String> names() {
        return cluster.metadata().partitions().stream()
                .map(PartitionId::topic)
                .distinct()
                .toList();
    }
}
