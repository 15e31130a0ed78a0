package io.ottla.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.JoinGroupRequest;
import io.ottla.wire.message.JoinGroupResponse;
import io.ottla.wire.message.LeaveGroupRequest;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.ottla.wire.message.OffsetCommitResponse;
import io.ottla.wire.message.TxnOffsetCommitRequest;
import io.ottla.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.ottla.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.ottla.wire.message.TxnOffsetCommitResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests who may commit the offsets of a streams group, and that they outlive a change of its protocol. */
class StreamsOffsetsTest {
    private final StreamsScene scene = StreamsScene.withTasks(2);

    @Test
    void anOlderEpochCommitsOnlyTheTasksThatItHasKept() {
        StreamsThread first = scene.join("a");
        int old = first.epoch;
        StreamsThread second = scene.join("b");
        StreamsScene.settle(first, second);
        assertThat(commit("a", old, 1)).isEqualTo("STALE_MEMBER_EPOCH");

        second.leave();
        first.beat();
        scene.run.restart();

        assertThat(commit("a", old, 0)).isInstanceOf(OffsetCommitResponse.class);
        assertThat(commit("a", old, 1)).isEqualTo("STALE_MEMBER_EPOCH");
        assertThat(commitInTransaction("a", old, 1)).isEqualTo("ILLEGAL_GENERATION");
        assertThat(commitInTransaction("a", first.epoch, 1)).isInstanceOf(TxnOffsetCommitResponse.class);
        assertThat(commit("a", first.epoch + 1, 0)).isEqualTo("STALE_MEMBER_EPOCH");
        assertThat(commitInTransaction("b", second.epoch, 1)).isEqualTo("UNKNOWN_MEMBER_ID");
        assertThat(commit("", -1, 0)).isEqualTo("UNKNOWN_MEMBER_ID");
    }

    @Test
    void onlyTheCurrentEpochCommitsATopicThatTheTopologyDoesNotRead() {
        StreamsThread first = scene.join("a");
        int old = first.epoch;
        StreamsScene.settle(first, scene.join("b"));

        assertThat(commit(9, "a", old, "changelog", 0)).isEqualTo("STALE_MEMBER_EPOCH");
        assertThat(commit(9, "a", first.epoch, "changelog", 0)).isInstanceOf(OffsetCommitResponse.class);
    }

    @Test
    void aMemberCannotCommitInAVersionWithoutMemberEpochs() {
        assertThat(commit(8, "a", scene.join("a").epoch, "input", 0)).isEqualTo("UNSUPPORTED_VERSION");
    }

    @Test
    void anEmptyGroupChangesItsProtocolAndKeepsItsOffsets() {
        StreamsThread member = scene.join("a");
        commit("a", member.epoch, 0);
        assertThat(joinClassic().errorCode()).isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL.code());
        member.leave();

        String classicId = joinClassic().memberId();
        StreamsThread next = new StreamsThread(scene, "b", "b", null);
        assertThat(scene.send(next.request()).errorMessage()).isEqualTo("Group app is not a streams group.");
        scene.run.ask(0, new LeaveGroupRequest().groupId(StreamsScene.GROUP).memberId(classicId));
        next.beat();
        scene.run.restart();

        assertThat(scene.memberIds()).containsExactly("b");
        assertThat(scene.run.machine.offsets().count()).isOne();
    }

    @Test
    void offsetsAndGroupExpireOneRetentionAfterTheLastMember() {
        commit("a", scene.join("a").epoch, 0);
        scene.run.setClock(2 * MachineRun.RETENTION_MS);
        scene.run.advance(2 * MachineRun.RETENTION_CHECK_MS);
        assertThat(scene.run.machine.offsets().count()).isOne();

        scene.run.advance(MachineRun.RETENTION_MS);
        assertThat(scene.describe().errorMessage()).isEqualTo("Group app not found.");
    }

    private JoinGroupResponse joinClassic() {
        List<Object> answers = new ArrayList<>();
        scene.run.send(
                3,
                new JoinGroupRequest()
                        .groupId(StreamsScene.GROUP)
                        .sessionTimeoutMs(10_000)
                        .rebalanceTimeoutMs(10_000)
                        .protocolType("consumer")
                        .protocols(List.of(new JoinGroupRequest.JoinGroupRequestProtocol().name("stream"))),
                answers::add);
        scene.run.advance(0);
        return (JoinGroupResponse) answers.getFirst();
    }

    private Object commit(String memberId, int epoch, int partition) {
        return commit(9, memberId, epoch, "input", partition);
    }

    private Object commit(int version, String memberId, int epoch, String topic, int partition) {
        return scene.run.ask(
                version,
                new OffsetCommitRequest()
                        .groupId(StreamsScene.GROUP)
                        .memberId(memberId)
                        .generationIdOrMemberEpoch(epoch)
                        .topics(List.of(new OffsetCommitRequestTopic()
                                .name(topic)
                                .partitions(List.of(new OffsetCommitRequestPartition().partitionIndex(partition))))));
    }

    private Object commitInTransaction(String memberId, int epoch, int partition) {
        TxnOffsetCommitRequest request = new TxnOffsetCommitRequest()
                .groupId(StreamsScene.GROUP)
                .memberId(memberId)
                .generationIdOrMemberEpoch(epoch)
                .topics(List.of(new TxnOffsetCommitRequestTopic()
                        .name("input")
                        .partitions(List.of(new TxnOffsetCommitRequestPartition().partitionIndex(partition)))));
        return scene.run.ask(new GroupCommand.TransactionalCommit(
                new GroupCommand.Caller("client", "", (short) 5, GroupCommand.Caller.ALL_TOPICS), request));
    }
}
