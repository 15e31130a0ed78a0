package io.ottla.broker.console;

import static io.ottla.broker.console.ActionsTest.assertAnswer;

import io.ottla.broker.Ottla;
import io.ottla.broker.console.action.Writes;
import io.ottla.broker.node.Traffic;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.message.ShareGroupHeartbeatRequest;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the console deletes the group of its preview, whatever its name, unless the group has been used since. */
@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GroupDeletionTest {
    private Ottla broker;
    private ConsoleUser user;

    @BeforeAll
    void start() throws Exception {
        broker = Ottla.start(ActionsTest.withConsole()
                .set(Writes.KEY, "all")
                .set("share.coordinator.state.topic.num.partitions", "1")
                .build());
        user = ConsoleUser.of(broker);
        Traffic.produce(broker);
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    @ParameterizedTest
    @CsvSource({
        "g, groups/g/deletion?",
        "a/b, groups/a%2Fb/deletion?",
        ".., groups/-/deletion?name=..&",
        "'', groups/-/deletion?name=&"
    })
    void onlyTheConfirmationDeletesAGroup(String name, String action) throws Exception {
        Traffic.commit(broker, name, 1);

        var plan = user.preview(action, "{}");

        assertAnswer(plan, 200, "'group':'" + name + "','partitionCount':1");
        assertAnswer(user.preview(action + "apply", plan.body()), 200, "'applied':true");
        assertAnswer(user.preview(action, "{}"), 404, "there is no group " + name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"consumer", "share", "streams"})
    void aGroupOfEachTypeIsDeletedOnceItsMemberHasLeft(String type) throws Exception {
        String action = "groups/" + type + "/deletion";
        Traffic.commit(broker, "loads the coordinator", 0);
        try (ClusterClient client = new ClusterClient(CensusTest.home(broker))) {
            client.askOnce(1, joining(type), ApiMessage.class);
            assertAnswer(user.preview(action, "{}"), 409, "has members");
            client.askOnce(1, leaving(type), ApiMessage.class);
        }

        assertAnswer(user.apply(action, user.preview(action, "{}").body()), 200, "'applied':true");
        assertAnswer(user.preview(action, "{}"), 404, "there is no group " + type);
    }

    private static ApiMessage joining(String type) {
        List<String> topics = List.of("t");
        var reading = new StreamsGroupHeartbeatRequest.Subtopology()
                .subtopologyId("0")
                .sourceTopics(topics);
        return switch (type) {
            case "consumer" ->
                new ConsumerGroupHeartbeatRequest()
                        .groupId(type)
                        .memberId("m")
                        .rebalanceTimeoutMs(60_000)
                        .subscribedTopicNames(topics)
                        .topicPartitions(List.of());
            case "share" ->
                new ShareGroupHeartbeatRequest().groupId(type).memberId("m").subscribedTopicNames(topics);
            default ->
                new StreamsGroupHeartbeatRequest()
                        .groupId(type)
                        .memberId("m")
                        .processId("p")
                        .rebalanceTimeoutMs(60_000)
                        .topology(new StreamsGroupHeartbeatRequest.Topology().subtopologies(List.of(reading)))
                        .activeTasks(List.of())
                        .standbyTasks(List.of())
                        .warmupTasks(List.of());
        };
    }

    private static ApiMessage leaving(String type) {
        return switch (type) {
            case "consumer" ->
                new ConsumerGroupHeartbeatRequest().groupId(type).memberId("m").memberEpoch(-1);
            case "share" ->
                new ShareGroupHeartbeatRequest().groupId(type).memberId("m").memberEpoch(-1);
            default ->
                new StreamsGroupHeartbeatRequest().groupId(type).memberId("m").memberEpoch(-1);
        };
    }

    @Test
    void aGroupThatHasCommittedSinceThePreviewStays() throws Exception {
        Traffic.commit(broker, "used", 0);
        String plan = user.preview("groups/used/deletion", "{}").body();
        Traffic.commit(broker, "used", 1);

        assertAnswer(user.apply("groups/used/deletion", plan), 409, "make a new preview");
        assertAnswer(user.apply("groups/used/deletion", "{}"), 400, "must be the response to a preview");
        assertAnswer(user.preview("groups/used/deletion", "{}"), 200, "'partitionCount':1");
    }
}
