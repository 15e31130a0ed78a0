package io.ottla.broker.coordinator.group;

import static io.ottla.broker.coordinator.group.StreamsScene.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.message.ConsumerGroupHeartbeatResponse;
import io.ottla.wire.message.DeleteGroupsRequest;
import io.ottla.wire.message.ListGroupsRequest;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.ottla.wire.message.OffsetCommitResponse;
import io.ottla.wire.message.ShareGroupHeartbeatRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A release without share groups and streams groups skips their records, and lets other groups take their ids. */
class ReusedGroupIdTest {
    private final StreamsScene scene = StreamsScene.withTasks(1);

    /** The coordinator of such a release, which has seen none of the scene's records. */
    private final MachineRun older = StreamsScene.withTasks(1).run;

    @Test
    void aConsumerGroupKeepsTheIdOfAStreamsGroup() {
        scene.join("thread").leave();
        int epoch = joinConsumer();
        upgrade();

        assertThat(commit(scene.run, "consumer", epoch)).isInstanceOf(OffsetCommitResponse.class);
        assertThat(scene.errorOf(new StreamsThread(scene, "a", "a", null).request()))
                .isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
    }

    @Test
    void aConsumerGroupKeepsTheIdOfAShareGroup() {
        joinWorker();
        int epoch = joinConsumer();
        upgrade();

        assertThat(commit(scene.run, "consumer", epoch)).isInstanceOf(OffsetCommitResponse.class);
    }

    @Test
    void committedOffsetsKeepTheIdOfAShareGroupUntilTheyAreDeleted() {
        joinWorker();
        commit(older, "", -1);
        upgrade();
        assertThat(commit(scene.run, "", -1)).isInstanceOf(OffsetCommitResponse.class);

        scene.run.ask(2, new DeleteGroupsRequest().groupsNames(List.of(GROUP)));
        var listed = scene.run.list(new ListGroupsRequest());
        assertThat(listed).extracting(group -> group.groupType()).containsExactly("share");
    }

    private void upgrade() {
        assertThat(scene.run.log).isNotEmpty();
        scene.run.log.addAll(older.log);
        scene.run.restart();
    }

    private void joinWorker() {
        scene.run.ask(
                1,
                new ShareGroupHeartbeatRequest()
                        .groupId(GROUP)
                        .memberId("worker")
                        .subscribedTopicNames(List.of("input")));
    }

    private int joinConsumer() {
        var join = new ConsumerGroupHeartbeatRequest()
                .groupId(GROUP)
                .memberId("consumer")
                .rebalanceTimeoutMs(10_000)
                .subscribedTopicNames(List.of("input"))
                .topicPartitions(List.of());
        return ((ConsumerGroupHeartbeatResponse) older.ask(1, join)).memberEpoch();
    }

    private static Object commit(MachineRun run, String memberId, int epoch) {
        var topic =
                new OffsetCommitRequestTopic().name("input").partitions(List.of(new OffsetCommitRequestPartition()));
        return run.ask(
                9,
                new OffsetCommitRequest()
                        .groupId(GROUP)
                        .memberId(memberId)
                        .generationIdOrMemberEpoch(epoch)
                        .topics(List.of(topic)));
    }
}
