package io.ottla.broker.node.simulation;

import static io.ottla.broker.node.simulation.SimulatedRegistry.delete;
import static io.ottla.broker.node.simulation.SimulatedRegistry.get;
import static io.ottla.broker.node.simulation.SimulatedRegistry.registration;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.rest.Response;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.JoinGroupRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The nodes' schema registries agree in situations that random faults rarely bring. */
@Tag("full")
class SchemaAgreementTest {
    private static final int PATIENCE_MS = 20_000;

    private final SimulatedCluster cluster =
            new SimulatedCluster(new ClusterPlan(Pace.HURRIED, 3, 1, Set.of()), new SplittableRandom(1));
    private final SimulatedRegistry registry = new SimulatedRegistry(cluster);

    @BeforeEach
    void start() {
        cluster.start();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static int after(int id) {
        return id % 3 + 1;
    }

    private void isolate(int id) {
        cluster.network()
                .separate(
                        List.of(id, -id),
                        Stream.of(after(id), after(after(id)))
                                .flatMap(other -> Stream.of(other, -other))
                                .toList());
    }

    @Test
    void aFlippedStartOrEndOfTheTopicHidesNoSchemaAndWastesNoId() {
        registry.register(1, "first");
        int node = after(registry.leader());
        cluster.flips().begin(new BitFlip(BitFlip.Traffic.REPLICATION, ResponseField.LISTED_OFFSET, BitFlip.Bits.HIGH));
        for (int start = 1; start <= 8; start++) {
            cluster.host(node).kill();
            assertThat(registry.insist(node, get("/schemas/ids/1/schema")).body())
                    .isEqualTo("first");
            assertThat(SimulatedRegistry.idIn(registry.insist(node, registration("s" + start, "s" + start))))
                    .isEqualTo(start + 1);
        }
        assertThat(cluster.flips().count()).isPositive();
    }

    @Test
    void aDeposedLeaderServesKnownIdsAndDeniesNoNewSubject() {
        registry.register(1, "a");
        int deposed = registry.leader();
        registry.subjects(deposed);
        isolate(deposed);
        registry.register(after(deposed), "b");

        assertThat(registry.ask(deposed, get("/schemas/ids/1/schema")).body()).isEqualTo("a");
        assertThat(registry.ask(deposed, get("/subjects/b/versions")).body()).contains("50001");
    }

    @Test
    void aNodeThatIsCutOffRegistersAKnownSchemaButNamesNoLatestVersion() {
        registry.register(1, "a");
        int lonely = after(registry.leader());
        registry.subjects(lonely);
        isolate(lonely);

        assertThat(registry.ask(lonely, registration("a", "a")).body()).contains("\"id\":1,");
        assertThat(registry.ask(lonely, get("/subjects/a/versions/latest")).body())
                .contains("50001");
    }

    @Test
    @Guarantee("schemas-without-leader")
    void producersOfKnownSchemasStartAtOnceWithoutALeader() {
        registry.create(1, 1, Map.of("cleanup.policy", "compact"));
        int other = after(registry.leader());
        registry.register(other, "a");
        cluster.host(registry.leader()).kill();
        cluster.runUntil("the topic has no leader", PATIENCE_MS, () -> registry.leader() < 0);
        cluster.run(200);
        long beganMs = cluster.network().nowMs();

        assertThat(registry.ask(other, registration("a", "a")).body()).contains("\"id\":1,");
        assertThat(registry.ask(other, get("/subjects/a/versions/latest")).body())
                .contains("\"id\":1,");
        assertThat(cluster.network().nowMs() - beganMs).isLessThan(1_000);
        assertThat(registry.ask(other, registration("b", "a")).body()).contains("50001");
        assertThat(registry.ask(other, get("/subjects/b/versions/latest")).body())
                .contains("50001");
    }

    @Test
    void aNodeThatLacksTheNewTopicDeniesNoSubject() {
        int active = cluster.operator().activeController().orElseThrow().id;
        isolate(after(active));
        registry.register(active, "a");

        assertThat(registry.ask(after(active), get("/subjects/a/versions")).body())
                .contains("50001");
    }

    @Test
    void aDeletionWhoseAnswerIsLostSucceeds() {
        registry.register(1, "a");
        SimulatedProcess leader = registry.node(registry.leader());
        int writer = after(leader.id);
        PartitionId partition = registry.partition().orElseThrow();
        AtomicBoolean isCut = new AtomicBoolean();
        cluster.checks().alsoSee(node -> {
            if (leader.partition(partition).log().logEndOffset() > 1 && isCut.compareAndSet(false, true)) {
                cluster.network().cut(leader.id, writer);
                cluster.network().later(4_000, cluster.network()::mend);
            }
        });

        assertThat(registry.ask(writer, delete("/subjects/a"))).isEqualTo(new Response(200, "[1]"));
        assertThat(isCut).isTrue();
    }

    @Test
    void busyWritersAtTheLeaderLeaveTurnsToTheOthers() {
        registry.register(1, "a");
        int leader = registry.leader();
        for (int index = 0; index < 60; index++) {
            var _ = SimulatedRegistry.send(registry.node(leader), registration("near" + index, "near" + index));
        }
        cluster.run(50);

        Response far = registry.ask(after(leader), registration("far", "far"));

        assertThat(SimulatedRegistry.idIn(far)).isLessThan(40);
    }

    @Test
    void aRecreatedTopicBeginsAnEmptyRegistry() {
        registry.register(1, "a");
        registry.subjects(2);
        cluster.operator().deleteTopic(SchemaTopic.NAME);
        cluster.runUntil(
                "the topic is gone", PATIENCE_MS, () -> registry.partition().isEmpty());
        cluster.run(100);
        registry.register(3, "b");

        assertThat(List.of(registry.subjects(1), registry.subjects(2))).containsOnly("[\"b\"]");
    }

    @Test
    void aReaderForgetsTheRecordsThatAnUncleanElectionHasLost() {
        cluster.operator().createTopic(SchemaTopic.NAME, List.of(1, 2));
        cluster.runUntil(
                "the topic exists", PATIENCE_MS, () -> registry.partition().isPresent());
        cluster.operator().configure(SchemaTopic.NAME, "cleanup.policy", "compact");
        cluster.run(200);
        registry.register(3, "a");
        cluster.host(2).kill();
        registry.register(3, "lost");
        cluster.host(1).kill();
        cluster.network().cut(3, 2);
        cluster.host(2).start();
        cluster.runUntil("node 2 leads", PATIENCE_MS, () -> {
            new ElectionFaults(cluster).electByHand(cluster.hosts());
            return registry.leader() == 2;
        });
        // The new log grows past the reader's offset.
        registry.register(2, "b");
        registry.register(2, "c");
        cluster.network().mend();

        assertThat(registry.subjects(3)).isEqualTo("[\"a\",\"b\",\"c\"]");
    }

    @Test
    void aReaderThatCompactionHasOutrunMissesNoDeletion() {
        registry.create(1, 1, SimulatedRegistry.COMPACTED_SOON);
        int leader = registry.leader();
        registry.register(after(leader), "gone");
        isolate(after(leader));
        // The reader's waiting fetch may still get the first of these.
        registry.register(leader, "first");
        registry.insist(leader, delete("/subjects/gone"));
        registry.insist(leader, delete("/subjects/gone?permanent=true"));
        for (int index = 0; index < 30; index++) {
            registry.register(leader, "s" + index);
            cluster.run(100);
        }
        cluster.network().mend();

        assertThat(registry.subjects(after(leader))).doesNotContain("gone").contains("s29");
    }

    @Test
    void aClearedRegistryUsesNoIdAgain() {
        registry.register(1, "a");
        CompletableFuture<Void> cleared = registry.node(2).schemas().clear();
        registry.node(2).wake();
        cluster.runUntil("the registry is cleared", PATIENCE_MS, cleared::isDone);

        assertThat(registry.subjects(3)).isEqualTo("[]");
        assertThat(SimulatedRegistry.idIn(registry.ask(1, registration("b", "b"))))
                .isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"2, compact, it has 2 partitions", "1, delete, it deletes old records"})
    void anUnfitTopicTakesNoChangeAndShowsInTheStatus(int partitions, String policy, String cause) {
        registry.create(partitions, 3, Map.of("cleanup.policy", policy));

        assertThat(registry.ask(1, registration("a", "a")).body()).contains("42205", cause);
        assertThat(registry.node(1).conditions()).anyMatch(finding -> finding.contains(cause));
    }

    @Test
    void theMemberOfAnotherRegistryStopsChanges() {
        registry.register(1, "a");
        int coordinator = cluster.metadata()
                .of(cluster.create("__consumer_offsets", 1).getFirst())
                .leader();
        registry.register(1, "b");
        var protocol =
                new JoinGroupRequest.JoinGroupRequestProtocol().name("v0").metadata(ByteBuffer.allocate(1));
        var join = new JoinGroupRequest()
                .groupId("schema-registry")
                .memberId("")
                .sessionTimeoutMs(6_000)
                .rebalanceTimeoutMs(6_000)
                .protocolType("sr")
                .protocols(List.of(protocol));
        registry.node(coordinator).handle(ApiKey.JOIN_GROUP, 3, join, joined -> {});
        cluster.run(100);

        assertThat(registry.ask(after(coordinator), registration("c", "c")).body())
                .contains("42205", "the group 'schema-registry' has members");
        assertThat(SimulatedRegistry.idIn(registry.ask(after(coordinator), registration("a", "a"))))
                .isOne();
    }
}
