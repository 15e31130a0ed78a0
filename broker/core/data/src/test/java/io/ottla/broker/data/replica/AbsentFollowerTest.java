package io.ottla.broker.data.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.AbsentLog;
import io.ottla.controller.image.ReplicaList;
import io.ottla.storage.epoch.EpochEntry;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The leader has ten records, and broker 3 is out of sync. */
final class AbsentFollowerTest {
    private final Leader leader = new Leader(10, 10, 1, 2);
    private List<EpochEntry> epochs = List.of(new EpochEntry(0, 0));

    @Test
    void aRunningFollowerGetsANoteOnlyIfItStalls() {
        leader.fetched(2, 10);
        leader.fetched(3, 4);
        leader.nowMs += Leader.LAG_MAX_MS;
        assertThat(look()).isEmpty();
        leader.fetched(3, 4);
        leader.nowMs++;
        assertThat(look().orElseThrow().absentLogs()).containsExactly(new AbsentLog(3, 10, 0));
    }

    @Test
    void theNoteWaitsUntilTheOtherInSyncFollowersHaveFetched() {
        leader.inactive.add(3);
        assertThat(look()).isEmpty();
        leader.fetched(2, 10);
        assertThat(look()).isPresent();
    }

    @Test
    void aBrokerThatShutsDownGetsItsNoteAfterTheHandOver() {
        leader.fetched(2, 10);
        leader.inactive.add(3);
        leader.handingOver.add(3);
        assertThat(look()).isEmpty();
        leader.handingOver.clear();
        assertThat(look()).isPresent();
    }

    @Test
    void theNoteBindsTheLeaderWhileTheControllerMayHaveIt() {
        InSyncChange note = askForNote();
        leader.replication.answered(note, new InSyncAnswer.Refused(ErrorCode.REQUEST_TIMED_OUT));
        assertThat(leader.replication.noteOf(3)).isPresent();
        apply(note);
        assertThat(leader.fetched(3, 10))
                .as("a fetch while the broker is fenced")
                .isEmpty();

        leader.inactive.clear();
        assertThat(leader.fetched(3, 4)).as("a fetch below the note's end").isEmpty();
        InSyncChange removal = leader.fetched(3, 10).orElseThrow();
        assertThat(leader.replication.noteOf(3)).isPresent();
        apply(removal);
        assertThat(leader.replication.noteOf(3)).isEmpty();
    }

    @Test
    void noCommitWaitsForAFollowerWithANote() {
        apply(askForNote());
        leader.inactive.clear();
        assertThat(leader.fetched(3, 10).orElseThrow().has(3)).isFalse();
        leader.logEndOffset = 11;
        leader.fetched(2, 11);
        assertThat(leader.highWatermark).isEqualTo(11);
    }

    @Test
    void aNoteIsReplacedOnlyIfTheLogLacksItsEnd() {
        apply(askForNote());
        leader.logEndOffset = 12;
        epochs = List.of(new EpochEntry(0, 0), new EpochEntry(1, 10));
        assertThat(look()).isEmpty();
        epochs = List.of(new EpochEntry(0, 0), new EpochEntry(1, 9));
        assertThat(look().orElseThrow().absentLogs()).containsExactly(new AbsentLog(3, 12, 1));
    }

    @Test
    void aControllerThatIgnoresNotesIsRarelyAskedAgain() {
        InSyncChange note = askForNote();
        leader.replication.answered(note, new InSyncAnswer.Applied(0, note.partitionEpoch(), ReplicaList.of(1, 2)));
        assertThat(leader.replication.noteOf(3)).isEmpty();
        assertThat(look()).isEmpty();
        leader.lag();
        assertThat(look()).contains(note);
    }

    @Test
    void aControllerThatIgnoresNotesKeepsNoFollowerBack() {
        apply(askForNote());
        leader.inactive.clear();
        InSyncChange removal = leader.fetched(3, 10).orElseThrow();
        leader.replication.answered(
                removal, new InSyncAnswer.Applied(0, removal.partitionEpoch(), ReplicaList.of(1, 2)));
        assertThat(leader.fetched(3, 10).orElseThrow().has(3)).isTrue();
    }

    private InSyncChange askForNote() {
        leader.inactive.add(3);
        leader.fetched(2, 10);
        return look().orElseThrow();
    }

    private Optional<InSyncChange> look() {
        return leader.replication.noteAbsent(leader.logEndOffset, epochs, leader.nowMs);
    }

    private void apply(InSyncChange change) {
        leader.replication.answered(
                change, new InSyncAnswer.Applied(0, change.partitionEpoch() + 1, ReplicaList.of(1, 2)));
    }
}
