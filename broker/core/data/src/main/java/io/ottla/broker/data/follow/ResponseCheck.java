package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.CompactionNews;
import io.ottla.broker.data.partition.LeadingGap;
import io.ottla.storage.epoch.LeaderEpochCache;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.LegacyBatch;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.message.FetchResponse.EpochEndOffset;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Checks a leader's response for one partition, and decides what the follower does with it. Pure.
 *
 * <p>Without TLS, a faulty network can flip any bit, and a batch's CRC covers neither its offset nor its leader epoch. So
 * no single response makes the follower delete, truncate or skip records:
 *
 * <pre>
 *   field                 refused if                        otherwise
 *   error                 it comes with records             out of range, tiered: needs a second response
 *   diverging epoch       it contradicts the request        needs a second response
 *   log start             above the high watermark          needs a second response ({@link LogStartChecks})
 *   high watermark        negative                          beyond the follower's end: needs a second response
 *   batch's offset        it overlaps the next batch        after a gap: needs a second response, the next batch or a {@link LeadingGap}
 *   batch's leader epoch  unknown, or out of order          if unexpected: needs a second response, or the next batch
 * </pre>
 */
final class ResponseCheck {
    private static final int UNKNOWN = -1;
    private static final Claim MOVED_TO_TIER = new Claim.MovedToTier();
    private static final ByteBuffer NO_RECORDS = ByteBuffer.allocate(0);

    private ResponseCheck() {}

    /**
     * The follower's facts about the partition.
     *
     * @param asked the position in the request, at which the follower's log still ends
     * @param highWatermark the follower's own
     * @param lastLeaderHighWatermark the high watermark in the leader's last response; 0 before the first
     * @param claim what an earlier response has claimed, and no response has confirmed yet
     * @param maySkip true if the follower is new, and prefers tiered storage to its leader's disk (KIP-1023)
     */
    record Follower(
            FetchPosition asked,
            long highWatermark,
            long lastLeaderHighWatermark,
            Optional<Claim> claim,
            boolean isInSync,
            boolean maySkip) {
        boolean hasHeard(Claim repeated) {
            return claim.isPresent() && claim.get().equals(repeated);
        }
    }

    /** Returns the verdict on a response. The first rule that fits wins. */
    static Verdict verdictFor(PartitionData response, Follower follower) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        Optional<String> impossible = impossibilityIn(response, error, follower.asked());
        if (impossible.isPresent()) {
            return new Verdict.Refuse(new Fault.Impossible(impossible.get()));
        }
        if (error == ErrorCode.OFFSET_OUT_OF_RANGE) {
            return new Verdict.FindRange();
        }
        if (error == ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE) {
            return follower.hasHeard(MOVED_TO_TIER) ? new Verdict.Skip() : new Verdict.Confirm(MOVED_TO_TIER);
        }
        if (error != ErrorCode.NONE) {
            return new Verdict.Refuse(new Fault.Refused(error));
        }
        EpochEndOffset diverging = response.divergingEpoch();
        if (diverging.epoch() >= 0) {
            return truncationOf(new Claim.Divergence(diverging.epoch(), diverging.endOffset()), follower);
        }
        if (endsUncommittedAt(response.logStartOffset(), follower)) {
            return new Verdict.Restart();
        }
        if (follower.maySkip()) {
            return new Verdict.TrySkip();
        }
        return appendOf(response, follower);
    }

    /** True if a verdict shows that the network has corrupted the earlier response which made {@code claim}. */
    static boolean disproves(Verdict verdict, Claim claim, FetchPosition asked) {
        if (!(verdict instanceof Verdict.Append append)) {
            return claim instanceof Claim.Divergence
                    && verdict instanceof Verdict.Confirm confirm
                    && confirm.claim() instanceof Claim.Divergence;
        }
        RecordBatch first = append.intactBytes() < RecordBatch.HEADER_SIZE
                ? null
                : RecordBatch.at(append.records(), append.records().position());
        boolean continuesLog =
                first != null && first.magic() == RecordBatch.MAGIC && first.baseOffset() == asked.offset();
        return switch (claim) {
            case Claim.Divergence divergence -> true;
            case Claim.MovedToTier moved -> continuesLog;
            case Claim.NextBatch next -> continuesLog && !next.equals(claimOf(first));
            case Claim.CorruptBatch corrupt -> continuesLog && !corrupt.isRepeated();
        };
    }

    /** The end of an earlier epoch must be repeated exactly. The leader's own epoch may grow between two responses. */
    private static Verdict truncationOf(Claim.Divergence told, Follower follower) {
        if (follower.claim().orElse(null) instanceof Claim.Divergence first && first.epoch() == told.epoch()) {
            boolean hasGrown = told.epoch() == follower.asked().leaderEpoch() && told.endOffset() > first.endOffset();
            if (hasGrown || told.equals(first)) {
                return new Verdict.Truncate(first.epoch(), first.endOffset());
            }
        }
        return new Verdict.Confirm(told);
    }

    /** Tells why no leader can have sent the response; empty if a leader can. */
    private static Optional<String> impossibilityIn(PartitionData response, ErrorCode error, FetchPosition asked) {
        if (error != ErrorCode.NONE) {
            return recordsIn(response).hasRemaining()
                    ? Optional.of("the error " + error + " comes with records")
                    : Optional.empty();
        }
        long start = response.logStartOffset();
        long highWatermark = response.highWatermark();
        if (start < UNKNOWN || start > highWatermark) {
            return Optional.of("the log start " + start + " does not fit the high watermark " + highWatermark);
        }
        int epoch = response.divergingEpoch().epoch();
        long end = response.divergingEpoch().endOffset();
        boolean isEarlier = epoch < asked.lastEpoch() || (epoch == asked.lastEpoch() && end < asked.offset());
        if ((epoch != UNKNOWN || end != UNKNOWN) && (epoch < 0 || end < 0 || !isEarlier)) {
            return Optional.of("the logs cannot diverge where epoch " + epoch + " ends at offset " + end);
        }
        return CompactionNews.in(response)
                .filter(update -> update.marks().removedOffset() < 0
                        || update.marks().cleanedOffset() < 0
                        || update.lackedOffset() < 0)
                .map(update -> "an offset of the leader's compaction is negative");
    }

    private static ByteBuffer recordsIn(PartitionData response) {
        return response.records() instanceof BufferRecords inMemory ? inMemory.buffer() : NO_RECORDS;
    }

    /**
     * True if a log ends at the leader's start, with records that the leader may never have had. The leader has
     * forgotten the epochs that would tell, and a transaction among the records would stay open for ever.
     */
    private static boolean endsUncommittedAt(long leaderStartOffset, Follower follower) {
        FetchPosition asked = follower.asked();
        return asked.offset() == leaderStartOffset
                && follower.highWatermark() < leaderStartOffset
                && asked.lastEpoch() < asked.leaderEpoch();
    }

    /** Accepts the batches before the first one that has a flaw, or that needs a second response. */
    private static Verdict.Append appendOf(PartitionData response, Follower follower) {
        FetchPosition asked = follower.asked();
        ByteBuffer records = recordsIn(response);
        BatchCursor batches = new BatchCursor(records);
        Optional<String> flaw = Optional.empty();
        Optional<Claim> claim = Optional.empty();
        long end = asked.offset();
        int lastEpoch = asked.lastEpoch();
        int intactBytes = 0;
        try {
            while (batches.advance()) {
                RecordBatch batch = LegacyBatch.upgraded(batches.batch());
                RecordBatch next = batches.remaining() < RecordBatch.HEADER_SIZE
                        ? null
                        : RecordBatch.at(records, records.limit() - batches.remaining());
                flaw = flawOf(batch, asked.leaderEpoch());
                if (flaw.isEmpty() && next != null) {
                    flaw = disorderOf(lastEpoch, batch, next);
                }
                if (flaw.isPresent()) {
                    flaw = Optional.of("the batch at offset " + batch.baseOffset() + " " + flaw.get());
                    break;
                }
                // If the request's offset was corrupted, the later batches fit a wrong first batch.
                boolean isOffsetSure = batch.baseOffset() == end
                        || (!awaitsCommit(response, follower)
                                && (intactBytes > 0
                                        ? next != null
                                        : new LeadingGap(end, batch.baseOffset()).isIn(response)));
                if (!(isOffsetSure && isEpochSure(lastEpoch, batch, next, follower))
                        && !follower.hasHeard(claimOf(batch))) {
                    claim = Optional.of(claimOf(batch));
                    break;
                }
                if (batch.nextOffset() > end) {
                    end = batch.nextOffset();
                    lastEpoch = batch.partitionLeaderEpoch() < 0 ? lastEpoch : batch.partitionLeaderEpoch();
                }
                intactBytes = records.remaining() - batches.remaining();
            }
        } catch (MalformedMessage malformed) {
            flaw = Optional.of(malformed.getMessage());
        }
        if (flaw.isPresent()) {
            boolean isRepeated =
                    follower.claim().orElse(null) instanceof Claim.CorruptBatch before && before.endOffset() == end;
            claim = Optional.of(new Claim.CorruptBatch(end, isRepeated));
        }
        return new Verdict.Append(
                records, intactBytes, flaw.map(Fault.BadBatch::new), claim, offsetsOf(response, follower, end));
    }

    /**
     * A high watermark beyond the follower's end is usual while the follower catches up. One response alone does not
     * prove it, since a flipped high bit would commit all that the follower has.
     */
    private static Verdict.Offsets offsetsOf(PartitionData response, Follower follower, long endOffset) {
        long told = response.highWatermark();
        long commitOffset = told <= endOffset ? told : Math.min(endOffset, follower.lastLeaderHighWatermark());
        return new Verdict.Offsets(commitOffset, told, response.logStartOffset());
    }

    /**
     * True if the follower has records that only a second response can commit. A gap must wait for that response, since a
     * gap may make the log stale, which ends its fetches. Other replicas could then not read those records for a repair.
     */
    private static boolean awaitsCommit(PartitionData response, Follower follower) {
        long committed = Math.min(response.highWatermark(), follower.asked().offset());
        return Math.max(follower.highWatermark(), follower.lastLeaderHighWatermark()) < committed;
    }

    private static Claim claimOf(RecordBatch batch) {
        return new Claim.NextBatch(batch.baseOffset(), batch.partitionLeaderEpoch());
    }

    /**
     * True if a batch has the leader's epoch, or that of the next batch. A follower that catches up also expects the
     * epoch of the records before.
     *
     * @param next the header of the next batch; null if the response has none
     */
    private static boolean isEpochSure(int lastEpoch, RecordBatch batch, RecordBatch next, Follower follower) {
        int epoch = batch.partitionLeaderEpoch();
        return epoch == follower.asked().leaderEpoch()
                || epoch == RecordBatch.NO_LEADER_EPOCH
                || (epoch == lastEpoch && !follower.isInSync())
                || (next != null && next.magic() == RecordBatch.MAGIC && next.partitionLeaderEpoch() == epoch);
    }

    /**
     * Checks a batch by itself. A batch of an epoch after that of the request is either damaged, or comes from a newer
     * leader, with whose log this log was not compared yet.
     */
    private static Optional<String> flawOf(RecordBatch batch, int leaderEpoch) {
        if (!batch.isCrcValid()) {
            return Optional.of("is damaged: its CRC is wrong");
        }
        if (batch.baseOffset() < 0 || batch.nextOffset() <= batch.baseOffset()) {
            return Optional.of("is damaged: no log has such offsets");
        }
        int epoch = batch.partitionLeaderEpoch();
        return epoch > leaderEpoch || epoch < RecordBatch.NO_LEADER_EPOCH
                ? Optional.of("has the leader epoch " + epoch + ", but the leader has " + leaderEpoch)
                : Optional.empty();
    }

    /**
     * Compares a batch with its neighbours, since the CRC covers neither offset nor epoch. A wrong offset would leave a
     * hole in this log.
     *
     * @param lastEpoch the leader epoch of the records before the batch, or {@link FetchPosition#NO_EPOCH}
     * @param next the header of the next batch
     */
    private static Optional<String> disorderOf(int lastEpoch, RecordBatch batch, RecordBatch next) {
        if (next.baseOffset() < batch.nextOffset()) {
            return Optional.of("is followed by one at offset " + next.baseOffset() + ", so one of them is damaged");
        }
        int epoch = batch.partitionLeaderEpoch();
        int before = lastEpoch == FetchPosition.NO_EPOCH ? epoch : lastEpoch;
        boolean standsOut = next.magic() == RecordBatch.MAGIC
                && epoch != RecordBatch.NO_LEADER_EPOCH
                && LeaderEpochCache.standsOut(before, epoch, next.partitionLeaderEpoch());
        return standsOut ? Optional.of("is damaged: its leader epoch " + epoch + " is out of order") : Optional.empty();
    }
}
