package io.ottla.broker.data.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.repair.Absence.Stage;
import io.ottla.broker.data.repair.Situation.Damage;
import io.ottla.broker.data.repair.Situation.Room;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One replica of a partition on the brokers 1, 2 and 3. */
class AbsenceTest {
    private static final Uuid FOLDER = new Uuid(7, 7);
    private static final long STEP_MS = 250;

    private Absence absence = new Absence(0);
    private PartitionRegistration partition = partition(FOLDER, 1, 2, 3);
    private int self = 1;
    private int minInSync = 2;
    private Damage damage = Damage.NONE;
    private Room room = Room.ENOUGH;
    private boolean lacksRemote;
    private long nowMs;

    /** The first in-sync replica leads. */
    private static PartitionRegistration partition(Uuid folder, int... inSync) {
        return PartitionRegistration.created(
                ReplicaList.of(1, 2, 3), List.of(folder, folder, FOLDER), ReplicaList.of(inSync));
    }

    private Stage step() {
        nowMs += STEP_MS;
        absence.step(new Situation(self, partition, minInSync, damage, room, lacksRemote), nowMs);
        return absence.stage();
    }

    private Stage stepAfterWork() {
        absence.workDone();
        return step();
    }

    /** Runs until the stage changes, for an hour at most, and returns the time that has passed. */
    private long awaitChange() {
        long startMs = nowMs;
        Stage before = absence.stage();
        while (absence.stage() == before && nowMs - startMs < 3_600_000) {
            step();
        }
        return nowMs - startMs;
    }

    private void assertStays(Stage stage) {
        awaitChange();
        assertThat(absence.stage()).isEqualTo(stage);
    }

    private long report() {
        long waitedMs = awaitChange();
        assertThat(step()).isEqualTo(Stage.HOLDING);
        assertThat(stepAfterWork()).isEqualTo(Stage.LEAVING);
        return waitedMs;
    }

    private Stage lostBeside(int... inSync) {
        partition = partition(DirectoryIds.LOST, inSync);
        return step();
    }

    private void comeBack(int... inSync) {
        assertThat(step()).isEqualTo(Stage.RETURNING);
        partition = partition(FOLDER, inSync);
        assertThat(step()).isEqualTo(Stage.SERVING);
    }

    @Test
    void aDamagedReplicaIsCheckedMarkedAndCutBeforeItReturns() {
        damage = Damage.REPAIRABLE;
        report();
        assertThat(lostBeside(2, 3)).isEqualTo(Stage.CHECKING);
        assertThat(step()).isEqualTo(Stage.CHECKING);
        assertThat(stepAfterWork()).isEqualTo(Stage.MARKING);
        assertThat(step()).isEqualTo(Stage.MARKING);
        assertThat(stepAfterWork()).isEqualTo(Stage.CUTTING);
        lostBeside(3);
        assertStays(Stage.CUTTING);
        absence.workDone();
        comeBack(3);
    }

    @ParameterizedTest
    @EnumSource(names = {"LEAVING", "CHECKING", "MARKING"})
    void aLogIsNotCutOnceASecondReplicaHasLeft(Stage stage) {
        minInSync = 1;
        damage = Damage.REPAIRABLE;
        report();
        while (absence.stage().compareTo(stage) < 0) {
            absence.workDone();
            lostBeside(2, 3);
        }
        absence.workDone();
        assertThat(lostBeside(3)).isEqualTo(Stage.RETURNING);
    }

    @Test
    void aLogThatIsInSyncIsNotCut() {
        damage = Damage.REPAIRABLE;
        report();
        assertThat(lostBeside(2, 3, 1)).isEqualTo(Stage.RETURNING);
    }

    @Test
    void aCheckEndsOnlyWhenItMakesNoProgress() {
        damage = Damage.REPAIRABLE;
        report();
        lostBeside(2, 3);
        nowMs += 60_000;
        absence.progressed(nowMs);
        assertThat(awaitChange()).isEqualTo(Absence.PROGRESS_PATIENCE_MS);
        comeBack(2, 3);
    }

    @Test
    void aDamagedLeaderThatIsNeededHandsOverAndFollows() {
        partition = partition(FOLDER, 1, 3);
        damage = Damage.REPAIRABLE;
        report();
        assertThat(lostBeside(3)).isEqualTo(Stage.RETURNING);
        comeBack(3, 1);
        assertStays(Stage.SERVING);
    }

    @Test
    void aLeaderThatLacksRemoteRecordsHandsOverWithoutARepair() {
        lacksRemote = true;
        report();
        assertThat(lostBeside(2, 3)).isEqualTo(Stage.RETURNING);
        comeBack(2, 3, 1);
        assertStays(Stage.SERVING);
    }

    @Test
    void aLeaderHandsOverLessOftenWhileTheLeadKeepsComingBack() {
        damage = Damage.DEFERRED;
        List<Long> pauses = new ArrayList<>();
        for (int round = 0; round < 9; round++) {
            pauses.add(report());
            lostBeside(2, 3);
            comeBack(1, 2, 3);
        }
        assertThat(pauses).isSorted().endsWith(16_000L, 32_000L, 60_000L, 60_000L);
    }

    @Test
    void aFollowerWaitsLongOnlyForTheLeaderThatHasFailedIt() {
        self = 2;
        damage = Damage.REPAIRABLE;
        for (int round = 0; round < 10; round++) {
            failCheck();
        }
        assertThat(failCheck()).isGreaterThan(600_000);

        partition = partition.merge(new PartitionChangeRecord().leader(3));

        assertThat(awaitChange()).isEqualTo(90_000);
    }

    /** Returns the pause before the check. */
    private long failCheck() {
        long pauseMs = report();
        assertThat(lostBeside(1, 3)).isEqualTo(Stage.CHECKING);
        awaitChange();
        comeBack(1, 2, 3);
        return pauseMs;
    }

    @Test
    void twoFollowersThatHaveLeftTogetherTryAgainAtDifferentTimes() {
        assertThat(fifthPauseOfFollower(2)).isGreaterThan(fifthPauseOfFollower(1) + 1_000);
    }

    private long fifthPauseOfFollower(int broker) {
        self = broker;
        absence = new Absence(nowMs);
        damage = Damage.REPAIRABLE;
        for (int round = 0; round < 5; round++) {
            report();
            lostBeside(3);
            comeBack(3, 1, 2);
        }
        return awaitChange();
    }

    @Test
    void theLastReplicaInSyncStays() {
        minInSync = 1;
        partition = partition(FOLDER, 1);
        damage = Damage.REPAIRABLE;
        room = Room.REFUSING;
        assertStays(Stage.SERVING);
    }

    @Test
    void anEarlierAbsenceInTheMetadataBeginsNoRepair() {
        damage = Damage.REPAIRABLE;
        lostBeside(2, 3);
        assertStays(Stage.SERVING);
    }

    @Test
    void aReplicaThatFetchedWhileItsReportWasOverdueIsNotCut() {
        damage = Damage.REPAIRABLE;
        report();
        assertThat(awaitChange()).isEqualTo(Absence.ANSWER_PATIENCE_MS);
        assertStays(Stage.OVERDUE);
        assertThat(lostBeside(2, 3)).isEqualTo(Stage.RETURNING);
    }

    @Test
    void aFullReplicaWithNothingToWriteStays() {
        room = Room.SHORT;
        assertStays(Stage.SERVING);
    }

    @Test
    void aFullReplicaReturnsAtOnceWhenItIsNeeded() {
        room = Room.REFUSING;
        report();
        assertThat(lostBeside(2, 3)).isEqualTo(Stage.WAITING);
        assertThat(lostBeside(3)).isEqualTo(Stage.RETURNING);
    }

    @Test
    void reportsThatASlowDiskHasDelayedDoNotLengthenTheStay() {
        room = Room.CRAWLING;
        report();
        assertThat(awaitChange()).isEqualTo(Absence.ANSWER_PATIENCE_MS);
        lostBeside(2, 3);
        comeBack(2, 3);

        report();
        lostBeside(2, 3);

        assertThat(awaitChange()).isEqualTo(20_000);
    }

    @Test
    void aFullReplicaStaysLongerEachTimeButOnlyUntilItHasRoom() {
        List<Long> stays = new ArrayList<>();
        for (Room whileAside : List.of(Room.SHORT, Room.SHORT, Room.SHORT, Room.ENOUGH)) {
            room = Room.REFUSING;
            assertThat(report()).isLessThan(1_000);
            lostBeside(2, 3);
            room = whileAside;
            stays.add(awaitChange());
            comeBack(1, 2, 3);
        }
        assertThat(stays).containsExactly(20_000L, 40_000L, 80_000L, 5_000L);
    }
}
