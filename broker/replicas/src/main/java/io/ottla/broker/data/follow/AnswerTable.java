package io.ottla.broker.data.follow;

import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.FetchResponse.EpochEndOffset;
import io.ottla.wire.message.FetchResponse.PartitionData;

/** Turns a leader's answer about a partition into the follower's {@link Step}. Pure. The first row that fits wins. */
final class AnswerTable {
    /** Shared, so that the usual answer allocates nothing. */
    private static final Step APPEND = new Step.Append();

    private AnswerTable() {}

    /**
     * Returns the step for an answer.
     *
     * @param asked the position in the request, at which the follower's log still ends
     * @param highWatermark the follower's own
     * @param maySkip true if the follower is new, and prefers tiered storage to its leader's disk (KIP-1023)
     */
    static Step stepFor(PartitionData answer, FetchPosition asked, long highWatermark, boolean maySkip) {
        ErrorCode error = ErrorCode.forCode(answer.errorCode());
        if (error == ErrorCode.OFFSET_OUT_OF_RANGE) {
            return new Step.FindRange();
        }
        if (error == ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE) {
            return new Step.Skip();
        }
        if (error != ErrorCode.NONE) {
            return new Step.Wait(new Fault.Refused(error));
        }
        EpochEndOffset diverging = answer.divergingEpoch();
        if (diverging.epoch() >= 0) {
            return new Step.Cut(diverging.epoch(), diverging.endOffset());
        }
        if (endsUnconfirmedAt(answer.logStartOffset(), asked, highWatermark)) {
            return new Step.Restart();
        }
        if (maySkip) {
            return new Step.TrySkip();
        }
        return APPEND;
    }

    /**
     * True if a log ends at the leader's start, with records that the leader may never have had. The leader has
     * forgotten the epochs that would tell, and a transaction among the records would stay open for ever.
     */
    private static boolean endsUnconfirmedAt(long leaderStartOffset, FetchPosition asked, long highWatermark) {
        return asked.offset() == leaderStartOffset
                && highWatermark < leaderStartOffset
                && asked.lastEpoch() < asked.leaderEpoch();
    }
}
