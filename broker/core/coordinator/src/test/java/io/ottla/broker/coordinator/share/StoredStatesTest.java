package io.ottla.broker.coordinator.share;

import static io.ottla.broker.coordinator.share.StateBroker.released;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.share.state.ShareState;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.data.share.state.StateSummary;
import io.ottla.broker.data.share.state.StateWrite;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what a share coordinator stores, and whom it fences. */
class StoredStatesTest {
    private final StateBroker stored = StateBroker.withStateTopic();

    private static StateWrite startAt(long offset, int completeCount) {
        return new StateWrite(1, 0, offset, completeCount, List.of());
    }

    @Test
    void updatesAndSnapshotsLeadToTheSameStateAfterLoading() {
        stored.initialize(0, 1, 0);
        for (int i = 1; i <= 3 * StateBroker.UPDATES_PER_SNAPSHOT; i++) {
            stored.write(0, new StateWrite(1, 0, i, 2 * i, List.of(released(100 + i, 100 + i, 2))));
            stored.reload();

            assertThat(stored.read(0, 0).value()).isEqualTo(new ShareState(1, i, List.of(released(101, 100 + i, 2))));
            assertThat(stored.summary(0)).isEqualTo(new StateSummary(1, 0, i, 2 * i));
        }
    }

    @Test
    void anOvertakenWriteTakesNothingBack() {
        stored.initialize(0, 1, 0);
        stored.write(0, startAt(5, 8));
        stored.write(0, startAt(10, 4));

        stored.write(0, startAt(10, 3));
        stored.write(0, startAt(5, 9));

        assertThat(stored.summary(0)).isEqualTo(new StateSummary(1, 0, 10, 4));
    }

    @Test
    void aReadFencesEarlierLeadersForGood() {
        stored.initialize(0, 1, 0);
        stored.read(0, 4);
        stored.reload();

        assertThat(stored.write(0, new StateWrite(1, 3, 7, 0, List.of()))).isEqualTo(ErrorCode.FENCED_LEADER_EPOCH);
        stored.initialize(0, 2, 0);
        assertThat(stored.read(0, 3).error()).isEqualTo(ErrorCode.FENCED_LEADER_EPOCH);
    }

    @Test
    void anInitializationEmptiesTheStateAndFencesEarlierEpochs() {
        stored.initialize(0, 1, 0);
        stored.write(0, new StateWrite(1, 0, 10, 0, List.of(released(10, 12, 1))));

        stored.initialize(0, 2, 3);

        assertThat(stored.write(0, startAt(11, 0))).isEqualTo(ErrorCode.FENCED_STATE_EPOCH);
        assertThat(stored.initialize(0, 1, 0)).isEqualTo(ErrorCode.FENCED_STATE_EPOCH);
        assertThat(stored.read(0, 0).value()).isEqualTo(new ShareState(2, 3, List.of()));
    }

    @Test
    void aRepeatedInitializationKeepsTheStartThatTheLeaderChose() {
        stored.initialize(0, 1, ShareStates.UNKNOWN);
        assertThat(stored.summary(0)).isEqualTo(new StateSummary(1, 0, -1, -1));
        stored.write(0, startAt(10, 0));

        assertThat(stored.initialize(0, 1, ShareStates.UNKNOWN)).isEqualTo(ErrorCode.NONE);

        assertThat(stored.summary(0).startOffset()).isEqualTo(10);
    }

    @Test
    void aDeletedStateCanBeNeitherReadNorWritten() {
        stored.initialize(0, 1, 0);
        stored.<Void>answer(then -> stored.states.delete(stored.key(0), then));
        stored.reload();

        assertThat(stored.read(0, 0).error()).isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(stored.write(0, startAt(1, 0))).isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(stored.summary(0)).isEqualTo(StateSummary.NONE);
    }

    @Test
    void invalidRequestsWriteNothing() {
        assertThat(stored.initialize(3, 1, 0)).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(stored.initialize(-1, 1, 0)).isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(stored.initialize(0, -1, 0)).isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(stored.log().logEndOffset()).isZero();
    }
}
