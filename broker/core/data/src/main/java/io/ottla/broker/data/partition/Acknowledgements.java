package io.ottla.broker.data.partition;

import io.ottla.broker.data.replica.FlushGate;
import io.ottla.storage.Invariant;
import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.api.ErrorCode;
import java.util.function.Consumer;

/**
 * The acknowledgements that a {@link Partition} owes. Those of {@code acks=all} wait for the high watermark. All others
 * wait only for the leader's write, and for its flush if the topic's {@code flush.messages} asks for one.
 */
final class Acknowledgements {
    private final PendingAcks waitingForLeader = new PendingAcks();
    private final PendingAcks waitingForReplicas = new PendingAcks();
    /** The offset below which {@link FlushGate} allows acknowledgements. */
    private long passedOffset;
    /** The log's count of truncations when {@link #passedOffset} was last computed. */
    private long truncations;

    Acknowledgements(PartitionLog log, long flushMessages) {
        // After a kill, the newest records may be in the page cache only.
        this.passedOffset = FlushGate.passed(0, log.logEndOffset(), log.recoveryPoint(), flushMessages);
        this.truncations = log.truncations();
    }

    void await(StageResult.Placed batch, short acks, Consumer<AppendReply> to) {
        PendingAcks waiting = acks == Partition.ACKS_ALL ? waitingForReplicas : waitingForLeader;
        var reply = new AppendReply.Acknowledged(batch.firstOffset(), batch.logAppendTimeMs(), batch.logStartOffset());
        waiting.add(batch.lastOffset() + 1, reply, to);
    }

    void awaitCommit(long endOffset, long logStartOffset, Consumer<AppendReply> to) {
        waitingForReplicas.add(
                endOffset, new AppendReply.Acknowledged(endOffset, AppendReply.NONE, logStartOffset), to);
    }

    /** Computes the offset below which the leader's records wait for no flush. */
    long computePassedOffset(PartitionLog log, long flushMessages) {
        if (log.truncations() != truncations) {
            lowerPassedOffset(log);
        }
        passedOffset = FlushGate.passed(passedOffset, log.logEndOffset(), log.recoveryPoint(), flushMessages);
        Invariant.check(
                passedOffset <= log.logEndOffset(),
                "only written records are acknowledged",
                passedOffset,
                log.logEndOffset());
        return passedOffset;
    }

    /**
     * Lowers {@link #passedOffset} to the recovery point after a truncation. Above this point, new records may have the
     * offsets of removed ones, and may not be on disk yet.
     */
    void lowerPassedOffset(PartitionLog log) {
        truncations = log.truncations();
        passedOffset = Math.min(passedOffset, log.recoveryPoint());
    }

    /** Answers the appends that are as durable as they asked. */
    void answer(PartitionLog log, boolean isInSyncEnough) {
        waitingForLeader.reached(passedOffset);
        if (isInSyncEnough) {
            waitingForReplicas.reached(log.highWatermark());
        } else {
            waitingForReplicas.reached(
                    log.highWatermark(), AppendReply.Refused.by(log, ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND));
        }
    }

    /** Refuses the appends that reach beyond the log's end, since the disk has not taken them. */
    void failBeyond(long logEndOffset) {
        waitingForLeader.failBeyond(logEndOffset, AppendReply.refused(ErrorCode.KAFKA_STORAGE_ERROR));
        waitingForReplicas.failBeyond(logEndOffset, AppendReply.refused(ErrorCode.KAFKA_STORAGE_ERROR));
    }

    void fail(ErrorCode error) {
        waitingForLeader.fail(AppendReply.refused(error));
        waitingForReplicas.fail(AppendReply.refused(error));
    }
}
