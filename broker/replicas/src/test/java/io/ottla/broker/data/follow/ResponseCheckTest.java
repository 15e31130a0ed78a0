package io.ottla.broker.data.follow;

import static io.ottla.wire.api.ErrorCode.FENCED_LEADER_EPOCH;
import static io.ottla.wire.api.ErrorCode.NOT_LEADER_OR_FOLLOWER;
import static io.ottla.wire.api.ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE;
import static io.ottla.wire.api.ErrorCode.OFFSET_OUT_OF_RANGE;
import static io.ottla.wire.api.ErrorCode.UNKNOWN_SERVER_ERROR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.Optional;
import java.nio.ByteBuffer;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.FetchResponse.EpochEndOffset;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** One row for each response of a leader. The leader's epoch is 5. */
class ResponseCheckTest {
    /** The followers that get the responses. */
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

        Verdict verdictFor(PartitionData response) {
            var asked = new FetchPosition(5, logEndOffset, lastEpoch, 0);
            return ResponseCheck.verdictFor(response, new ResponseCheck.Follower(asked, highWatermark, maySkip));
        }
    }

    static List<Arguments> rows() {
        return List.of(
                arguments(Follower.COMMITTED, startsAt(0), appendsNothing(0)),
                arguments(Follower.COMMITTED, error(OFFSET_OUT_OF_RANGE), new Verdict.FindRange()),
                arguments(Follower.COMMITTED, error(OFFSET_MOVED_TO_TIERED_STORAGE), new Verdict.Skip()),
                arguments(Follower.COMMITTED, error(FENCED_LEADER_EPOCH), waitAfter(FENCED_LEADER_EPOCH)),
                arguments(Follower.COMMITTED, startsAt(0).errorCode(Short.MAX_VALUE), waitAfter(UNKNOWN_SERVER_ERROR)),
                arguments(Follower.COMMITTED, diverges(0, 7), new Verdict.Truncate(0, 7)),
                arguments(Follower.COMMITTED, startsAt(10), appendsNothing(10)),
                arguments(Follower.UNCONFIRMED, startsAt(10), new Verdict.Restart()),
                arguments(Follower.UNCONFIRMED, startsAt(9), appendsNothing(9)),
                arguments(Follower.UNCONFIRMED, diverges(3, 7).logStartOffset(10), new Verdict.Truncate(3, 7)),
                arguments(Follower.IN_LEADERS_EPOCH, startsAt(10), appendsNothing(10)),
                arguments(Follower.SKIPPING, startsAt(0), new Verdict.TrySkip()),
                arguments(Follower.SKIPPING, error(OFFSET_MOVED_TO_TIERED_STORAGE), new Verdict.Skip()),
                arguments(Follower.SKIPPING, error(NOT_LEADER_OR_FOLLOWER), waitAfter(NOT_LEADER_OR_FOLLOWER)));
    }

    @ParameterizedTest(name = "{index}: {0} takes {2}")
    @MethodSource("rows")
    void aResponseLeadsToItsVerdict(Follower follower, PartitionData response, Verdict verdict) {
        assertThat(follower.verdictFor(response)).isEqualTo(verdict);
    }

    private static Verdict appendsNothing(long logStartOffset) {
        return new Verdict.Append(ByteBuffer.allocate(0), 0, Optional.empty(), 0, logStartOffset);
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

    private static Verdict waitAfter(ErrorCode error) {
        return new Verdict.Refuse(new Fault.Refused(error));
    }
}
