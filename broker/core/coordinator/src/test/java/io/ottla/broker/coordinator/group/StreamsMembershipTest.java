package io.ottla.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.SingleNode;
import io.ottla.broker.coordinator.group.streams.task.TaskRole;
import io.ottla.broker.coordinator.group.streams.task.Tasks;
import io.ottla.wire.api.ErrorCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how members of a streams group join, hand over tasks, and leave. */
class StreamsMembershipTest {
    private final StreamsScene scene = StreamsScene.withTasks(2);

    @Test
    void theFirstMemberIsCalledBackWhenTheInitialDelayEnds() {
        scene.configure("initial.rebalance.delay.ms", "3000");
        StreamsThread first = scene.join("a");
        scene.run.advance(1_000);

        assertThat(first.beat().heartbeatIntervalMs()).isEqualTo(2_000);
        assertThat(first.statuses()).singleElement().asString().startsWith("5 ");
        assertThat(first.epoch).isEqualTo(1);

        scene.run.advance(2_000);
        assertThat(first.statuses()).isEmpty();
        assertThat(first.epoch).isEqualTo(2);
        assertThat(first.partitions(TaskRole.ACTIVE)).containsExactly(0, 1);
    }

    @Test
    void aSecondMemberIsToldThatItsTasksWaitForTheAssignmentInterval() {
        scene.configure("assignment.interval.ms", "1000");
        scene.join("a");
        StreamsThread second = scene.join("b");

        assertThat(second.statuses())
                .singleElement()
                .asString()
                .startsWith("5 ")
                .endsWith("interval.");

        scene.run.advance(1_000);
        assertThat(second.statuses()).isEmpty();
    }

    @Test
    void aFullGroupRefusesFurtherMembers() {
        StreamsScene small = new StreamsScene(new MachineRun(1, SingleNode.configsWith("group.streams.max.size", "1")));
        small.join("a");
        small.join("b");

        assertThat(small.describe().members())
                .extracting(member -> member.memberId())
                .containsExactly("a");
    }

    @Test
    void aTaskThatMovesStaysWithItsOwnerAsAStandby() {
        scene.configure("num.standby.replicas", "1");
        StreamsThread first = scene.join("a");
        StreamsThread second = scene.join("b");
        first.beat();

        assertThat(first.partitions(TaskRole.STANDBY)).containsExactly(1);
        assertThat(second.beat().heartbeatIntervalMs()).isEqualTo(500);
        assertThat(second.partitions(TaskRole.ACTIVE)).isEmpty();

        first.beat();
        second.beat();
        assertThat(second.partitions(TaskRole.ACTIVE)).containsExactly(1);
        assertThat(scene.describe().groupState()).isEqualTo("Stable");
    }

    @Test
    void aStandbyThatHasMissedItsPromotionMustStillGiveTheTaskUp() {
        scene.configure("num.standby.replicas", "1");
        StreamsThread first = scene.join("a");
        StreamsThread second = scene.join("b");
        StreamsScene.settle(first, second);
        second.leave();
        first.beatAndLoseAnswer();
        StreamsThread sibling = new StreamsThread(scene, "sibling", first.processId, null);
        sibling.beat();

        first.beatAndLoseAnswer();
        sibling.beat();

        assertThat(first.partitions(TaskRole.STANDBY)).containsExactly(1);
        assertThat(sibling.tasks).isEqualTo(Tasks.NONE);
    }

    @Test
    void aTaskThatMovesOnBeforeItsMemberHasTakenItReachesTheNextOne() {
        StreamsThread busy = scene.join("a");
        StreamsThread leaving = scene.join("b");
        StreamsScene.settle(busy, leaving);
        leaving.leave();
        busy.beatWhileBusy();
        StreamsThread next = scene.join("c");
        busy.beatWhileBusy();

        assertThat(next.tasks).isEqualTo(Tasks.NONE);
        StreamsScene.settle(busy, next);
        assertThat(busy.partitions(TaskRole.ACTIVE)).containsExactly(0);
        assertThat(next.partitions(TaskRole.ACTIVE)).containsExactly(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberThatKeepsRevokedTasksIsRemoved(boolean coordinatorMoves) {
        StreamsThread first = scene.join("a");
        scene.join("b");
        first.beat();
        if (coordinatorMoves) {
            scene.run.restart();
        }

        scene.run.advance(StreamsScene.REBALANCE_MS - 1);
        assertThat(scene.errorOf(first.bare(first.epoch))).isEqualTo(ErrorCode.NONE);
        scene.run.advance(1);
        assertThat(scene.memberIds()).containsExactly("b");
        scene.run.advance(StreamsScene.SESSION_MS);
        assertThat(scene.describe().groupState()).isEqualTo("Empty");
    }

    @Test
    void tasksFromALostAnswerAreSentAgain() {
        StreamsThread first = scene.join("a");
        StreamsThread second = scene.join("b");
        StreamsScene.settle(first);
        second.beatAndLoseAnswer();
        scene.run.restart();

        second.beat();

        assertThat(second.partitions(TaskRole.ACTIVE)).containsExactly(1);
        assertThat(second.beat().activeTasks()).isNull();
    }

    @Test
    void tasksThatCameWithAnEpochAreSentAgainOnlyIfTheMemberLacksThatEpoch() {
        StreamsThread first = scene.join("a");
        StreamsThread second = scene.join("b");
        StreamsScene.settle(first, second);
        second.leave();
        first.beatAndLoseAnswer();
        var withFormerTasks = first.request();

        first.beat();

        assertThat(first.partitions(TaskRole.ACTIVE)).containsExactly(0, 1);
        var answer = scene.send(withFormerTasks.memberEpoch(first.epoch));
        assertThat(answer.memberEpoch()).isEqualTo(first.epoch);
        assertThat(answer.activeTasks()).isNull();
    }

    @Test
    void aStaticMemberComesBackWithoutARebalance() {
        StreamsThread former = new StreamsThread(scene, "former", "process", "instance");
        StreamsThread next = new StreamsThread(scene, "next", "process", "instance");
        StreamsScene.settle(former, scene.join("other"));
        assertThat(scene.errorOf(next.request())).isEqualTo(ErrorCode.UNRELEASED_INSTANCE_ID);

        former.leave();
        next.beat();

        assertThat(next.tasks).isEqualTo(former.tasks).isNotEqualTo(Tasks.NONE);
        assertThat(scene.describe().groupEpoch()).isEqualTo(former.epoch);
        assertThat(scene.errorOf(former.request())).isEqualTo(ErrorCode.FENCED_INSTANCE_ID);
    }

    @Test
    void aRequestToShutDownHoldsUntilTheGroupIsEmpty() {
        StreamsThread first = scene.join("a");
        scene.send(scene.join("b").bare(-1).shutdownApplication(true));
        assertThat(first.statuses()).singleElement().asString().startsWith("4 The member b ");

        first.leave();
        assertThat(scene.join("c").statuses()).isEmpty();
    }

    @Test
    void anOlderTopologyAndMissingTagsAreReported() {
        scene.configure("rack.aware.assignment.tags", "zone");
        scene.join("a");
        var join = new StreamsThread(scene, "b", "b", null)
                .request()
                .topology(StreamsScene.topology().epoch(0));

        assertThat(scene.send(join).status())
                .extracting(status -> (int) status.statusCode())
                .containsExactly(0, 6);
    }
}
