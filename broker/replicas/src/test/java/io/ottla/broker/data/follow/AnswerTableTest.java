package io.ottla.broker.data.follow;

import static io.ottla.wire.api.ErrorCode.FENCED_LEADER_EPOCH;
import static io.ottla.wire.api.ErrorCode.NOT_LEADER_OR_FOLLOWER;
import static io.ottla.wire.api.ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE;
import static io.ottla.wire.api.ErrorCode.OFFSET_OUT_OF_RANGE;
import static io.ottla.wire.api.ErrorCode.UNKNOWN_SERVER_ERROR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.FetchResponse.EpochEndOffset;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** One row for each answer of a leader. The leader's epoch is 5. */
class AnswerTableTest {
    /** The followers that get the answers. */
    enum Follower {
        COMMITTED(10, 4, 10, false),
        UNCONFIRMED(10, 4, 8, false),
        IN_LEADERS_EPOCH(10, 5, 8, false),
        SKIPPING(0, FetchPosition.NO_EPOCH, 0, true);

        private final long logEndOffset;
        private final int lastEpoch;
        private final long highWatermark;
        private final boolean maySkip;

        Follower(long logEndOffset, int lastEpoch, long highWatermark, boolean maySkip) {
            this.logEndOffset = logEndOffset;
            this.lastEpoch = lastEpoch;
            this.highWatermark = highWatermark;
            this.maySkip = maySkip;
        }

        Step stepFor(PartitionData answer) {
            return AnswerTable.stepFor(
                    answer, new FetchPosition(5, logEndOffset, lastEpoch, 0), highWatermark, maySkip);
        }
    }

    static List<Arguments> rows() {
        return List.of(
                arguments(Follower.COMMITTED, startsAt(0), new Step.Append()),
                arguments(Follower.COMMITTED, error(OFFSET_OUT_OF_RANGE), new Step.FindRange()),
                arguments(Follower.COMMITTED, error(OFFSET_MOVED_TO_TIERED_STORAGE), new Step.Skip()),
                arguments(Follower.COMMITTED, error(FENCED_LEADER_EPOCH), waitAfter(FENCED_LEADER_EPOCH)),
                arguments(Follower.COMMITTED, startsAt(0).errorCode(Short.MAX_VALUE), waitAfter(UNKNOWN_SERVER_ERROR)),
                arguments(Follower.COMMITTED, diverges(0, 7), new Step.Cut(0, 7)),
                arguments(Follower.COMMITTED, startsAt(10), new Step.Append()),
                arguments(Follower.UNCONFIRMED, startsAt(10), new Step.Restart()),
                arguments(Follower.UNCONFIRMED, startsAt(9), new Step.Append()),
                arguments(Follower.UNCONFIRMED, diverges(3, 7).logStartOffset(10), new Step.Cut(3, 7)),
                arguments(Follower.IN_LEADERS_EPOCH, startsAt(10), new Step.Append()),
                arguments(Follower.SKIPPING, startsAt(0), new Step.TrySkip()),
                arguments(Follower.SKIPPING, error(OFFSET_MOVED_TO_TIERED_STORAGE), new Step.Skip()),
                arguments(Follower.SKIPPING, error(NOT_LEADER_OR_FOLLOWER), waitAfter(NOT_LEADER_OR_FOLLOWER)));
    }

    @ParameterizedTest(name = "{index}: {0} takes {2}")
    @MethodSource("rows")
    void anAnswerLeadsToItsStep(Follower follower, PartitionData answer, Step step) {
        assertThat(follower.stepFor(answer)).isEqualTo(step);
    }

    @Test
    void usualAnswersShareOneStep() {
        assertThat(Follower.COMMITTED.stepFor(startsAt(0))).isSameAs(Follower.UNCONFIRMED.stepFor(startsAt(1)));
    }

    private static PartitionData startsAt(long logStartOffset) {
        return new PartitionData().logStartOffset(logStartOffset);
    }

    private static PartitionData error(ErrorCode error) {
        return new PartitionData().errorCode(error.code());
    }

    private static PartitionData diverges(int epoch, long endOffset) {
        return startsAt(0).divergingEpoch(new EpochEndOffset().epoch(epoch).endOffset(endOffset));
    }

    private static Step waitAfter(ErrorCode error) {
        return new Step.Wait(new Fault.Refused(error));
    }
}
