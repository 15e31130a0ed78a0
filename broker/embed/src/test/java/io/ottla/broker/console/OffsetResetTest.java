package io.ottla.broker.console;

import static io.ottla.broker.console.ActionsTest.assertAnswer;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.console.action.Writes;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.message.ConsumerGroupHeartbeatResponse;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import io.ottla.wire.message.StreamsGroupHeartbeatResponse;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a reset stores the offsets of its preview, or none. Each test has a group at offset 2 of 4 records. */
@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OffsetResetTest {
    private Ottla broker;
    private Admin admin;
    private ConsoleUser user;
    private int tests;

    /** Of both the group and its topic. */
    private String name;

    private String reset;
    private TopicPartition partition;

    @BeforeAll
    void start() {
        broker = Ottla.start(ActionsTest.withConsole()
                .set(Writes.KEY, "all")
                .set("transaction.state.log.num.partitions", "1")
                .build());
        admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
        user = ConsoleUser.of(broker);
    }

    @AfterAll
    void stop() {
        admin.close();
        broker.close();
    }

    @BeforeEach
    void fill() throws Exception {
        name = "n" + ++tests;
        reset = "groups/" + name + "/offsets";
        partition = new TopicPartition(name, 0);
        user.apply("topics", "{'name':'" + name + "'}");
        sendUpTo(3);
        commit(2);
    }

    private void sendUpTo(long offset) throws Exception {
        String answer;
        do {
            answer = user.post("/api/topics/" + name + "/messages", "a record").body();
        } while (!answer.contains("\"offset\":" + offset));
    }

    private void commit(long offset) throws Exception {
        admin.alterConsumerGroupOffsets(name, Map.of(partition, new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    private long committed() throws Exception {
        return admin.listConsumerGroupOffsets(name)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(partition)
                .offset();
    }

    private String plan(String to) throws Exception {
        return user.preview(reset, "{'to':'" + to + "'}").body();
    }

    @ParameterizedTest
    @CsvSource({
        "earliest, , 0",
        "latest, , 4",
        "offset, 3, 3",
        "offset, 9, 4",
        "shift, -1, 1",
        "shift, -9, 0",
        "shift, 9223372036854775807, 4",
        "time, 0, 0",
        "time, 9000000000000, 4"
    })
    void theOffsetOfThePreviewHoldsAlthoughRecordsArrive(String to, Long value, long expected) throws Exception {
        var plan = user.preview(reset, "{'to':'" + to + "','value':" + value + "}");
        assertAnswer(plan, 200, "'from':2,'to':" + expected);
        assertThat(committed()).isEqualTo(2);
        sendUpTo(4);

        assertAnswer(user.apply(reset, plan.body()), 200, "'applied':true");
        assertThat(committed()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"time, 9000000000000, is in the future", "offset, 9, is outside the log"})
    void aPlaceBeyondTheLogHasAWarning(String to, long value, String warning) throws Exception {
        assertThat(user.preview(reset, "{'to':'" + to + "','value':" + value + "}")
                        .body())
                .contains("\"warnings\":[", warning);
        assertThat(user.preview(reset, "{'to':'" + to + "','value':1}").body()).doesNotContain("warnings");
    }

    @Test
    void aRewindOfRepartitionTopicsHasAWarningUnlessTheTopicIsNamed() throws Exception {
        String own = name + "-counts-repartition";
        user.apply("topics", "{'name':'" + own + "'}");
        assertAnswer(user.post("/api/topics/" + own + "/messages", "a record"), 200, "'offset':0");
        admin.alterConsumerGroupOffsets(name, Map.of(new TopicPartition(own, 0), new OffsetAndMetadata(1)))
                .all()
                .get();

        assertThat(plan("latest")).doesNotContain("warnings");
        assertAnswer(user.preview(reset, "{'to':'earliest','topic':'" + own + "'}"), 200, "'lag':1}],'applied'");
        assertThat(plan("earliest")).containsPattern("\"warnings\":.*" + own + "-0.*twice");
        assertAnswer(user.apply(reset, plan("earliest")), 200, "'applied':true");
    }

    @Test
    void aCommitOutdatesThePreview() throws Exception {
        String plan = plan("earliest");
        commit(3);

        assertAnswer(user.apply(reset, plan), 409, "has moved");
        assertThat(committed()).isEqualTo(3);
    }

    @Test
    void deletedRecordsOutdateThePreview() throws Exception {
        String plan = plan("earliest");
        admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(1)))
                .all()
                .get();

        assertAnswer(user.apply(reset, plan), 409, "no longer has offset 0");
        assertThat(plan("earliest")).contains("\"to\":1");
    }

    @Test
    void aPlanHoldsOnlyForItsGroupAndItsTopicId() throws Exception {
        String ofOtherTopic = plan("latest").replaceFirst("topicId\":\"[^\"]+", "topicId\":\"" + new Uuid(7, 7));

        assertAnswer(user.apply(reset, ofOtherTopic), 409, "created again");
        assertAnswer(user.apply("groups/other/offsets", plan("latest")), 400, "response to a preview");
        assertAnswer(user.apply(reset, "{'to':'latest'}"), 400, "response to a preview");
    }

    @Test
    void aWrongWishIsRefused() throws Exception {
        assertAnswer(user.preview("groups/none/offsets", "{'to':'latest'}"), 404, "no group none");
        assertAnswer(user.preview(reset, "{'to':'latest','topic':'none'}"), 404, "topic none");
        assertAnswer(user.preview(reset, "{'to':'latest','topic':'n1','partition':1}"), 404, "no partition 1");
        assertAnswer(user.preview(reset, "{'to':'latest','partition':0}"), 400, "needs a topic");
        assertAnswer(user.preview(reset, "{'to':'offset'}"), 400, "value must be");
    }

    @Test
    void aMemberIsShownWithItsPartitionAndPreventsAReset() throws Exception {
        String plan = plan("earliest");
        var join = new ConsumerGroupHeartbeatRequest()
                .groupId(name)
                .memberId("member")
                .rebalanceTimeoutMs(60_000)
                .subscribedTopicNames(List.of(name))
                .topicPartitions(List.of());
        try (ClusterClient client = new ClusterClient(CensusTest.home(broker))) {
            ConsumerGroupHeartbeatResponse answer;
            do {
                answer = client.askOnce(1, join, ConsumerGroupHeartbeatResponse.class);
            } while (answer.assignment() == null
                    || answer.assignment().topicPartitions().isEmpty());
        }

        assertAnswer(user.get("/api/groups/" + name), 200, "{'topic':'" + name + "','partitions':[0]}");
        assertAnswer(user.apply(reset, plan), 409, "stop its consumers");
    }

    @Test
    void offsetsInAnOpenTransactionPreventAReset() throws Exception {
        String plan = plan("earliest");
        Map<String, Object> settings =
                Map.of("bootstrap.servers", broker.bootstrapServers(), "transactional.id", name, "group.id", name);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(partition, new OffsetAndMetadata(3)), consumer.groupMetadata());

            assertAnswer(user.apply(reset, plan), 409, "an open transaction");
        }
    }

    @Test
    void aStreamsGroupIsResetOnceItsMemberHasLeft() throws Exception {
        var source = new StreamsGroupHeartbeatRequest.Subtopology()
                .subtopologyId("0")
                .sourceTopics(List.of(name));
        heartbeat(new StreamsGroupHeartbeatRequest()
                .processId("process")
                .rebalanceTimeoutMs(60_000)
                .topology(new StreamsGroupHeartbeatRequest.Topology().subtopologies(List.of(source)))
                .activeTasks(List.of())
                .standbyTasks(List.of())
                .warmupTasks(List.of()));
        assertThat(plan("earliest")).contains("stop its consumers");

        heartbeat(new StreamsGroupHeartbeatRequest().memberEpoch(-1));

        assertAnswer(user.apply(reset, plan("earliest")), 200, "'applied':true");
        assertThat(committed()).isZero();
    }

    private void heartbeat(StreamsGroupHeartbeatRequest request) throws Exception {
        try (ClusterClient client = new ClusterClient(CensusTest.home(broker))) {
            var answer =
                    client.askOnce(1, request.groupId(name).memberId("member"), StreamsGroupHeartbeatResponse.class);
            assertThat(answer.errorCode()).as(answer.errorMessage()).isZero();
        }
    }
}
