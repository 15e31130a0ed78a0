package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.ArrivalNews;
import io.ottla.broker.data.partition.Burst;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Stages the records of a fetcher's last answer. Those beyond the {@link TurnBudget} follow in the next turns, so that the
 * shard serves its other partitions in between. Owned by the shard.
 */
final class AnswerAppends {
    private final Shard shard;
    private final PartitionFailures failures;
    private final Burst burst;
    private final GapGate gaps;
    private final RequestCycle request;
    private final Predicate<CopiedPartition> isCurrent;
    private final TurnBudget budget = new TurnBudget();
    private final Deque<Piece> rest = new ArrayDeque<>();

    /** The last {@code records} of a response, which continue a log that ends at {@code endOffset}. */
    record Piece(CopiedPartition one, PartitionData data, Verdict.Append verdict, ByteBuffer records, long endOffset) {}

    AnswerAppends(
            Shard shard,
            PartitionFailures failures,
            Burst burst,
            GapGate gaps,
            RequestCycle request,
            Predicate<CopiedPartition> isCurrent) {
        this.shard = shard;
        this.failures = failures;
        this.burst = burst;
        this.gaps = gaps;
        this.request = request;
        this.isCurrent = isCurrent;
    }

    void beginAnswer(boolean isHistory) {
        budget.renew(isHistory);
    }

    /** True while records of the answer wait for a later turn. */
    boolean hasRest() {
        return !rest.isEmpty();
    }

    void append(CopiedPartition one, PartitionData data, Verdict.Append verdict, ShardTurn turn) {
        one.accepted(verdict);
        append(
                new Piece(
                        one,
                        data,
                        verdict,
                        verdict.records(),
                        one.partition().log().logEndOffset()),
                turn);
    }

    /** Runs {@code then} at the end of the turn that stages the last records. */
    void finish(ShardTurn turn, ShardTurn.EndOfBurst then) {
        if (!hasRest()) {
            turn.atEndOfBurst(then);
            return;
        }
        // A message that is sent before the end of the burst would still belong to it.
        turn.atEndOfBurst(end -> shard.sendEvenIfFull(next -> {
            try {
                appendMore(next);
            } finally {
                finish(next, then);
            }
        }));
    }

    private void appendMore(ShardTurn turn) {
        budget.renew(true);
        while (hasRest() && !budget.isSpent()) {
            Piece piece = rest.remove();
            // A failed write has taken the earlier records back.
            if (isCurrent.test(piece.one()) && piece.one().partition().log().stagedEndOffset() == piece.endOffset()) {
                append(piece, turn);
            }
        }
    }

    private void append(Piece piece, ShardTurn turn) {
        CopiedPartition one = piece.one();
        Partition partition = one.partition();
        Verdict.Append verdict = piece.verdict();
        LogCopier.Staged batches = failures.guarded(
                partition,
                turn,
                () -> stage(piece, turn),
                () -> LogCopier.Staged.until(partition.log().logEndOffset(), Fault.Plain.DISK_REFUSED));
        one.staged(batches);
        if (!isCurrent.test(one)) {
            return;
        }
        ByteBuffer records = piece.records();
        int bytes = records.remaining() - batches.restBytes();
        partition
                .probe()
                .copied(
                        partition.name(),
                        bytes,
                        Math.max(0, verdict.offsets().leaderHighWatermark() - batches.endOffset()));
        burst.touch(partition, turn);
        if (bytes > 0) {
            budget.spendWrite();
        }
        if (batches.restBytes() > 0) {
            ByteBuffer later = records.slice(records.position() + bytes, batches.restBytes());
            rest.add(new Piece(one, piece.data(), verdict, later, batches.endOffset()));
        }
    }

    private LogCopier.Staged stage(Piece piece, ShardTurn turn) {
        BooleanSupplier mayPassGap = gaps.answered(piece.one(), piece.data(), piece.records(), request.sentMs(), turn);
        if (piece.records().hasRemaining()) {
            piece.one().partition().log().arrivals().copy(ArrivalNews.in(piece.data()), piece.endOffset());
        }
        return LogCopier.stage(piece, mayPassGap, budget, turn.nowMs());
    }
}
