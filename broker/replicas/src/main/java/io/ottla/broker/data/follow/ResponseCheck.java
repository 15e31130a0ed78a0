package io.ottla.broker.data.follow;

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

/** Checks a leader's response for one partition, and decides what the follower does with it. Pure. */
final class ResponseCheck {
    private static final ByteBuffer NO_RECORDS = ByteBuffer.allocate(0);

    private ResponseCheck() {}

    /**
     * The follower's facts about the partition.
     *
     * @param asked the position in the request, at which the follower's log still ends
     * @param highWatermark the follower's own
     * @param maySkip true if the follower is new, and prefers tiered storage to its leader's disk (KIP-1023)
     */
    record Follower(FetchPosition asked, long highWatermark, boolean maySkip) {}

    /** Returns the verdict on a response. The first rule that fits wins. */
    static Verdict verdictFor(PartitionData response, Follower follower) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (error == ErrorCode.OFFSET_OUT_OF_RANGE) {
            return new Verdict.FindRange();
        }
        if (error == ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE) {
            return new Verdict.Skip();
        }
        if (error != ErrorCode.NONE) {
            return new Verdict.Refuse(new Fault.Refused(error));
        }
        EpochEndOffset diverging = response.divergingEpoch();
        if (diverging.epoch() >= 0) {
            return new Verdict.Truncate(diverging.epoch(), diverging.endOffset());
        }
        if (endsUncommittedAt(response.logStartOffset(), follower)) {
            return new Verdict.Restart();
        }
        if (follower.maySkip()) {
            return new Verdict.TrySkip();
        }
        return appendOf(response, follower.asked());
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

    /** Accepts the batches before the first one that has a flaw. */
    private static Verdict.Append appendOf(PartitionData response, FetchPosition asked) {
        ByteBuffer records = response.records() instanceof BufferRecords inMemory ? inMemory.buffer() : NO_RECORDS;
        BatchCursor batches = new BatchCursor(records);
        Optional<Fault> flaw = Optional.empty();
        int lastEpoch = asked.lastEpoch();
        int intactBytes = 0;
        try {
            while (batches.advance()) {
                RecordBatch batch = LegacyBatch.upgraded(batches.batch());
                Optional<String> why = flawOf(batch, asked.leaderEpoch());
                if (why.isEmpty() && batches.remaining() >= RecordBatch.HEADER_SIZE) {
                    why = disorderOf(lastEpoch, batch, RecordBatch.at(records, records.limit() - batches.remaining()));
                }
                if (why.isPresent()) {
                    flaw = Optional.of(
                            new Fault.BadBatch("the batch at offset " + batch.baseOffset() + " " + why.get()));
                    break;
                }
                if (batch.nextOffset() > asked.offset() && batch.partitionLeaderEpoch() >= 0) {
                    lastEpoch = batch.partitionLeaderEpoch();
                }
                intactBytes = records.remaining() - batches.remaining();
            }
        } catch (MalformedMessage malformed) {
            flaw = Optional.of(new Fault.BadBatch(malformed.getMessage()));
        }
        return new Verdict.Append(records, intactBytes, flaw, response.highWatermark(), response.logStartOffset());
    }

    /**
     * Checks a batch by itself. A batch of an epoch after that of the request is either damaged, or comes from a newer
     * leader, with whose log this log was not compared yet.
     */
    private static Optional<String> flawOf(RecordBatch batch, int leaderEpoch) {
        if (!batch.isCrcValid()) {
            return Optional.of("is damaged: its CRC is wrong");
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
