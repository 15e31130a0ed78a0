package io.ottla.controller.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.raft.FetchLimits;
import io.ottla.controller.raft.LogBatch;
import io.ottla.controller.raft.RaftMessage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** Node 3 leads epoch 8, and the follower's log ends at offset 120. */
class ConfirmationTest {
    private static final OptionalInt LEADER = OptionalInt.of(3);
    private static final int EPOCH = 8;
    private static final long END = 120;

    private static boolean isNeeded(int lastEpochOfLog, RaftMessage.Answer answer) {
        var fetch = new RaftMessage.Fetch(
                EPOCH, Reference.key(1), new OffsetAndEpoch(END, lastEpochOfLog), 110, FetchLimits.DEFAULTS);
        return Confirmation.isNeeded(new LeaderAndEpoch(LEADER, EPOCH), fetch, answer);
    }

    /** A response with one record for each of {@code epochs}. */
    private static RaftMessage.Answer records(long highWatermark, int... epochs) {
        List<LogBatch> batches = new ArrayList<>();
        for (int epoch : epochs) {
            long offset = END + batches.size();
            batches.add(new LogBatch(epoch, offset, offset + 1, ByteBuffer.allocate(0), Optional.empty()));
        }
        return new RaftMessage.Records(EPOCH, LEADER, END, highWatermark, 0, batches);
    }

    private static RaftMessage.Answer divergingAt(long offset) {
        return new RaftMessage.Diverging(EPOCH, LEADER, new OffsetAndEpoch(offset, 6));
    }

    @Test
    void aFollowerThatKeepsUpSendsEachFetchOnce() {
        assertThat(isNeeded(EPOCH, records(END))).isFalse();
        assertThat(isNeeded(EPOCH, records(END + 2, EPOCH, EPOCH))).isFalse();
    }

    @Test
    void aNewEpochOrLeaderNeedsASecondResponse() {
        assertThat(isNeeded(EPOCH, new RaftMessage.FetchRefused(EPOCH + 1, OptionalInt.empty())))
                .isTrue();
        assertThat(isNeeded(EPOCH, new RaftMessage.FetchRefused(EPOCH, OptionalInt.of(2))))
                .isTrue();
        assertThat(isNeeded(EPOCH, new RaftMessage.FetchRefused(EPOCH, LEADER))).isFalse();
    }

    @Test
    void aTruncationNeedsTheSameOffsetTwice() {
        assertThat(isNeeded(6, divergingAt(100))).isTrue();
        assertThat(Confirmation.confirms(divergingAt(100), divergingAt(100))).isTrue();
        assertThat(Confirmation.confirms(divergingAt(100), divergingAt(96))).isFalse();
    }

    @Test
    void aSnapshotNeedsASecondResponse() {
        assertThat(isNeeded(6, new RaftMessage.SnapshotFirst(EPOCH, LEADER, new OffsetAndEpoch(100, 6))))
                .isTrue();
    }

    @Test
    void anEpochMustBeginAtTheSameOffsetInBothResponses() {
        assertThat(isNeeded(6, records(END, 6, 8))).isTrue();
        assertThat(Confirmation.confirms(records(END, 6, 8, 8), records(END, 6, 8)))
                .isTrue();
        assertThat(Confirmation.confirms(records(END, 6, 8), records(END, 7, 8)))
                .isFalse();
    }

    @Test
    void aHighWatermarkBeyondTheBatchesCountsIfTheNextIsNoLower() {
        assertThat(isNeeded(EPOCH, records(500, EPOCH))).isTrue();
        assertThat(Confirmation.confirms(records(501, EPOCH), records(500, EPOCH)))
                .isTrue();
        assertThat(Confirmation.confirms(records(500, EPOCH), records(1L << 40, EPOCH)))
                .isFalse();
    }
}
