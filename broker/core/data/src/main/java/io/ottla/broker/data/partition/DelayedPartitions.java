package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardTurn;
import io.ottla.broker.shard.Timers;
import io.ottla.storage.Moment;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.batch.RecordBatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The partitions whose topics deliver late. Each log is held from its first batch that is not due, and has one timer for that
 * batch. Nothing is stored: each replica goes by the batches' timestamps and its own clock. Owned by the shard.
 */
final class DelayedPartitions {
    /** The shortest wait. It limits the searches in a busy partition. */
    private static final int STEP_MS = 10;

    private final PartitionFailures failures;
    private final ProgressWaits waits;
    private final Map<Partition, Hold> holds = new HashMap<>();

    /** True once a topic has had a delay. Until then, no log is held. */
    private boolean isUsed;

    private boolean isStopped;

    DelayedPartitions(PartitionFailures failures, ProgressWaits waits) {
        this.failures = failures;
        this.waits = waits;
    }

    /** Follows a change of a partition's log or settings. */
    void note(Partition partition, ShardTurn turn) {
        isUsed |= partition.settings().deliveryDelayMs() > 0;
        if (!isUsed || isStopped) {
            return;
        }
        Hold hold = holds.get(partition);
        if (hold != null && hold.isCurrent()) {
            hold.appended(turn);
            return;
        }
        forget(partition);
        if (partition.settings().deliveryDelayMs() == 0) {
            partition.log().holdFrom(PartitionLog.NOTHING_HELD);
        } else {
            Hold fresh = new Hold(partition);
            holds.put(partition, fresh);
            fresh.advance(0, turn);
        }
    }

    void forget(Partition partition) {
        Hold hold = holds.remove(partition);
        if (hold != null && hold.timer != null) {
            hold.timer.cancel();
        }
    }

    /** Cancels all timers, since a search would open the files of a closed log again. */
    void stop() {
        isStopped = true;
        List.copyOf(holds.keySet()).forEach(this::forget);
    }

    /** Moves the held offset of one log forward. A new delay or a truncation needs a new hold. */
    private final class Hold {
        private final Partition partition;
        private final long delayMs;
        private final long truncations;
        /** Null while all records are due. */
        private Timers.Timer timer;

        Hold(Partition partition) {
            this.partition = partition;
            this.delayMs = partition.settings().deliveryDelayMs();
            this.truncations = partition.log().truncations();
        }

        boolean isCurrent() {
            return delayMs == partition.settings().deliveryDelayMs()
                    && truncations == partition.log().truncations();
        }

        void appended(ShardTurn turn) {
            if (timer == null && partition.log().heldOffset() < partition.log().logEndOffset()) {
                advance(partition.log().heldOffset(), turn);
            }
        }

        /** @param dueOffset the records below it are known to be due */
        void advance(long dueOffset, ShardTurn turn) {
            partition.log().holdFrom(dueOffset);
            timer = failures.guardedRead(partition, turn, () -> awaitNextBatch(turn), error -> awaitWholeLog(turn));
        }

        private Timers.Timer awaitNextBatch(ShardTurn turn) {
            PartitionLog log = partition.log();
            Optional<RecordBatch> next = log.search().firstBatchAtOrAfter(turn.nowMs() - delayMs, log.heldOffset());
            log.holdFrom(next.map(RecordBatch::baseOffset).orElse(log.logEndOffset()));
            if (next.isEmpty()) {
                return null;
            }
            long appendedMs = next.get().maxTimestamp();
            return appendedMs > turn.nowMs()
                    ? awaitWholeLog(turn)
                    : await(appendedMs, next.get().nextOffset(), turn);
        }

        /** For a timestamp that is unreadable or in the future: all present records are due one delay from now. */
        private Timers.Timer awaitWholeLog(ShardTurn turn) {
            return await(turn.nowMs(), partition.log().logEndOffset(), turn);
        }

        private Timers.Timer await(long appendedMs, long endOffset, ShardTurn turn) {
            // A timestamp is rounded down, so the append may have been up to a millisecond later.
            long dueMs = Moment.later(appendedMs + 1, delayMs);
            return turn.timers().at(Math.max(dueMs, turn.nowMs() + STEP_MS), nowMs -> {
                if (holds.get(partition) == this && isCurrent()) {
                    advance(endOffset, turn);
                    waits.changed(partition.name(), turn);
                }
            });
        }
    }
}
