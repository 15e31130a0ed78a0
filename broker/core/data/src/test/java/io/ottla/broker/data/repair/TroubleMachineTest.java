package io.ottla.broker.data.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.partition.Fitness;
import io.ottla.broker.data.repair.Presence.Aside;
import io.ottla.broker.data.repair.Presence.Holding;
import io.ottla.broker.data.repair.Presence.Leaving;
import io.ottla.broker.data.repair.Presence.Overdue;
import io.ottla.broker.data.repair.Presence.Returning;
import io.ottla.broker.data.repair.Presence.Serving;
import io.ottla.broker.data.repair.Situation.Disk;
import io.ottla.broker.data.repair.Situation.Flaw;
import io.ottla.broker.data.repair.TroubleMachine.Action;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.storage.log.OffsetRange;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One replica of a partition on the brokers 1, 2 and 3. */
class TroubleMachineTest {
    private static final Uuid FOLDER = new Uuid(7, 7);
    private static final long STEP_MS = 250;
    private static final OffsetRange RANGE = new OffsetRange(10, 20);
    private static final long END = 100;

    private final TroubleMachine machine = new TroubleMachine(0);
    private final List<Action> actions = new ArrayList<>();
    private PartitionRegistration partition = partition(FOLDER, 1, 2, 3);
    private int minInSync = 2;
    private boolean isDamaged;
    private boolean isCommitted = true;
    private Disk disk = Disk.FINE;
    private Map<Integer, Fitness> followers = Map.of(2, Fitness.FULLY_FIT, 3, Fitness.FULLY_FIT);

    /** Happens before each step. */
    private Runnable trouble = () -> {};

    /** Ends each attempt at once; null lets it run. */
    private RepairOutcome outcome = new RepairOutcome.NoSource(10);

    private long nowMs;

    /** The first in-sync replica leads. */
    private static PartitionRegistration partition(Uuid folder, int... inSync) {
        return PartitionRegistration.created(
                ReplicaList.of(1, 2, 3), List.of(folder, FOLDER, FOLDER), ReplicaList.of(inSync));
    }

    private static Fitness fitness(long lackedOffsets, boolean takesWrites) {
        return new Fitness(Long.MAX_VALUE, lackedOffsets, takesWrites ? Fitness.Writes.QUICK : Fitness.Writes.NONE);
    }

    private Presence step() {
        nowMs += STEP_MS;
        trouble.run();
        var log = new Situation.Log(
                isDamaged ? Flaw.DAMAGE : Flaw.NONE,
                Optional.of(RANGE).filter(any -> isDamaged),
                isCommitted,
                END,
                false);
        var comparison = new Situation.Comparison(fitness(isDamaged ? 10 : 0, disk == Disk.FINE), followers, false);
        List<Action> due = machine.step(new Situation(1, partition, minInSync, log, disk, true, comparison), nowMs);
        actions.addAll(due);
        if (due.contains(Action.REBUILD) && outcome != null) {
            machine.attemptEnded(outcome, nowMs);
        }
        return machine.presence();
    }

    /** Runs until the presence changes, for an hour at most, and returns the time that has passed. */
    private long awaitChange() {
        long startMs = nowMs;
        Presence before = machine.presence();
        while (machine.presence().equals(before) && nowMs - startMs < 3_600_000) {
            step();
        }
        return nowMs - startMs;
    }

    private void assertStays(Class<? extends Presence> presence) {
        awaitChange();
        assertThat(machine.presence()).isInstanceOf(presence);
    }

    private long report() {
        long waitedMs = awaitChange();
        assertThat(step()).isInstanceOf(Holding.class);
        machine.done(machine.presence());
        assertThat(step()).isInstanceOf(Leaving.class);
        return waitedMs;
    }

    private Presence lostBeside(int... inSync) {
        partition = partition(DirectoryIds.LOST, inSync);
        return step();
    }

    private void comeBack(int... inSync) {
        assertThat(step()).isInstanceOf(Returning.class);
        partition = partition(FOLDER, inSync);
        assertThat(step()).isInstanceOf(Serving.class);
    }

    private void stickAtTail() {
        partition = partition(FOLDER, 2, 1);
        isDamaged = true;
        trouble = () -> machine.stuckAtTail(10, 0);
    }

    private void refuse() {
        disk = Disk.FULL;
        trouble = () -> machine.refused(END, nowMs);
    }

    @Test
    void aDamagedFollowerRepairsWithoutLeaving() {
        partition = partition(FOLDER, 2, 1, 3);
        isDamaged = true;
        assertStays(Serving.class);
        assertThat(actions).containsOnly(Action.REBUILD).hasSizeBetween(350, 370);
    }

    @Test
    void damageThatIsNotCommittedWaits() {
        partition = partition(FOLDER, 2, 1, 3);
        isDamaged = true;
        isCommitted = false;
        assertStays(Serving.class);
        assertThat(machine.repair()).isEqualTo(new RepairState.WaitingForCommit(RANGE));
        assertThat(actions).isEmpty();

        isCommitted = true;
        step();
        assertThat(actions).containsExactly(Action.REBUILD);
    }

    @Test
    void aStuckFollowerTruncatesWhileItIsOutEvenIfWritesNeedIt() {
        stickAtTail();
        report();
        assertThat(lostBeside(2)).isInstanceOf(Aside.class);
        assertThat(step()).isInstanceOf(Aside.class);
        machine.done(machine.presence());
        comeBack(2);
        assertThat(actions)
                .containsExactly(Action.HOLD, Action.STEP_ASIDE, Action.TRUNCATE, Action.COME_BACK, Action.RELEASE);
    }

    @Test
    void soundRecordsAreNotTruncatedOnceASecondReplicaHasLeft() {
        partition = partition(FOLDER, 2, 1, 3);
        isDamaged = true;
        outcome = new RepairOutcome.NoProducers(0, 0);
        report();
        assertThat(lostBeside(2)).isInstanceOf(Returning.class);
        comeBack(2, 1);
        assertStays(Serving.class);
        assertThat(actions).doesNotContain(Action.TRUNCATE);
    }

    @Test
    void aLogThatIsInSyncIsNotTruncated() {
        stickAtTail();
        report();
        assertThat(lostBeside(2, 3, 1)).isInstanceOf(Returning.class);
    }

    @Test
    void anEarlierAbsenceInTheMetadataBeginsNoTruncation() {
        stickAtTail();
        lostBeside(2, 3);
        assertStays(Serving.class);
    }

    @Test
    void aReplicaThatFetchedWhileItsReportWasOverdueIsNotTruncated() {
        stickAtTail();
        report();
        assertThat(awaitChange()).isEqualTo(TroubleMachine.ANSWER_PATIENCE_MS);
        assertStays(Overdue.class);
        assertThat(lostBeside(2, 3)).isInstanceOf(Returning.class);
    }

    @ParameterizedTest
    @CsvSource({"2, 5000", "3, 60000"})
    void aLeaderWhoseRepairRunsHandsOverLaterIfWritesNeedIt(int needed, long leadMs) {
        minInSync = needed;
        isDamaged = true;
        outcome = null;
        assertThat(report()).isBetween(leadMs, leadMs + 500);
        assertThat(lostBeside(2, 3)).isInstanceOf(Returning.class);
        comeBack(2, 3, 1);
        assertStays(Serving.class);
        assertThat(machine.repair()).isInstanceOf(RepairState.Rebuilding.class);
    }

    @Test
    void aDamagedLeaderStaysUntilAFollowerLacksFewerRecords() {
        isDamaged = true;
        followers = Map.of(2, fitness(10, true));
        assertStays(Serving.class);

        followers = Map.of(2, fitness(9, true), 3, fitness(8, true));
        report();
        assertThat(machine.successors()).isEqualTo(ReplicaList.of(3));
    }

    /** That follower would hand the lead back for its full disk. */
    @Test
    void aDamagedLeaderStaysBesideFullFollowersUnlessItIsFullToo() {
        isDamaged = true;
        followers = Map.of(2, fitness(0, false));
        assertStays(Serving.class);

        refuse();
        report();
        assertThat(lostBeside(2, 3)).isInstanceOf(Returning.class);
    }

    @Test
    void aFollowerThatIsOutOfSyncIsNoSuccessor() {
        isDamaged = true;
        partition = partition(FOLDER, 1, 2);
        followers = Map.of(3, Fitness.FULLY_FIT);
        assertStays(Serving.class);
    }

    @Test
    void aFullLeaderStaysUntilAFollowerTakesWrites() {
        refuse();
        followers = Map.of(2, fitness(0, false), 3, fitness(0, false));
        assertStays(Serving.class);

        followers = Map.of(2, fitness(0, false), 3, fitness(5, true));
        report();
        assertThat(machine.successors()).isEqualTo(ReplicaList.of(3));
    }

    @Test
    void aLeaderWithoutRoomForItsRepairHandsOverAtOnce() {
        isDamaged = true;
        outcome = new RepairOutcome.NoRoom();
        assertThat(report()).isLessThan(1_000);
    }

    @Test
    void aLeaderThatLacksRemoteRecordsHandsOverWithoutARepair() {
        trouble = () -> machine.lackedRemote(id -> id == 3, nowMs);
        report();
        assertThat(machine.successors()).isEqualTo(ReplicaList.of(3));
        assertThat(lostBeside(2, 3)).isInstanceOf(Returning.class);
        comeBack(2, 3, 1);
        assertStays(Serving.class);
    }

    @Test
    void aLeaderHandsOverLessOftenWhileTheLeadKeepsComingBack() {
        isDamaged = true;
        List<Long> pauses = new ArrayList<>();
        for (int round = 0; round < 9; round++) {
            pauses.add(report());
            lostBeside(2, 3);
            comeBack(1, 2, 3);
        }
        assertThat(pauses).isSorted().endsWith(16_000L, 32_000L, 60_000L, 60_000L);
    }

    @Test
    void theLastReplicaInSyncStays() {
        minInSync = 1;
        partition = partition(FOLDER, 1);
        isDamaged = true;
        refuse();
        assertStays(Serving.class);
    }

    @Test
    void aFullReplicaWithNothingToWriteStays() {
        disk = Disk.FULL;
        assertStays(Serving.class);
    }

    @Test
    void aFullReplicaReturnsAtOnceWhenItIsNeeded() {
        refuse();
        report();
        assertThat(lostBeside(2, 3)).isInstanceOf(Aside.class);
        assertThat(lostBeside(3)).isInstanceOf(Returning.class);
    }

    @Test
    void reportsThatASlowDiskHasDelayedDoNotLengthenTheStay() {
        disk = Disk.SLOW;
        trouble = () -> machine.crawled(nowMs);
        report();
        assertThat(awaitChange()).isEqualTo(TroubleMachine.ANSWER_PATIENCE_MS);
        lostBeside(2, 3);
        comeBack(2, 3);
        report();
        lostBeside(2, 3);
        assertThat(awaitChange()).isEqualTo(20_000);
    }

    @Test
    void aFullReplicaStaysLongerEachTimeButOnlyUntilItHasRoom() {
        List<Long> stays = new ArrayList<>();
        for (Disk whileAside : List.of(Disk.FULL, Disk.FULL, Disk.FULL, Disk.FINE)) {
            refuse();
            assertThat(report()).isLessThan(1_000);
            lostBeside(2, 3);
            trouble = () -> {};
            disk = whileAside;
            stays.add(awaitChange());
            comeBack(1, 2, 3);
        }
        assertThat(stays).containsExactly(20_000L, 40_000L, 80_000L, 5_000L);
    }
}
