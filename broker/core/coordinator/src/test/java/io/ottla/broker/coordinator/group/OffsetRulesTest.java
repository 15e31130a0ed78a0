package io.ottla.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.broker.peer.client.BackupMark;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.message.DeleteGroupsRequest;
import io.ottla.wire.message.DeleteGroupsResponse;
import io.ottla.wire.message.DescribeGroupsRequest;
import io.ottla.wire.message.DescribeGroupsResponse;
import io.ottla.wire.message.ListGroupsRequest;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.OffsetCommitResponse;
import io.ottla.wire.message.OffsetDeleteRequest;
import io.ottla.wire.message.OffsetFetchRequest;
import io.ottla.wire.message.OffsetFetchResponse;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the offsets of groups without members, and the answers about unknown groups. */
class OffsetRulesTest {

    private final MachineRun run = new MachineRun(1);
    private final Uuid committedId = run.createTopic("topic", 4);

    @AfterEach
    void theLogRestoresAllOffsets() {
        assertThat(run.replayed().offsets()).hasToString(run.machine.offsets().toString());
    }

    private OffsetCommitRequest commit(long offset, String metadata) {
        return new OffsetCommitRequest()
                .groupId("group")
                .topics(List.of(new OffsetCommitRequest.OffsetCommitRequestTopic()
                        .name("topic")
                        .topicId(committedId)
                        .partitions(List.of(new OffsetCommitRequest.OffsetCommitRequestPartition()
                                .partitionIndex(3)
                                .committedOffset(offset)
                                .committedMetadata(metadata)))));
    }

    private ErrorCode committed(OffsetCommitRequest request) {
        OffsetCommitResponse response = (OffsetCommitResponse) run.ask(10, request);
        return ErrorCode.forCode(
                response.topics().getFirst().partitions().getFirst().errorCode());
    }

    /** Returns the committed offset and its metadata, such as {@code 7 here}. The offset is -1 if there is none. */
    private String fetched(Uuid topicId) {
        OffsetFetchRequest request = new OffsetFetchRequest()
                .groups(List.of(new OffsetFetchRequest.OffsetFetchRequestGroup()
                        .groupId("group")
                        .topics(List.of(new OffsetFetchRequest.OffsetFetchRequestTopics()
                                .name("topic")
                                .topicId(topicId)
                                .partitionIndexes(List.of(3))))));
        var partition = ((OffsetFetchResponse) run.ask(10, request))
                .groups()
                .getFirst()
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
        return partition.committedOffset() + " " + partition.metadata();
    }

    private String fetched() {
        return fetched(committedId);
    }

    /** Returns the id, state and type of each group. */
    private String states() {
        return run.list(new ListGroupsRequest()).stream()
                .map(group -> group.groupId() + " " + group.groupState() + " " + group.groupType())
                .toList()
                .toString();
    }

    @ParameterizedTest
    @ValueSource(ints = {600, 6_000})
    void expiryLooksAtFewGroupsInAStepAndAReplayKeepsNothingOfThem(int groups) {
        for (int i = 0; i < groups; i++) {
            committed(commit(7, "").groupId("group " + (10_000 + i)));
        }

        assertThat(run.machine
                        .due(new GroupTimer.Expiry(GroupTimer.FIRST_GROUP), run.nowMs)
                        .timers())
                .containsExactly(new TimerCommand.Set(new GroupTimer.Expiry("group 10500"), run.nowMs));

        run.setClock(MachineRun.RETENTION_MS);
        run.advance(MachineRun.RETENTION_CHECK_MS);
        assertThat(run.replayed().heapBytes()).isZero();
    }

    @Test
    void committedOffsetsAreFetched() {
        assertThat(fetched()).isEqualTo("-1 ");
        assertThat(committed(commit(7, "here"))).isEqualTo(ErrorCode.NONE);
        assertThat(fetched()).isEqualTo("7 here");
        committed(commit(8, null));
        run.restart();
        assertThat(fetched()).isEqualTo("8 ");
        assertThat(states()).isEqualTo("[group Empty classic]");
    }

    @Test
    void metadataIsLimitedInLength() {
        committed(commit(7, "here"));
        assertThat(committed(commit(8, "m".repeat(4_096)))).isEqualTo(ErrorCode.NONE);
        assertThat(committed(commit(9, "m".repeat(4_097)))).isEqualTo(ErrorCode.OFFSET_METADATA_TOO_LARGE);
        assertThat(fetched()).startsWith("8 ");
    }

    @Test
    void offsetsOfAnotherTopicIdAreNotFetched() {
        committed(commit(7, "here"));
        assertThat(fetched(new Uuid(6, 6))).isEqualTo("-1 ");
        assertThat(fetched(Uuid.ZERO)).isEqualTo("7 here");
    }

    @ParameterizedTest
    @CsvSource({"8, ILLEGAL_GENERATION", "9, GROUP_ID_NOT_FOUND", "10, GROUP_ID_NOT_FOUND"})
    void anUnknownMemberCannotCommit(int version, String error) {
        assertThat(run.ask(version, commit(7, "").generationIdOrMemberEpoch(4).memberId("me")))
                .isEqualTo(error);
        committed(commit(7, ""));
        assertThat(run.ask(version, commit(8, "").generationIdOrMemberEpoch(4).memberId("me")))
                .isEqualTo("UNKNOWN_MEMBER_ID");
    }

    @Test
    void offsetsExpireAndTheirEmptyGroupIsDeleted() {
        committed(commit(7, "here"));
        run.advance(MachineRun.RETENTION_MS - 1);
        assertThat(fetched()).isEqualTo("7 here");

        run.advance(MachineRun.RETENTION_CHECK_MS);

        assertThat(fetched()).isEqualTo("-1 ");
        assertThat(states()).isEqualTo("[]");
    }

    @Test
    void theOffsetsOfBackupsNeverExpire() {
        committed(commit(7, "").groupId(BackupMark.GROUP));

        run.advance(MachineRun.RETENTION_MS + MachineRun.RETENTION_CHECK_MS);

        assertThat(states()).contains(BackupMark.GROUP);
    }

    @Test
    void aCommitRestartsTheRetention() {
        committed(commit(7, "here"));
        run.advance(MachineRun.RETENTION_MS - 1);
        committed(commit(8, "here"));
        run.advance(MachineRun.RETENTION_CHECK_MS);
        assertThat(fetched()).isEqualTo("8 here");
    }

    /**
     * A consumer of a quiet topic may have committed long ago. If the retention started with the commit, the consumer
     * could lose its offset during a restart.
     */
    @Test
    void theRetentionStartsWhenTheLastConsumerLeaves() {
        committed(commit(7, "here"));
        run.advance(MachineRun.RETENTION_MS - 1);
        run.ask(
                1,
                new ConsumerGroupHeartbeatRequest()
                        .groupId("group")
                        .memberId("me")
                        .memberEpoch(0)
                        .rebalanceTimeoutMs(20_000)
                        .subscribedTopicNames(List.of("topic"))
                        .topicPartitions(List.of()));
        run.ask(
                1,
                new ConsumerGroupHeartbeatRequest()
                        .groupId("group")
                        .memberId("me")
                        .memberEpoch(-1));
        run.restart();

        run.advance(MachineRun.RETENTION_CHECK_MS);
        assertThat(fetched()).isEqualTo("7 here");

        run.advance(MachineRun.RETENTION_MS);
        assertThat(fetched()).isEqualTo("-1 ");
    }

    /**
     * The group subscribes to two regular expressions. The coordinator looks up the topics of the second one only after
     * a pause. Until then, that expression may match any topic, so no offset expires.
     */
    @Test
    void offsetsStayWhileTheTopicsOfARegexAreUnknown() {
        OffsetCommitRequest request = commit(7, "here");
        committed(request);
        run.advance(MachineRun.RETENTION_MS - 1);
        join("one", "other.*");
        run.advance(0);
        join("two", "top.*");

        run.advance(1);

        assertThat(fetched(Uuid.ZERO)).isEqualTo("7 here");
    }

    private void join(String memberId, String regex) {
        run.ask(
                1,
                new ConsumerGroupHeartbeatRequest()
                        .groupId("group")
                        .memberId(memberId)
                        .memberEpoch(0)
                        .rebalanceTimeoutMs(20_000)
                        .subscribedTopicNames(List.of())
                        .subscribedTopicRegex(regex)
                        .topicPartitions(List.of()));
    }

    @Test
    void oldClientsMaySetTheRetention() {
        committed(commit(7, "here").retentionTimeMs(1_000));
        run.advance(MachineRun.RETENTION_CHECK_MS);
        assertThat(fetched()).isEqualTo("-1 ");
    }

    @Test
    void oldClientsMaySetAnUnlimitedRetention() {
        committed(commit(7, "here").retentionTimeMs(Long.MAX_VALUE));
        run.advance(2 * MachineRun.RETENTION_MS);
        assertThat(fetched()).isEqualTo("7 here");
    }

    @Test
    void deletingTheLastOffsetKeepsTheGroup() {
        committed(commit(7, "here"));
        OffsetDeleteRequest.OffsetDeleteRequestTopic topic = new OffsetDeleteRequest.OffsetDeleteRequestTopic()
                .name("topic")
                .partitions(List.of(new OffsetDeleteRequest.OffsetDeleteRequestPartition().partitionIndex(3)));
        run.ask(0, new OffsetDeleteRequest().groupId("group").topics(List.of(topic)));
        assertThat(fetched()).isEqualTo("-1 ");
        assertThat(deleted())
                .as("deleting the group, which exists without offsets")
                .isEqualTo(ErrorCode.NONE);
        assertThat(run.ask(0, new OffsetDeleteRequest().groupId("group").topics(List.of(topic))))
                .isEqualTo("GROUP_ID_NOT_FOUND");
    }

    @Test
    void deletingAGroupDeletesItsOffsets() {
        committed(commit(7, "here"));
        assertThat(deleted()).isEqualTo(ErrorCode.NONE);
        assertThat(fetched()).isEqualTo("-1 ");
        assertThat(deleted()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
    }

    private ErrorCode deleted() {
        DeleteGroupsResponse response =
                (DeleteGroupsResponse) run.ask(2, new DeleteGroupsRequest().groupsNames(List.of("group")));
        return ErrorCode.forCode(response.results().getFirst().errorCode());
    }

    @Test
    void deletingATopicDeletesItsOffsets() {
        OffsetCommitRequest request = commit(7, "here");
        committed(request);

        run.deleteTopic(committedId);

        assertThat(fetched(Uuid.ZERO)).isEqualTo("-1 ");
    }

    @ParameterizedTest
    @CsvSource({"5, NONE", "6, GROUP_ID_NOT_FOUND"})
    void anUnknownGroupIsDescribedAsDead(int version, ErrorCode error) {
        DescribeGroupsResponse response =
                (DescribeGroupsResponse) run.ask(version, new DescribeGroupsRequest().groups(List.of("group")));
        assertThat(response.groups().getFirst().groupState()).isEqualTo("Dead");
        assertThat(response.groups().getFirst().errorCode()).isEqualTo(error.code());
    }
}
