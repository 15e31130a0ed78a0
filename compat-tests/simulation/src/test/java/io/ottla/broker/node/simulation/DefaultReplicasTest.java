package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.PartitionRegistration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The replicas and the minimum of in-sync replicas of a topic, on five nodes whose settings name neither. */
@Tag("full")
class DefaultReplicasTest {
    private static final String MINIMUM = "min.insync.replicas";

    private String lines = "";
    private final SimulatedCluster cluster = new SimulatedCluster(
            new ClusterPlan(Pace.USUAL, 5, ClusterPlan.NOT_SET, Set.of(), id -> lines), new SplittableRandom(1));
    private final ScriptedPartition partition = new ScriptedPartition(cluster);

    @AfterEach
    void close() {
        cluster.close();
    }

    private void create(Integer... replicas) {
        cluster.start();
        partition.create(List.of(replicas));
    }

    private void stop(int node) {
        cluster.host(node).neverReturn();
        partition.node(node).stopGracefully();
        partition.await(
                "the node is out of sync",
                () -> cluster.running(node).isEmpty()
                        && !partition.state().isr().contains(node));
        cluster.run(1_000);
    }

    private boolean takesWrites() {
        return partition
                .node(partition.state().leader())
                .partition(partition.id())
                .isInSyncEnough();
    }

    @Test
    void aTopicWithoutACountGetsThreeReplicas() {
        cluster.start();
        cluster.operator().createTopic(KeyedWriter.TOPIC, 1, CreateTopics.DEFAULT, Map.of());
        cluster.run(1_000);

        assertThat(partition.state().replicas().size()).isEqualTo(3);
    }

    @Test
    void theAutomaticDefaultsCanBeTurnedOff() {
        lines = "\nottla.auto.replicas.enable=false\nottla.auto.min.insync.enable=false";
        create(1, 4, 5);
        cluster.operator().createTopic("other", 1, CreateTopics.DEFAULT, Map.of());
        stop(4);
        stop(5);

        assertThat(takesWrites()).isTrue();
        assertThat(cluster.metadata()
                        .image()
                        .topics()
                        .partition("other", 0)
                        .replicas()
                        .size())
                .isOne();
    }

    @Test
    void theLastOfThreeReplicasTakesNoWritesAndTheOtherStaysEligible() {
        create(1, 4, 5);
        stop(4);
        assertThat(takesWrites()).isTrue();

        stop(5);

        assertThat(takesWrites()).isFalse();
        assertThat(partition.state().elr().toList()).containsExactly(5);
    }

    @Test
    void theLastOfTwoReplicasTakesWritesEvenWhileAThirdIsAdded() {
        create(1, 4);
        stop(4);
        stop(5);
        assertThat(takesWrites()).isTrue();

        cluster.operator().reassign(partition.id(), List.of(1, 4, 5));
        cluster.run(1_000);

        assertThat(partition.state().replicas().size()).isEqualTo(3);
        assertThat(takesWrites()).isTrue();
        assertThat(partition.state().elr().toList()).isEmpty();
    }

    @Test
    void theMinimumRisesWithTheThirdReplica() {
        create(1);
        cluster.operator().reassign(partition.id(), List.of(1, 4, 5));
        partition.await("all are in sync", () -> partition.state().isr().size() == 3);

        stop(4);
        stop(5);

        assertThat(takesWrites()).isFalse();
    }

    @Test
    void aMinimumOfOneHoldsForTheTopicOrTheClusterThatAsksForIt() {
        create(1, 4, 5);
        stop(4);
        stop(5);

        partition.configure(MINIMUM, "1");
        assertThat(takesWrites()).isTrue();
        assertThat(partition.state().elr().toList()).isEmpty();

        cluster.operator().unset(ConfigResource.topic(KeyedWriter.TOPIC), MINIMUM);
        cluster.run(1_000);
        assertThat(takesWrites()).isFalse();

        cluster.operator().configure(new ConfigResource(ConfigResource.Type.BROKER, ""), MINIMUM, "1");
        cluster.run(1_000);
        assertThat(takesWrites()).isTrue();
    }

    @Test
    void aBrokerWithoutTheRuleEndsItForLeadersAndTheControllerAlike() {
        create(1, 4, 5);
        stop(4);
        stop(5);
        PartitionRegistration before = partition.state();

        cluster.host(2).addToSettings("ottla.defaults=kafka");
        partition.node(2).stopGracefully();
        partition.await("node 2 has stopped", () -> cluster.running(2).isEmpty());
        cluster.host(2).start();
        partition.await(
                "node 2 is back",
                () -> cluster.running(2).filter(SimulatedProcess::isServing).isPresent());
        cluster.run(1_000);

        assertThat(before.elr().toList()).containsExactly(5);
        assertThat(partition.state().elr().toList()).isEmpty();
        assertThat(takesWrites()).isTrue();
    }
}
