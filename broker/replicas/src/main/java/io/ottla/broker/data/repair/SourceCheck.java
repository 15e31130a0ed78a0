package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.TrialReads;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.partition.PartitionLog;

/**
 * Reads from the leader the committed records that a repair would cut off. The metadata cannot tell that the leader
 * still runs, or that its own log is sound. Without this check, a cut could remove the last good copy of a record.
 *
 * <p>A damaged leader learns of its damage by these reads, and hands over. The check then goes on where it was, so it
 * also passes if each record is sound on some other replica. Owned by the partition's shard.
 */
final class SourceCheck {
    private final Partition partition;
    private final TrialReads reads;
    private final Absence absence;

    /** Leaders have delivered the records from this offset up to {@link #nextOffset}. */
    private long firstOffset = Long.MAX_VALUE;

    private long nextOffset;
    private boolean isReading;

    SourceCheck(Partition partition, TrialReads reads, Absence absence) {
        this.partition = partition;
        this.reads = reads;
        this.absence = absence;
    }

    /** The first offset that no leader has delivered. */
    long nextOffset() {
        return nextOffset;
    }

    /** True if the check covers all that a cut would remove now. More damage may have been found since it began. */
    boolean coversCut() {
        return firstOffset <= partition.log().cuts().repairOffset();
    }

    /** Lets the next check begin anew. */
    void forget() {
        firstOffset = Long.MAX_VALUE;
    }

    /** Reads on until the check has passed, or until the leader delivers nothing. */
    void resume(ShardTurn turn) {
        PartitionLog log = partition.log();
        if (isReading) {
            return;
        }
        if (!coversCut()) {
            firstOffset = log.cuts().repairOffset();
            nextOffset = firstOffset;
        }
        // The leader may have uploaded records only in the bucket.
        nextOffset = Math.max(nextOffset, log.tier().tieredOffset());
        read(Math.max(log.tier().localStartOffset(), Math.min(nextOffset, log.highWatermark() - 1)), turn);
    }

    private void read(long offset, ShardTurn turn) {
        isReading = true;
        reads.read(partition, partition.leadership().leaderId(), offset, answer -> {
            isReading = false;
            answer.ifPresent(sound -> delivered(offset, sound, turn));
        });
    }

    private void delivered(long fromOffset, TrialReads.Delivered answer, ShardTurn turn) {
        if (answer.endOffset() > nextOffset) {
            nextOffset = answer.endOffset();
            absence.progressed(turn.steadyMs());
        }
        if (absence.stage() != Absence.Stage.CHECKING) {
            return;
        }
        PartitionLog log = partition.log();
        long committedEnd = Math.clamp(answer.highWatermark(), log.highWatermark(), log.logEndOffset());
        if (nextOffset >= committedEnd) {
            absence.workDone();
        } else if (answer.endOffset() > fromOffset) {
            read(nextOffset, turn);
        }
    }
}
