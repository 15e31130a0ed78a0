package io.ottla.broker.node.simulation;

import static io.ottla.broker.node.simulation.SimulatedRegistry.get;
import static io.ottla.broker.node.simulation.SimulatedRegistry.registration;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.RestoreTopic;
import io.ottla.registry.rest.Request;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.storage.remote.Era;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.DeleteRecordsRequest;
import io.ottla.wire.message.DeleteRecordsResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An id gets no second schema after its record is lost, even if no node remembers it. */
@Tag("long")
@Guarantee("schema-ids-not-reused")
class SchemaLossTest {
    private static final int PATIENCE_MS = 20_000;
    private static final Map<String, String> COMPACTED = Map.of("cleanup.policy", "compact");

    private String settings = "";
    private final SimulatedCluster cluster = new SimulatedCluster(
            new ClusterPlan(Pace.HURRIED, 3, 1, Set.of(), id -> settings), new SplittableRandom(1));
    private final SimulatedRegistry registry = new SimulatedRegistry(cluster);

    @BeforeEach
    void start() {
        cluster.start();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private int idOf(String subject, String schema) {
        return SimulatedRegistry.idIn(registry.insist(1, registration(subject, schema)));
    }

    private void deleteTopic() {
        cluster.operator().deleteTopic(SchemaTopic.NAME);
        cluster.runUntil(
                "the topic is gone", PATIENCE_MS, () -> registry.partition().isEmpty());
    }

    private void restart() {
        cluster.hosts().forEach(SimulatedHost::kill);
        cluster.hosts().forEach(SimulatedHost::start);
        registry.subjects(1);
    }

    private void importSchema(String subject, int id) {
        registry.insist(1, Request.of("PUT", "/mode?force=true", "{\"mode\":\"IMPORT\"}"));
        registry.insist(
                1, Request.of("POST", "/subjects/" + subject + "/versions", "{\"schema\":\"old\",\"id\":" + id + "}"));
        registry.insist(1, Request.of("PUT", "/mode", "{\"mode\":\"READWRITE\"}"));
    }

    private void mirror() {
        cluster.operator().createMirror(SchemaTopic.NAME, List.of(1), COMPACTED);
        cluster.run(500);
    }

    private void promote() {
        cluster.operator().configure(SchemaTopic.NAME, "ottla.mirror.state", "promoted");
        cluster.run(500);
    }

    @Test
    void eachDeletionOfTheTopicIsFollowedByNewIds() {
        List<Integer> ids = new ArrayList<>(List.of(idOf("s", "cents")));

        for (String schema : List.of("seconds", "metres")) {
            deleteTopic();
            restart();
            ids.add(idOf("s", schema));
        }

        assertThat(ids).containsExactly(1, 1_000_001, 2_000_001);
        assertThat(registry.ask(1, get("/schemas/ids/1")).body()).contains("40403");
    }

    @Test
    void aTopicThatAClientCreatesAgainHasNewIdsInEachContext() {
        idOf(":.c:s", "cents");
        deleteTopic();
        registry.create(1, 1, COMPACTED);
        restart();

        assertThat(List.of(idOf("s", "seconds"), idOf(":.c:s", "seconds"))).containsOnly(1_000_001);
    }

    @Test
    void theLostSchemasCanBeImportedAfterNewOnes() {
        idOf("s", "old");
        deleteTopic();
        restart();
        idOf("t", "new");

        importSchema("s", 1);

        assertThat(registry.ask(1, get("/schemas/ids/1/schema")).body()).isEqualTo("old");
    }

    @Test
    void aRestoredTopicHasNewIds() {
        var topic = new CreateTopics.NewTopic(SchemaTopic.NAME, 1, (short) 1, List.of(), COMPACTED);
        var origin = new RestoreTopic.Origin(new Uuid(9, 9), Era.epochAfter(0, new SplittableRandom(1)), 0);
        cluster.operator().submit(new RestoreTopic(topic, origin, false));
        cluster.run(500);

        assertThat(idOf("s", "a")).isEqualTo(1_000_001);
    }

    @Test
    void aPromotedMirrorLeavesOutTheIdsThatItsSourceMayHaveGiven() {
        mirror();
        promote();

        assertThat(List.of(idOf("s", "a"), idOf("t", "b"), idOf(":.c:s", "a")))
                .containsExactly(2_000_001, 2_000_002, 2_000_001);
    }

    @Test
    void theIdsOfRecordsThatRetentionHasDeletedStayUsed() {
        registry.create(1, 1, Map.of("cleanup.policy", "delete", "retention.ms", "-1"));
        idOf("s", "cents");
        idOf("t", "metres");
        settings = "log.retention.bytes=0";
        restart();
        cluster.runUntil(
                "the records are gone", PATIENCE_MS, () -> registry.subjects(1).equals("[]"));
        cluster.operator().configure(SchemaTopic.NAME, "cleanup.policy", "compact");
        cluster.run(500);
        restart();

        assertThat(registry.subjects(1)).isEqualTo("[]");
        assertThat(idOf("s", "seconds")).isEqualTo(3);
    }

    @Test
    void compactionLeavesNoGap() {
        registry.create(1, 1, SimulatedRegistry.COMPACTED_SOON);
        for (int round = 0; round < 40; round++) {
            registry.insist(1, Request.of("PUT", "/config", "{\"normalize\":" + (round % 2 == 0) + "}"));
            cluster.run(100);
        }
        restart();

        assertThat(idOf("s", "a")).isOne();
    }

    @Test
    void aRequestDeletesNoRecords() {
        registry.create(1, 1, Map.of("cleanup.policy", "delete", "retention.ms", "-1"));
        idOf("s", "cents");
        var all = new DeleteRecordsRequest.DeleteRecordsTopic()
                .name(SchemaTopic.NAME)
                .partitions(List.of(new DeleteRecordsRequest.DeleteRecordsPartition().offset(-1)));
        List<Object> answers = new ArrayList<>();

        registry.node(registry.leader())
                .handle(ApiKey.DELETE_RECORDS, 2, new DeleteRecordsRequest().topics(List.of(all)), answers::add);
        cluster.runUntil("it is answered", PATIENCE_MS, () -> !answers.isEmpty());

        var answer = ((DeleteRecordsResponse) answers.getFirst()).topics().getFirst();
        assertThat(answer.partitions().getFirst().errorCode()).isEqualTo(ErrorCode.POLICY_VIOLATION.code());
        assertThat(registry.subjects(1)).isEqualTo("[\"s\"]");
    }
}
