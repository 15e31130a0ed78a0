package io.ottla.compat.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.OnBothTargets;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.CopartitionGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskOffset;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the answers to single requests of streams groups, also to those that Kafka Streams never sends. */
class StreamsRequestsTest extends OnBothTargets {
    private RawStreamsGroup group;

    @BeforeEach
    void connect() throws IOException {
        group = new RawStreamsGroup(target, uniqueTopic("streams-requests"));
    }

    @AfterEach
    void disconnect() throws IOException {
        group.close();
    }

    @Test
    void theFirstMemberGetsAllTasksAndItsChangelog() {
        var answer = group.found("a");

        var expected = new StreamsGroupHeartbeatResponseData()
                .setMemberId("a")
                .setMemberEpoch(answer.memberEpoch())
                .setHeartbeatIntervalMs(answer.heartbeatIntervalMs())
                .setTaskOffsetIntervalMs(60_000)
                .setActiveTasks(List.of(new StreamsGroupHeartbeatResponseData.TaskIds()
                        .setSubtopologyId("0")
                        .setPartitions(List.of(0, 1))))
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of());
        assertThat(group.ask(ApiKeys.STREAMS_GROUP_HEARTBEAT, 0, group.join("a")))
                .isEqualTo(expected);
        assertThat(answer).isEqualTo(expected.setAcceptableRecoveryLag(10_000));
        try (Admin admin = Clients.admin(target)) {
            ConfigResource changelog = new ConfigResource(ConfigResource.Type.TOPIC, group.changelog());
            assertThat(Clients.get(admin.describeConfigs(List.of(changelog)).all())
                            .get(changelog)
                            .get("cleanup.policy")
                            .value())
                    .isEqualTo("compact");
        }
    }

    @Test
    void wrongHeartbeatsAreRefused() {
        assertRefused(Errors.GROUP_ID_NOT_FOUND, group.heartbeat("a", 1), group.heartbeat("a", -1));
        int epoch = group.found("a").memberEpoch();

        assertRefused(
                Errors.UNKNOWN_MEMBER_ID,
                group.heartbeat("b", epoch),
                group.heartbeat("b", -1),
                group.heartbeat("a", epoch).setInstanceId("unknown"));
        assertRefused(Errors.FENCED_MEMBER_EPOCH, group.heartbeat("a", epoch + 1), group.heartbeat("a", epoch - 1));
        assertRefused(
                Errors.INVALID_REQUEST,
                group.join(""),
                group.join("b").setGroupId(" "),
                group.join("b").setInstanceId(""),
                group.join("b").setRackId(""),
                group.join("b").setRebalanceTimeoutMs(-1),
                group.join("b").setTopology(null),
                group.join("b").setActiveTasks(null),
                group.join("b").setActiveTasks(oneTask("0")),
                group.join("b").setStandbyTasks(oneTask("0")),
                group.join("b").setWarmupTasks(oneTask("0")),
                group.join("a").setMemberEpoch(epoch),
                group.join("b", group.subtopology().setSubtopologyId("changed")),
                group.join("b", group.subtopology().setSourceTopicRegex(List.of(".*"))),
                group.heartbeat("a", -2),
                group.heartbeat("a", -3),
                group.heartbeat("a", epoch).setActiveTasks(List.of()),
                group.having("a", epoch, List.of(2)),
                group.having("a", epoch, List.of()).setActiveTasks(oneTask("unknown")),
                group.heartbeat("a", epoch).setTaskOffsets(List.of(new TaskOffset(), new TaskOffset())));
        assertRefused(
                Errors.STREAMS_INVALID_TOPOLOGY,
                group.join("b", group.subtopology().setSourceTopics(List.of("__consumer_offsets"))),
                group.join("b", group.subtopology().setRepartitionSinkTopics(List.of("no name"))),
                group.join(
                        "b",
                        group.subtopology()
                                .setStateChangelogTopics(
                                        List.of(new TopicInfo().setName("sized").setPartitions(2)))));
        assertThat(group.describe().groupEpoch()).isEqualTo(epoch);
    }

    @Test
    void aJoinOfRepartitionTopicsTakesTheSizeOfAnUnrelatedOne() {
        var join = joinBesideFixedTopics(3, 3);

        Await.until(
                Duration.ofMinutes(1),
                () -> "the topics, not " + group.send(join),
                () -> !group.send(join).activeTasks().isEmpty());

        assertThat(group.describe().topology().subtopologies())
                .flatMap(subtopology -> subtopology.repartitionSourceTopics())
                .map(topic -> topic.partitions())
                .containsExactly(3, 3, 3, 3);
    }

    @Test
    void unrelatedTopicsOfDifferentSizesStopAJoinOnlyInKafka() {
        var join = joinBesideFixedTopics(3, 4);

        String expected =
                target.kind() == TargetKind.OTTLA ? "Internal topics are missing" : "same number of partitions";
        Await.until(
                Duration.ofMinutes(1),
                () -> expected + " in " + group.send(join),
                () -> group.send(join).status().toString().contains(expected));
    }

    /** A topology that joins two repartition topics without a size, and has two others with these sizes. */
    private StreamsGroupHeartbeatRequestData joinBesideFixedTopics(int firstSize, int secondSize) {
        Clients.createTopic(target, group.input(), 2, Map.of());
        List<Integer> sizes = List.of(0, 0, firstSize, secondSize);
        List<TopicInfo> topics = IntStream.range(0, sizes.size())
                .mapToObj(i -> new TopicInfo().setName(group.input() + "-" + i).setPartitions(sizes.get(i)))
                .toList();
        var join = group.join("a");
        join.topology()
                .setSubtopologies(List.of(
                        new Subtopology()
                                .setSubtopologyId("0")
                                .setSourceTopics(List.of(group.input()))
                                .setRepartitionSinkTopics(
                                        topics.stream().map(TopicInfo::name).toList()),
                        new Subtopology()
                                .setSubtopologyId("1")
                                .setRepartitionSourceTopics(topics.subList(0, 2))
                                .setCopartitionGroups(List.of(new CopartitionGroup()
                                        .setRepartitionSourceTopics(List.of((short) 0, (short) 1)))),
                        new Subtopology().setSubtopologyId("2").setRepartitionSourceTopics(topics.subList(2, 4))));
        return join;
    }

    @Test
    void theCauseOfAFailedCreationReachesTheMember() {
        Clients.createTopic(target, group.input(), 1, Map.of());
        var join = group.join(
                "a",
                group.subtopology()
                        .setStateChangelogTopics(List.of(
                                new TopicInfo().setName(group.changelog()).setReplicationFactor((short) 99))));

        Await.until(
                Duration.ofMinutes(1),
                () -> "the cause in " + group.send(join),
                () -> group.send(join).status().toString().matches(".*Creation failed: .*99.*"));
        assertThat(group.describe().groupState()).isEqualTo("NotReady");
    }

    @Test
    void offsetsOfTasksAreDescribedAndDescriptionsOfTopologiesAreRefused() {
        int epoch = group.found("a").memberEpoch();
        group.send(group.heartbeat("a", epoch)
                .setTaskOffsets(List.of(new TaskOffset().setSubtopologyId("0").setOffset(7))));
        var refusal = (StreamsGroupTopologyDescriptionUpdateResponseData) group.ask(
                ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE,
                0,
                new StreamsGroupTopologyDescriptionUpdateRequestData()
                        .setGroupId(group.describe().groupId())
                        .setMemberId("a"));

        assertThat(refusal.errorCode()).isEqualTo(Errors.UNSUPPORTED_VERSION.code());
        assertThat(group.describe().topologyDescriptionStatus()).isOne();
        assertThat(group.describe()
                        .members()
                        .getFirst()
                        .taskOffsets()
                        .getFirst()
                        .offset())
                .isEqualTo(7);
    }

    private static List<TaskIds> oneTask(String subtopologyId) {
        return List.of(new TaskIds().setSubtopologyId(subtopologyId).setPartitions(List.of(0)));
    }

    private void assertRefused(Errors error, StreamsGroupHeartbeatRequestData... requests) {
        assertThat(requests)
                .allSatisfy(
                        request -> assertThat(Errors.forCode(group.send(request).errorCode()))
                                .isEqualTo(error));
    }
}
