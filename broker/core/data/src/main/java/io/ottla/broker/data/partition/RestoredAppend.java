package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Appends one {@link RestoredRange} to a partition, on its shard. Batches that the log has already are skipped, so a
 * request may be repeated. The log may take only a part of the range. The reply tells its end.
 */
public final class RestoredAppend {
    private final PartitionFailures failures;
    private final Burst burst;
    private final ReplicatedPartitions replicated;
    private final Partition partition;
    private final RestoredRange range;
    private final ShardTurn turn;

    private int wideFillers;

    /** Null until the log refuses a batch. */
    private AppendReply refusal;

    public RestoredAppend(ShardWiring wiring, Partition partition, RestoredRange range, ShardTurn turn) {
        this.failures = wiring.failures();
        this.burst = wiring.burst();
        this.replicated = wiring.replicated();
        this.partition = partition;
        this.range = range;
        this.turn = turn;
    }

    /** @param batches checked by {@link RestoredRange#holds}. They must not change until they are written */
    public void run(ByteBuffer batches, AppendReply.Receiver to) {
        long endBefore = end();
        if (isAllowed()) {
            failures.guarded(partition, turn, () -> stage(batches), this::diskFailed);
        }
        // A refusal frees the request's memory, in which staged batches still lie. The next request will get it.
        if (refusal != null && (end() <= endBefore || !partition.isOnline())) {
            to.accept(refusal);
            return;
        }
        partition.awaitCommitOfStaged(to);
        burst.touch(partition, turn);
        if (partition.hasFollowers()) {
            replicated.staged(partition, to, turn);
        }
    }

    private boolean isAllowed() {
        if (!partition.leadership().leads()) {
            return refuse(ErrorCode.NOT_LEADER_OR_FOLLOWER, null);
        }
        if (!partition.settings().isBeingRestored()) {
            return refuse(ErrorCode.POLICY_VIOLATION, "The topic is not being restored");
        }
        if (range.fromOffset() > Math.max(end(), range.logStartOffset())) {
            // After an unclean election, a filler would hide the lost records.
            return refuse(ErrorCode.OFFSET_OUT_OF_RANGE, "The log has lost the restored records from offset " + end());
        }
        return partition.isInSyncEnough() || refuse(ErrorCode.NOT_ENOUGH_REPLICAS, null);
    }

    /** Like the other steps, returns false if the rest of the range has to wait. */
    private boolean stage(ByteBuffer batches) {
        partition.log().advanceLogStartOffset(Math.min(range.logStartOffset(), partition.highWatermark()));
        // A start takes a gap in a log without compaction for damage.
        long gaplessOffset = partition.settings().log().cleanup().compacts() ? range.logStartOffset() : Long.MAX_VALUE;
        for (BatchCursor cursor = new BatchCursor(batches); cursor.advance(); ) {
            RecordBatch batch = cursor.batch();
            boolean isLacked = batch.nextOffset() > Math.max(end(), range.logStartOffset());
            if (isLacked && !(fill(Math.min(batch.baseOffset(), gaplessOffset)) && append(batch.bytes()))) {
                return false;
            }
        }
        return fill(range.toOffset());
    }

    private boolean fill(long toOffset) {
        while (end() < toOffset) {
            wideFillers += toOffset - end() > Fillers.OFFSETS_MAX ? 1 : 0;
            if (wideFillers > Fillers.AT_ONCE_MAX || !append(Fillers.first(end(), toOffset))) {
                return false;
            }
        }
        return true;
    }

    private boolean append(ByteBuffer batch) {
        if (!partition.admits(batch.remaining(), false, turn.nowMs())) {
            return refuse(ErrorCode.KAFKA_STORAGE_ERROR, "The leader's log directory has too little room");
        }
        StageResult result = partition
                .log()
                .stage(batch, AppendOrigin.MIRROR, partition.leadership().epoch(), turn.nowMs());
        return result instanceof StageResult.Placed || refuse(result.error(), result.message());
    }

    private boolean diskFailed() {
        return refuse(ErrorCode.KAFKA_STORAGE_ERROR, null);
    }

    private boolean refuse(ErrorCode error, String reason) {
        refusal = new AppendReply.Refused(error, AppendReply.NONE, reason, List.of());
        return false;
    }

    private long end() {
        return partition.log().stagedEndOffset();
    }
}
