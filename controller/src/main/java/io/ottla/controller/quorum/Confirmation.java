package io.ottla.controller.quorum;

import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.raft.LogBatch;
import io.ottla.controller.raft.RaftMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides which responses a member of the quorum believes only when a second response says the same. Pure.
 *
 * <p>Without TLS, no checksum covers the numbers of a response, and a flipped bit often gives a number that the peer
 * could have sent. A member cannot undo what it does with these numbers:
 *
 * <pre>
 *   the response has                        a wrong number would
 *   a new epoch, or another leader          be stored, and part the member from the real leader
 *   a diverging epoch, or a snapshot's id   truncate records, or stop the member for its "other history"
 *   batches that may begin an epoch         make the log seem to diverge below its high watermark
 *   a high watermark beyond its batches     commit records that no majority has
 * </pre>
 *
 * <p>A follower that keeps up with its leader gets none of these responses, and so sends each fetch once.
 */
public final class Confirmation {
    private Confirmation() {}

    /**
     * The numbers that two responses must share.
     *
     * @param offsets the diverging epoch's end, the snapshot's id, or the start of each epoch in the batches
     */
    private record Claim(LeaderAndEpoch leader, Class<?> kind, List<OffsetAndEpoch> offsets, boolean commitsAll) {
        static Claim of(RaftMessage.Answer answer) {
            List<OffsetAndEpoch> offsets = List.of();
            if (answer instanceof RaftMessage.Diverging diverging) {
                offsets = List.of(diverging.end());
            } else if (answer instanceof RaftMessage.SnapshotFirst first) {
                offsets = List.of(first.snapshot());
            } else if (answer instanceof RaftMessage.Records records) {
                offsets = epochStarts(records.batches());
            }
            return new Claim(LeaderAndEpoch.of(answer), answer.getClass(), offsets, isBeyondBatches(answer));
        }
    }

    /**
     * Tells if the request must be sent again before {@code answer} counts.
     *
     * @param known the epoch and the leader that this member knows
     */
    public static boolean isNeeded(LeaderAndEpoch known, RaftMessage.Request request, RaftMessage.Answer answer) {
        boolean namesNewLeader =
                answer.leaderId().isPresent() && !LeaderAndEpoch.of(answer).equals(known);
        boolean mayBeginEpoch = request instanceof RaftMessage.Fetch fetch
                && answer instanceof RaftMessage.Records records
                && !records.batches().isEmpty()
                && fetch.logEnd().epoch() < answer.epoch();
        return answer.epoch() > request.epoch()
                || namesNewLeader
                || answer instanceof RaftMessage.Diverging
                || answer instanceof RaftMessage.SnapshotFirst
                || mayBeginEpoch
                || isBeyondBatches(answer);
    }

    /** Tells if {@code first} counts, given a later response to the same request. */
    public static boolean confirms(RaftMessage.Answer second, RaftMessage.Answer first) {
        return Claim.of(first).equals(Claim.of(second)) && highWatermarkOf(first) <= highWatermarkOf(second);
    }

    private static long highWatermarkOf(RaftMessage.Answer answer) {
        return answer instanceof RaftMessage.Records records ? records.highWatermark() : RaftMessage.Records.UNKNOWN;
    }

    private static boolean isBeyondBatches(RaftMessage.Answer answer) {
        return answer instanceof RaftMessage.Records records
                && records.highWatermark()
                        > (records.batches().isEmpty()
                                ? records.fromOffset()
                                : records.batches().getLast().endOffset());
    }

    private static List<OffsetAndEpoch> epochStarts(List<LogBatch> batches) {
        List<OffsetAndEpoch> starts = new ArrayList<>();
        for (LogBatch batch : batches) {
            if (starts.isEmpty() || starts.getLast().epoch() != batch.epoch()) {
                starts.add(new OffsetAndEpoch(batch.baseOffset(), batch.epoch()));
            }
        }
        return starts;
    }
}
