package io.ottla.broker.coordinator.group;

import static io.ottla.broker.coordinator.group.ShareRun.partitions;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.record.group.ShareGroupStatePartitionMetadataValue;
import org.junit.jupiter.api.Test;

/** Tests how members of a share group join, get partitions and go. */
class ShareMembershipTest {
    private final ShareRun group = new ShareRun();
    private final MachineRun run = group.run;

    @Test
    void aNewGroupGetsItsPartitionsAsSoonAsTheyHaveAState() {
        var joined = group.join("a", "jobs");
        assertThat(partitions(joined)).isEmpty();
        assertThat(joined.memberEpoch()).isEqualTo(2);
        assertThat(joined.heartbeatIntervalMs()).isEqualTo(50);

        group.finishJobs();
        var assigned = group.heartbeat("a");

        assertThat(partitions(assigned)).containsExactly(0, 1);
        assertThat(assigned.memberEpoch()).isEqualTo(3);
        assertThat(assigned.heartbeatIntervalMs()).isEqualTo(5_000);
    }

    @Test
    void aMemberWhoseTargetHasToWaitComesBackWhenItIsDue() {
        group.settle("a");
        run.advance(300);

        assertThat(group.join("b", "jobs").heartbeatIntervalMs()).isEqualTo(700);

        run.advance(700);
        assertThat(partitions(group.heartbeat("b"))).containsExactly(1);
        assertThat(partitions(group.heartbeat("a"))).containsExactly(0);
    }

    @Test
    void aTopicThatAppearsLaterTakesOneEpoch() {
        group.join("a", "later");
        run.advance(4_000);
        run.createTopic("later", 1);

        assertThat(group.heartbeat("a").memberEpoch()).isEqualTo(2);
        group.finishJobs();
        assertThat(group.heartbeat("a").memberEpoch()).isEqualTo(3);
    }

    @Test
    void aHeartbeatWithoutNewsWritesNothing() {
        group.settle("a");
        int written = run.log.size();

        assertThat(group.heartbeat("a").assignment()).isNull();
        assertThat(run.log).hasSize(written);
    }

    @Test
    void theGroupSurvivesAMoveAndASilentMemberIsStillRemoved() {
        group.settle("a");
        run.advance(1_000);
        group.join("b", "jobs");
        group.heartbeat("a");
        var before = group.describe();

        run.restart();
        assertThat(group.describe()).isEqualTo(before);
        run.advance(44_999);
        assertThat(group.heartbeat("a").assignment()).isNull();
        run.advance(1);

        assertThat(partitions(group.heartbeat("a"))).containsExactly(0, 1);
        assertThat(group.heartbeat("b").errorCode()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID.code());
    }

    @Test
    void anEmptyGroupNeverExpires() {
        group.settle("a");
        group.leave("a");

        run.advance(2 * MachineRun.RETENTION_CHECK_MS);

        assertThat(group.describe().groupState()).isEqualTo("Empty");
        assertThat(group.describe().assignmentEpoch())
                .isEqualTo(group.describe().groupEpoch());
    }

    @Test
    void aDeletedTopicIsTakenAwayAtOnceAndForgotten() {
        group.settle("a");

        run.deleteTopic(group.jobs);

        assertThat(lastStored()).isEqualTo(new ShareGroupStatePartitionMetadataValue());
        assertThat(partitions(group.heartbeat("a"))).isEmpty();
    }

    @Test
    void aTopicThatWasDeletedDuringAMoveIsForgottenLater() {
        group.settle("a");

        run.deleteTopicWhileLoading(group.jobs);
        run.advance(60_000);

        assertThat(lastStored()).isEqualTo(new ShareGroupStatePartitionMetadataValue());
    }

    private ApiMessage lastStored() {
        return run.log.getLast().value().orElseThrow().message();
    }
}
