package io.ottla.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.runtime.Effect;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.AlterShareGroupOffsetsRequest;
import io.ottla.wire.message.AlterShareGroupOffsetsResponse;
import io.ottla.wire.message.DeleteGroupsRequest;
import io.ottla.wire.message.DeleteGroupsResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the changes of a share group that wait for share coordinators. */
class ShareOffsetChangesTest {
    private static final ApiMessage DELETE_GROUP = new DeleteGroupsRequest().groupsNames(List.of(ShareRun.GROUP));

    private final ShareRun group = new ShareRun();
    private final MachineRun run = group.run;
    private final List<Object> answers = new ArrayList<>();

    @BeforeEach
    void leaveAnEmptyGroup() {
        group.settle("a");
        group.leave("a");
    }

    @Test
    void otherRequestsWaitWhileOffsetsAreChanged() {
        alterPartitionZero(7);

        assertThat(answers).isEmpty();
        assertThat(group.join("a", "jobs").errorCode()).isEqualTo(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS.code());
        assertThat(run.ask(2, DELETE_GROUP)).isEqualTo("COORDINATOR_LOAD_IN_PROGRESS");

        group.finishJobs();
        assertThat(((AlterShareGroupOffsetsResponse) answers.getFirst()).errorCode())
                .isZero();
        group.settle("a");
        assertThat(group.startOffsets()).containsExactly(7L, -1L);
    }

    @Test
    void aChangeThatTimedOutCannotUndoTheNextOne() {
        alterPartitionZero(7);
        Effect late = run.effects.removeFirst();
        run.advance(30_000);
        assertThat(((AlterShareGroupOffsetsResponse) answers.getFirst()).errorCode())
                .isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE.code());

        alterPartitionZero(9);
        group.finishJobs();
        group.finish(late);

        assertThat(group.startOffsets()).containsExactly(9L, -1L);
    }

    @Test
    void theGroupStaysUntilAllItsStatesAreDeleted() {
        group.failing.add(1);
        assertThat(deleteGroup()).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        run.restart();
        group.failing.clear();

        assertThat(deleteGroup()).isEqualTo(ErrorCode.NONE);

        assertThat(group.states).isEmpty();
        Map<ApiMessage, Boolean> hasValue = new HashMap<>();
        run.log.forEach(record -> hasValue.put(record.key(), record.value().isPresent()));
        assertThat(hasValue).doesNotContainValue(true);
    }

    @Test
    void aHalfDeletedTopicStartsAnewWhenAMemberJoins() {
        group.failing.add(1);
        deleteGroup();
        group.failing.clear();

        assertThat(ShareRun.partitions(group.settle("a"))).containsExactly(0, 1);
        assertThat(group.startOffsets()).containsExactly(-1L, -1L);
    }

    private ErrorCode deleteGroup() {
        run.send(2, DELETE_GROUP, answers::add);
        group.finishJobs();
        return ErrorCode.forCode(((DeleteGroupsResponse) answers.removeLast())
                .results()
                .getFirst()
                .errorCode());
    }

    private void alterPartitionZero(long offset) {
        var partition = new AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestPartition().startOffset(offset);
        var topic = new AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic()
                .topicName("jobs")
                .partitions(List.of(partition));
        run.send(0, new AlterShareGroupOffsetsRequest().groupId(ShareRun.GROUP).topics(List.of(topic)), answers::add);
    }
}
