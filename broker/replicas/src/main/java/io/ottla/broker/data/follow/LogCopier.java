package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.InternalTopics;
import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.epoch.LeaderEpochCache;
import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.LegacyBatch;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.MalformedMessage;
import java.nio.ByteBuffer;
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
     * Stages the batches that a leader sent: checks them, and leaves writing them to {@link PartitionLog#write}.
     *
     * <p>Batches of an epoch after that of the request are refused. Either they are damaged, or a newer leader has appended them, with whose log this log was not compared yet.
     *
     * @param endOffset the log's end, with the earlier batches of the same answer
     * @param mayPassGap asked at each batch before which, or in which, offsets have no records
     */
    static Staged stage(
            CopiedPartition one,
            long endOffset,
            ByteBuffer records,
            BooleanSupplier mayPassGap,
            TurnBudget budget,
            long nowMs) {
        Partition partition = one.partition();
        int leaderEpoch = one.askedEpoch();
        PartitionLog log = partition.log();
        long end = endOffset;
        BatchCursor batches = new BatchCursor(records);
        try {
            while (!budget.isSpent() && batches.advance()) {
                RecordBatch batch = LegacyBatch.upgraded(batches.batch());
                Optional<String> flaw =
                        flawOf(batch, leaderEpoch).or(() -> disorderOf(batch, log, records, batches.remaining()));
                if (flaw.isPresent()) {
                    return Staged.until(
                            end, new Fault.BadBatch("the batch at offset " + batch.baseOffset() + " " + flaw.get()));
                }
                // The first batch may begin before the offset that was asked for.
                if (batch.nextOffset() > end) {
                    if (batch.nextOffset() - end > batch.recordCount() && !mayPassGap.getAsBoolean()) {
                        return Staged.until(end, Fault.Plain.AT_GAP);
                    }
                    if (!partition.admits(batch.sizeInBytes(), mayUseReserve(partition, batch), nowMs)) {
                        return Staged.until(end, Fault.Plain.NO_ROOM);
                    }
                    if (batch.baseOffset() < end && log.logStartOffset() == end) {
                        // This log is empty, and the leader's log begins within this batch. A log has whole batches
                        // only, so this log starts again at the batch's first offset.
                        log.truncateFullyAndStartAt(batch.baseOffset(), nowMs);
                    }
                    long next = batch.nextOffset();
                    int segments = log.segmentCount();
                    if (log.stage(batch.bytes(), AppendOrigin.REPLICATION, leaderEpoch, nowMs)
                            instanceof StageResult.Rejected rejected) {
                        return Staged.until(end, new Fault.BadBatch(rejected.message()));
                    }
                    end = next;
                    budget.spendBatch(batch.sizeInBytes(), log.segmentCount() > segments);
                }
            }
        } catch (MalformedMessage malformed) {
            return Staged.until(end, new Fault.BadBatch(malformed.getMessage()));
        }
        return new Staged(end, Optional.empty(), budget.isSpent() ? batches.remaining() : 0);
    }

    /** A leader lets the records of coordinators use the reserve. They would never be committed if its followers did not. */
    private static boolean mayUseReserve(Partition partition, RecordBatch batch) {
        return batch.isControl() || InternalTopics.contains(partition.name().topic());
    }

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
     * @param bytesAfter the number of bytes in {@code records} after the batch
     */
    private static Optional<String> disorderOf(
            RecordBatch batch, PartitionLog log, ByteBuffer records, int bytesAfter) {
        if (bytesAfter < RecordBatch.HEADER_SIZE) {
            return Optional.empty();
        }
        RecordBatch next = RecordBatch.at(records, records.limit() - bytesAfter);
        if (next.baseOffset() < batch.nextOffset()) {
            return Optional.of("is followed by one at offset " + next.baseOffset() + ", so one of them is damaged");
        }
        int epoch = batch.partitionLeaderEpoch();
        int before = log.epochs().latest().orElse(epoch);
        boolean standsOut = next.magic() == RecordBatch.MAGIC
                && epoch != RecordBatch.NO_LEADER_EPOCH
                && LeaderEpochCache.standsOut(before, epoch, next.partitionLeaderEpoch());
        return standsOut ? Optional.of("is damaged: its leader epoch " + epoch + " is out of order") : Optional.empty();
    }
}
