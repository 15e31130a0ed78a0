package io.ottla.broker.node.simulation;

import static io.ottla.broker.node.simulation.SimulatedRegistry.get;
import static io.ottla.broker.node.simulation.SimulatedRegistry.idIn;
import static io.ottla.broker.node.simulation.SimulatedRegistry.registration;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.AlterClientQuotas;
import io.ottla.controller.image.ClientQuotasImage.Entity;
import io.ottla.controller.image.ClientQuotasImage.Part;
import io.ottla.controller.image.ConfigResource;
import io.ottla.registry.topic.SchemaTopic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The schema registry goes on, and keeps its ids, while an operator changes the cluster. */
@Tag("long")
class SchemaOperationsTest {
    private static final int PATIENCE_MS = 20_000;

    private SimulatedCluster cluster;
    private SimulatedRegistry registry;

    private void start(int nodes, IntFunction<String> settings) {
        cluster = new SimulatedCluster(
                new ClusterPlan(Pace.HURRIED, nodes, 2, Set.of(), settings), new SplittableRandom(1));
        registry = new SimulatedRegistry(cluster);
        cluster.start();
    }

    private void start() {
        start(3, id -> "");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** Registers a schema at the first attempt. */
    private int idAt(int node, String subject) {
        var response = registry.ask(node, registration(subject, subject));
        assertThat(response.isOk()).as("%s", response).isTrue();
        return idIn(response);
    }

    @Test
    void theFirstWriteNeedsOnlyTwoOfThreeBrokers() {
        start();
        cluster.host(3).kill();

        assertThat(idAt(1, "a")).isOne();
    }

    @Test
    void theFirstWriteIgnoresBrokersThatHaveLeft() {
        start(7, id -> "");
        List.of(4, 5, 6, 7).forEach(id -> cluster.host(id).kill());
        cluster.run(1_000);

        assertThat(registry.ask(1, get("/subjects")).body()).isEqualTo("[]");
        assertThat(idAt(1, "a")).isOne();
    }

    @Test
    void theFirstWriteLeavesOutACordonedBroker() {
        start(3, id -> id == 3 ? "cordoned.log.dirs=*" : "");
        cluster.run(500);

        assertThat(idAt(3, "a")).isOne();
    }

    @Test
    void aTopicThatBeganWithOneReplicaGetsTheClustersMinimumWithMore() {
        start(3, id -> id == 1 ? "" : "cordoned.log.dirs=*");
        cluster.run(500);
        idAt(1, "a");

        assertThat(cluster.metadata().image().configs().ofTopic(SchemaTopic.NAME))
                .doesNotContainKey("min.insync.replicas");
    }

    @Test
    void aMirroredTopicTakesChangesOnlyAfterItsPromotion() {
        start();
        cluster.operator().createMirror(SchemaTopic.NAME, List.of(1, 2, 3), Map.of("cleanup.policy", "compact"));
        cluster.run(500);

        assertThat(registry.ask(1, get("/subjects")).body()).isEqualTo("[]");
        assertThat(registry.ask(1, registration("a", "a")).body()).contains("ottla mirror promote old");

        cluster.operator().configure(SchemaTopic.NAME, "ottla.mirror.state", "promoted");
        cluster.run(500);
        assertThat(idAt(1, "a")).isPositive();
    }

    @Test
    void aWriterWhoseClockIsAheadIsServed() {
        start();
        idAt(1, "a");
        int writer = registry.leader() % 3 + 1;

        cluster.host(writer).clock.setOffBy(7_200_000);
        cluster.run(2_000);

        assertThat(idAt(writer, "b")).isEqualTo(2);
    }

    @Test
    void aQuotaForAllConsumersDoesNotHoldUpTheReading() {
        start();
        for (int index = 0; index < 20; index++) {
            idAt(1, "s" + index);
        }
        var limit = new AlterClientQuotas.Op("consumer_byte_rate", Optional.of(100.0));
        var allUsers = new Entity(List.of(new Part(Part.USER, Optional.empty())));
        cluster.operator()
                .submit(new AlterClientQuotas(
                        List.of(new AlterClientQuotas.Alteration(allUsers, List.of(limit))), Set.of(), false));
        cluster.run(200);
        int restarted = registry.leader() % 3 + 1;

        cluster.host(restarted).kill();

        assertThat(registry.subjects(restarted)).contains("s19");
    }

    /** Produce waits for these calls, and with it the producer's records for all other topics. */
    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void onlyTheFirstCatchUpOfAnOutageWaits(int firstStopped) {
        start(6, id -> "");
        idAt(1, "a");
        cluster.operator().reassign(registry.partition().orElseThrow(), List.of(4, 5, 6));
        cluster.run(1_000);
        IntStream.rangeClosed(firstStopped, 6).forEach(id -> cluster.host(id).kill());
        cluster.run(1_000);
        assertThat(registry.ask(1, get("/subjects")).body()).contains("50001");

        var next = registry.node(1).schemas().catchUp();
        registry.node(1).wake();
        cluster.run(500);

        assertThat(next).isCompletedExceptionally();
    }

    @Test
    void aRunningNodeKeepsTheIdsOfADeletedTopicEvenIfTheControllerDoesNot() {
        start();
        idAt(1, "a");
        registry.subjects(2);

        cluster.operator().deleteTopic(SchemaTopic.NAME);
        cluster.runUntil(
                "the topic is gone", PATIENCE_MS, () -> registry.partition().isEmpty());
        cluster.operator().unset(ConfigResource.CLUSTER_DEFAULT, "ottla.schemas.deleted.epoch");
        cluster.run(100);

        assertThat(idAt(2, "b")).isEqualTo(2);
    }

    @Test
    void runningAndRestartedNodesAgreeAfterRecordsWereDeleted() {
        start();
        registry.create(1, 3, Map.of("cleanup.policy", "delete", "retention.ms", "-1"));
        idAt(1, "a");
        registry.subjects(2);

        // A leader of an earlier release does this at a client's request.
        var partition =
                registry.node(registry.leader()).partition(registry.partition().orElseThrow());
        partition.log().advanceLogStartOffset(partition.highWatermark());
        assertThat(idAt(1, "b")).isEqualTo(2);
        cluster.host(3).kill();

        assertThat(List.of(registry.subjects(3), registry.subjects(2))).containsOnly("[\"b\"]");
    }

    @Test
    void writesGoOnWhileTheTopicMovesAndItsFormerBrokersLeave() {
        start(6, id -> "");
        idAt(1, "first");
        PartitionId partition = registry.partition().orElseThrow();
        int next = 2;

        for (List<Integer> replicas : List.of(List.of(4, 5, 6), List.of(1, 2, 3))) {
            cluster.operator().reassign(partition, replicas);
            for (int node = 1; node <= 6; node++) {
                assertThat(idAt(node, "s" + next)).isEqualTo(next++);
            }
            cluster.run(1_000);
        }
        for (int gone = 4; gone <= 6; gone++) {
            registry.node(gone).stop();
            cluster.run(500);
            cluster.operator().unregister(gone);
            assertThat(idAt(1, "s" + next)).isEqualTo(next++);
        }
    }
}
