package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.InternalTopics;
import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.LegacyBatch;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.MalformedMessage;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Appends a leader's batches to a follower's log. Used on the shard that owns the partition. */
final class LogCopier {
    private LogCopier() {}

    /**
     * The result of {@link #stage}.
     *
     * @param endOffset the log's end offset once the staged batches are written
     * @param fault why the next batch could not be staged; empty if none was refused
     * @param restBytes the size of the last records, for which the turn had no budget left
     */
    record Staged(long endOffset, Optional<Fault> fault, int restBytes) {
        static Staged until(long endOffset, Fault fault) {
            return new Staged(endOffset, Optional.of(fault), 0);
        }
    }

    /**
     * Stages the batches that {@link ResponseCheck} has accepted, and leaves writing them to {@link PartitionLog#write}.
     *
     * @param mayPassGap asked at each batch before which, or in which, offsets have no records
     */
    static Staged stage(AnswerAppends.Piece piece, BooleanSupplier mayPassGap, TurnBudget budget, long nowMs) {
        Partition partition = piece.one().partition();
        PartitionLog log = partition.log();
        Verdict.Append verdict = piece.verdict();
        int unacceptedBytes = verdict.records().remaining() - verdict.intactBytes();
        long end = piece.endOffset();
        BatchCursor batches = new BatchCursor(piece.records());
        while (!budget.isSpent() && batches.remaining() > unacceptedBytes && batches.advance()) {
            RecordBatch batch = LegacyBatch.upgraded(batches.batch());
            long next = batch.nextOffset();
            // The first batch may begin before the offset that was asked for.
            if (next <= end) {
                continue;
            }
            if (next - end > batch.recordCount() && !mayPassGap.getAsBoolean()) {
                return Staged.until(end, Fault.Plain.AT_GAP);
            }
            if (!partition.admits(batch.sizeInBytes(), mayUseReserve(partition, batch), nowMs)) {
                return Staged.until(end, Fault.Plain.NO_ROOM);
            }
            if (batch.baseOffset() < end && log.logStartOffset() == end) {
                // This log is empty, and the leader's log begins within this batch. A log has whole batches only, so
                // this log starts again at the batch's first offset.
                log.truncateFullyAndStartAt(batch.baseOffset(), nowMs);
            }
            int segments = log.segmentCount();
            try {
                if (log.stage(
                                batch.bytes(),
                                AppendOrigin.REPLICATION,
                                piece.one().askedEpoch(),
                                nowMs)
                        instanceof StageResult.Rejected rejected) {
                    return Staged.until(end, new Fault.BadBatch(rejected.message()));
                }
            } catch (MalformedMessage malformed) {
                return Staged.until(end, new Fault.BadBatch(malformed.getMessage()));
            }
            end = next;
            budget.spendBatch(batch.sizeInBytes(), log.segmentCount() > segments);
        }
        return budget.isSpent()
                ? new Staged(end, Optional.empty(), batches.remaining())
                : new Staged(end, verdict.flaw(), 0);
    }

    /** A leader lets the records of coordinators use the reserve. They would never be committed if its followers did not. */
    private static boolean mayUseReserve(Partition partition, RecordBatch batch) {
        return batch.isControl() || InternalTopics.contains(partition.name().topic());
    }
}
