package io.ottla.broker.coordinator.group;

import static io.ottla.broker.coordinator.group.ShareRun.partitions;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.SingleNode;
import io.ottla.broker.coordinator.runtime.Effect;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.ShareState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how the partitions of a share group get their first states, also when share coordinators fail. */
class ShareInitializationTest {
    private final ShareRun group = new ShareRun();
    private final MachineRun run = group.run;

    @Test
    void aPartitionThatIsAddedToAKnownTopicStartsAtZero() {
        group.settle("a");
        run.addPartitions(group.jobs, 2, 3);

        group.heartbeat("a");
        group.finishJobs();

        assertThat(partitions(group.heartbeat("a"))).containsExactly(0, 1, 2);
        assertThat(group.startOffsets()).containsExactly(-1L, -1L, 0L);
    }

    @Test
    void aFailedJobIsRepeatedAfterAPause() {
        group.failing.add(1);
        assertThat(group.settle("a").assignment()).isNull();
        assertThat(run.effects).isEmpty();

        group.failing.clear();
        run.advance(1_000);
        assertThat(group.heartbeat("a").heartbeatIntervalMs()).isEqualTo(1_000);
        group.finishJobs();

        assertThat(partitions(group.heartbeat("a"))).containsExactly(0, 1);
        assertThat(group.startOffsets()).containsExactly(-1L, -1L);
    }

    @Test
    void aJobWithoutAResultIsRepeatedAfterTheRetryInterval() {
        MachineRun patient =
                new MachineRun(1, SingleNode.configsWith("group.share.initialize.retry.interval.ms", "7000"));
        ShareRun workers = new ShareRun(patient);
        workers.join("a", "jobs");
        patient.effects.clear();

        patient.advance(6_999);
        workers.heartbeat("a");
        assertThat(patient.effects).isEmpty();

        patient.advance(1);
        workers.heartbeat("a");
        assertThat(patient.effects).hasSize(1);
    }

    @Test
    void aJobOfAFormerCoordinatorCannotEraseProgress() {
        group.join("a", "jobs");
        Effect late = run.effects.removeFirst();
        run.restart();
        group.heartbeat("a");
        group.finishJobs();
        group.states.replaceAll((key, state) -> new ShareState(state.stateEpoch(), 7, List.of()));

        group.finish(late);

        assertThat(group.startOffsets()).containsExactly(7L, 7L);
    }

    @Test
    void aStateThatAPowerFailureTookIsCreatedAgain() {
        group.settle("a");
        group.states.replaceAll((key, state) -> new ShareState(state.stateEpoch(), 7, List.of()));
        group.states.keySet().removeIf(key -> key.partition() == 1);
        run.restart();

        group.heartbeat("a");
        group.finishJobs();
        group.heartbeat("a");

        assertThat(group.startOffsets()).containsExactly(7L, 0L);
        assertThat(run.effects).isEmpty();
    }

    @Test
    void theResultOfAJobThatWasGivenUpIsIgnored() {
        group.join("a", "jobs");
        Effect late = run.effects.removeFirst();
        run.advance(30_000);
        group.heartbeat("a");

        group.finish(late);
        assertThat(group.heartbeat("a").assignment()).isNull();

        group.finishJobs();
        assertThat(partitions(group.heartbeat("a"))).containsExactly(0, 1);
    }

    @Test
    void aStateThatIsLostWhileTheGroupRunsIsCreatedAgain() {
        group.settle("a");
        group.states.replaceAll((key, state) -> new ShareState(state.stateEpoch(), 7, List.of()));
        group.states.keySet().removeIf(key -> key.partition() == 1);

        for (int i = 0; i < 2; i++) {
            run.advance(30_000);
            group.heartbeat("a");
            group.finishJobs();
        }

        assertThat(group.startOffsets()).containsExactly(7L, 0L);
    }

    @Test
    void aDeposedCoordinatorThatMissesAStateCannotEraseIt() {
        group.settle("a");
        group.states.replaceAll((key, state) -> new ShareState(1, 7, List.of()));
        group.hidesStates = true;
        run.restart();

        group.heartbeat("a");
        group.finishJobs();

        assertThat(group.startOffsets()).containsExactly(7L, 7L);
    }

    @Test
    void aGroupThatWasLostGoesOnFromTheStatesThatAreLeft() {
        group.states.put(new SharePartitionKey(ShareRun.GROUP, group.jobs, 0), new ShareState(1, 7, List.of()));

        assertThat(partitions(group.settle("a"))).containsExactly(0, 1);

        assertThat(group.startOffsets()).containsExactly(7L, -1L);
    }
}
