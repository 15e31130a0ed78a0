package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.TrialReads;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.PartitionLog;
import java.util.Optional;
import java.util.function.Consumer;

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
    private final DamageElsewhere elsewhere = new DamageElsewhere();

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

    DamageElsewhere elsewhere() {
        return elsewhere;
    }

    /** Lets the next check begin anew. */
    void forget() {
        firstOffset = Long.MAX_VALUE;
        elsewhere.forget();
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
            elsewhere.forget();
        }
        // The leader may have uploaded records only in the bucket.
        nextOffset = Math.max(nextOffset, log.tier().tieredOffset());
        read(Math.max(log.tier().localStartOffset(), Math.min(nextOffset, log.highWatermark() - 1)), turn);
    }

    private void read(long offset, ShardTurn turn) {
        isReading = true;
        ask(offset, answer -> {
            isReading = false;
            TrialReads.Answer given = answer.orElse(null);
            if (given instanceof TrialReads.Delivered sound) {
                delivered(offset, sound, turn);
            } else if (given instanceof TrialReads.Unreadable refusal
                    && elsewhere.stoppedAt(offset, refusal.leaderEpoch())) {
                askForEndOfDamage(offset);
            }
        });
    }

    /** Learns whether the leader's damage at {@code offset} ends before this log's. */
    private void askForEndOfDamage(long offset) {
        PartitionLog log = partition.log();
        log.coldReads()
                .damageAt(offset)
                .map(range -> range.toOffset() - 1)
                .filter(last -> last > offset && last < log.highWatermark())
                .ifPresent(last -> ask(last, answer -> {}));
    }

    private void ask(long offset, Consumer<Optional<TrialReads.Answer>> then) {
        int leaderId = partition.leadership().leaderId();
        reads.read(partition, offset, answer -> {
            answer.ifPresent(given -> elsewhere.answered(
                    leaderId, offset, given, partition.log().health().damage()));
            then.accept(answer);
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
