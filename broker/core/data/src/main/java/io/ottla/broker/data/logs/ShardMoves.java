package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.Burst;
import io.ottla.broker.data.partition.ColdReadGate;
import io.ottla.broker.data.partition.DiskWork;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.PartitionWrites;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.BrokenInvariantException;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.LogCheckpoint;
import io.ottla.storage.log.LogPast;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.partition.CopyCheckpoint;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.log.read.ReadResult;
import io.ottla.storage.log.recovery.DroppedPages;
import io.ottla.storage.log.recovery.LogRecovery;
import io.ottla.storage.log.recovery.RecoveryRequest;
import io.ottla.storage.log.state.LogHealth;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.storage.log.tier.LogTier;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.storage.segment.CorruptLogException;
import java.io.EOFException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves replicas of one shard to other data folders, while clients go on writing. Other threads copy most of a log,
 * piece by piece. Then the shard itself copies the last records and swaps the logs, so that no append comes in between.
 * Owned by the shard.
 */
final class ShardMoves {
    private static final Logger LOG = LoggerFactory.getLogger(ShardMoves.class);

    private static final long PAUSE_MS = 100;

    private final PartitionTable table;
    private final PartitionFailures failures;
    private final Burst burst;
    private final PartitionWrites writes;
    private final ColdReadGate coldReads;
    private final LogEnvironment environment;
    private final DiskWork copiers;
    private final Supplier<ProducerSettings> producerSettings;
    private final Outcome outcome;
    private final Map<TopicPartition, ReplicaMove> moves = new TreeMap<>();
    private boolean stopped;

    /** Learns how moves end. Called on the shard. */
    interface Outcome {
        void moved(ReplicaMove move);

        /** The move has failed or was cancelled: the log stays where it is, and the copy is abandoned. */
        void dropped(ReplicaMove move);
    }

    ShardMoves(ShardWiring wiring, DiskWork copiers, Supplier<ProducerSettings> producerSettings, Outcome outcome) {
        this.table = wiring.table();
        this.failures = wiring.failures();
        this.burst = wiring.burst();
        this.writes = wiring.writes();
        this.coldReads = wiring.coldReads();
        this.environment = wiring.environment();
        this.copiers = copiers;
        this.producerSettings = producerSettings;
        this.outcome = outcome;
    }

    /** The running moves, by partition. */
    Map<TopicPartition, ReplicaMove> running() {
        return moves;
    }

    /**
     * True if a partition's log is being copied. The log must not be compacted then. For example, the copy may have a
     * record, but not yet the tombstone that deletes it. If compaction removed the tombstone now, the record would
     * reappear.
     */
    boolean isMoving(Partition partition) {
        ReplicaMove move = moves.get(partition.name());
        return move != null && move.holdsCompaction();
    }

    void begin(ReplicaMove move, ShardTurn turn) {
        moves.put(move.partition(), move);

        step(move, turn);
    }

    /** Prevents further steps. */
    void stop() {
        stopped = true;
    }

    /** Abandons all copies. Call it only when no copying thread is at work. */
    void abandonAll() {
        moves.values().forEach(move -> move.copy().abandon());
        moves.clear();
    }

    private Optional<Partition> partitionOf(ReplicaMove move) {
        Partition partition = table.online(move.partition());
        boolean there = partition != null && partition.topicId().equals(move.topicId());
        return there && !move.isCancelled() ? Optional.of(partition) : Optional.empty();
    }

    private void step(ReplicaMove move, ShardTurn turn) {
        if (stopped) {
            return;
        }
        Optional<Partition> partition = partitionOf(move);
        if (partition.isEmpty() || !tryStep(move, partition.get(), turn)) {
            drop(move);
        }
    }

    /**
     * Takes the next step. Returns false when the move has failed. An unforeseen error ends the move as well.
     * Otherwise, the log would count as moving for ever, and would never be compacted.
     */
    private boolean tryStep(ReplicaMove move, Partition partition, ShardTurn turn) {
        try {
            return failures.guarded(partition, turn, () -> stepUnlessRefused(move, partition, turn), () -> false);
        } catch (RuntimeException unforeseen) {
            LOG.error("Could not move {} to {}", move.partition(), move.future().dir(), unforeseen);
            return false;
        }
    }

    private boolean stepUnlessRefused(ReplicaMove move, Partition partition, ShardTurn turn) {
        try {
            return step(move, partition, turn);
        } catch (StorageFailure failure) {
            if (isHarmless(failure, partition)) {
                logFailed(move, failure);
                return false;
            }
            throw failure;
        }
    }

    /**
     * True if a move failed, but the log and both data folders are still usable. For example, the target is full, or
     * the broker lacks the permission to rename a folder. A suppressed exception means that a half-finished swap could
     * not be undone.
     */
    private static boolean isHarmless(StorageFailure failure, Partition partition) {
        boolean isOfCopy = !failure.logDir()
                .equals(partition.log().folder().toAbsolutePath().getParent());
        return !(isOfCopy ? failure.outlastsItsFiles() : failure.concernsLogDir())
                && failure.getSuppressed().length == 0
                && !partition.log().hasFailed();
    }

    /** Returns false when the move has failed. */
    private boolean step(ReplicaMove move, Partition partition, ShardTurn turn) {
        LogHealth health = partition.log().health();
        if (partition.leadership().replicated()
                ? health.mayLackRecords()
                : !health.readErrors().isEmpty()) {
            // The repair goes first. A copy that fails to read the log would take it offline, or its whole folder.
            // One that passes a gap in doubt would lack the records that the repair brings back.
            move.job().waitFor("the repair of its log");
            tryLater(move, turn);
            return true;
        }
        if (partition.log().cuts().isUnderWay()) {
            // The copy would lack the files that keep the truncated records.
            tryLater(move, turn);
        } else if (move.mustDrop(partition, turn.steadyMs())) {
            long nowMs = turn.nowMs();
            submit(move, () -> move.copy().restartAt(0, nowMs));
        } else if (!move.mayStep(partition.log(), turn.steadyMs())) {
            tryLater(move, turn);
        } else if (move.beginsCheckpointAt(turn.steadyMs())) {
            CopyCheckpoint checkpoint = move.copy().checkpointIn(partition.log());
            copiers.submit(
                    () -> move.copy().store(checkpoint),
                    failure -> table.shard().sendEvenIfFull(next -> {
                        move.noteCheckpoint(next.steadyMs());
                        copied(move, failure, next);
                    }));
        } else if (move.isVerifying()) {
            move.job().renew();
            submit(move, move::verifyInBackground);
        } else {
            follow(move.next(partition), move, partition, turn);
        }
        return true;
    }

    private void submit(ReplicaMove move, Runnable work) {
        copiers.submit(work, failure -> table.shard().sendEvenIfFull(next -> copied(move, failure, next)));
    }

    private void follow(MovePlan.Next next, ReplicaMove move, Partition partition, ShardTurn turn) {
        switch (next) {
            case MovePlan.Next.Copy copy -> copy(move, partition, copy.fromOffset(), turn);
            case MovePlan.Next.CopyAnew copy -> {
                move.copyAnew();
                copy(move, partition, copy.fromOffset(), turn);
            }
            case MovePlan.Next.Wait wait -> tryLater(move, turn);
            case MovePlan.Next.Finish finish -> finish(move, partition, finish.fromOffset(), turn);
        }
    }

    private void tryLater(ReplicaMove move, ShardTurn turn) {
        long pauseMs = move.job().pauseMs(turn.steadyMs());
        turn.timers()
                .at(
                        turn.nowMs() + (pauseMs > 0 ? Math.min(pauseMs, PAUSE_MS) : PAUSE_MS),
                        nowMs -> table.shard().sendEvenIfFull(next -> step(move, next)));
    }

    private void copy(ReplicaMove move, Partition partition, long fromOffset, ShardTurn turn) {
        // A piece takes at most about a second of the throttle.
        int pieceBytes = (int) Math.clamp(move.job().bytesPerSecond(), 1, ReplicaMove.PIECE_BYTES);
        long end = partition.log().logEndOffset();
        boolean isChecked = partition.leadership().replicated() || move.hadReadError();
        if (isChecked && fromOffset < end && move.beginsCheckAt(fromOffset)) {
            coldReads.scrub(partition, fromOffset, pieceBytes, (read, next) -> step(move, next));
            return;
        }
        LogTier tier = partition.log().tier();
        Optional<LogPast> past;
        LogSlice slice;
        try {
            past = fromOffset == tier.localStartOffset() ? tier.past() : Optional.empty();
            slice = read(partition, fromOffset, pieceBytes, end);
        } catch (CorruptLogException damaged) {
            if (!damaged.damage().isReadError()) {
                throw damaged;
            }
            failures.damaged(partition, damaged.damage(), turn);
            tryLater(move, turn);
            return;
        } catch (Shortage passing) {
            tryLater(move, turn);
            return;
        }
        long nowMs = turn.nowMs();
        submit(move, () -> move.copyInBackground(slice, fromOffset, end, past, nowMs));
    }

    private static LogSlice read(Partition partition, long fromOffset, int maxBytes, long end) {
        ReadResult read = partition.log().read(fromOffset, maxBytes, AtLeast.ONE_BATCH, end);
        if (read instanceof LogSlice slice) {
            return slice;
        }
        throw new IllegalStateException("no offset " + fromOffset + " in " + partition);
    }

    private void copied(ReplicaMove move, Optional<Throwable> failure, ShardTurn turn) {
        if (failure.isPresent() && failure.get() instanceof Shortage) {
            move.noteCopied(turn.steadyMs());
            tryLater(move, turn);
            return;
        }
        if (failure.isPresent() && isOvertaken(move, failure.get())) {
            step(move, turn);
            return;
        }
        if (failure.isPresent() && move.noteFirstReadError(failure.get())) {
            move.noteCopied(turn.steadyMs());
            step(move, turn);
            return;
        }
        if (failure.isPresent()) {
            logFailed(move, failure.get());
            drop(move);
            if (failure.get() instanceof StorageFailure refused && refused.outlastsItsFiles()) {
                failures.storageFailed(refused, turn);
            }
            return;
        }
        move.noteCopied(turn.steadyMs());
        step(move, turn);
    }

    /**
     * True if a slice was too short because the log was truncated in the meantime. The disk is good then, and the next
     * step copies anew.
     */
    private boolean isOvertaken(ReplicaMove move, Throwable failure) {
        return failure.getCause() instanceof EOFException
                && partitionOf(move).map(move::isOutdated).orElse(true);
    }

    /**
     * Copies the rest of the log and swaps the logs. If the disk is full or some records are left, nothing is swapped
     * yet, and another step follows.
     */
    private void finish(ReplicaMove move, Partition partition, long fromOffset, ShardTurn turn) {
        if (partition.log().writes().isUnderWay()) {
            // On a slow disk, a busy log always has staged batches.
            writes.writeNow(partition, turn);
        }
        long end = partition.log().logEndOffset();

        if (fromOffset < end) {
            try {
                LogSlice slice = read(partition, fromOffset, ReplicaMove.LAST_PIECE_BYTES, end);
                runOnCopy(() -> move.copy(slice, fromOffset, end, turn.nowMs()));
            } catch (Shortage passing) {
                tryLater(move, turn);
                return;
            } finally {
                move.noteCopied(turn.steadyMs());
            }
        }
        if (move.copiedTo() < end || partition.log().hasStaged()) {
            table.shard().sendEvenIfFull(next -> step(move, next));
            return;
        }
        swap(move, partition, turn);
    }

    private void swap(ReplicaMove move, Partition partition, ShardTurn turn) {
        PartitionLog before = partition.log();
        PartitionLog moved;
        try {
            runOnCopy(() -> move.copy().addMarksOf(before));
            runOnCopy(() -> move.copy().close(before.producers(), turn.nowMs()));
            // Nothing may fail after the folders are renamed. So the copy is opened first.
            moved = onCopy(() -> open(move, partition, turn));
        } catch (Shortage passing) {
            tryLater(move, turn);
            return;
        }
        try {
            if (!move.beginSwap()) {
                drop(move);
                return;
            }
            move.swap().run(environment.disk());
            partition.moveTo(moved);
        } finally {
            (partition.log() == moved ? before : moved).closing().abandon();
        }
        moves.remove(move.partition(), move);
        LOG.info("Moved {} to {}", move.partition(), move.future().dir());
        burst.touch(partition, turn);
        move.job().close();
        outcome.moved(move);
    }

    /** Opens the finished copy before its folder is renamed. The returned log already uses the new name. */
    private PartitionLog open(ReplicaMove move, Partition partition, ShardTurn turn) {
        RecoveredLog copy = LogRecovery.recover(
                environment.disk(),
                new RecoveryRequest(
                        move.partition(),
                        move.future().folder(),
                        partition.settings().log(),
                        producerSettings.get(),
                        LogCheckpoint.NONE
                                .withLogStartOffset(partition.log().logStartOffset())
                                .withRecoveryPoint(move.copiedTo()),
                        true,
                        turn.nowMs(),
                        DroppedPages.NONE));
        return new PartitionLog(
                partition
                        .log()
                        .continuedIn(
                                copy,
                                move.swap().live(),
                                partition.log().compactor().cleanedOffset()),
                partition.settings().log(),
                environment);
    }

    /** Runs work on the copy. If the copy turns out to be damaged, only the move ends: the log itself is whole. */
    private static <T> T onCopy(Supplier<T> work) {
        try {
            return work.get();
        } catch (CorruptLogException | BrokenInvariantException damaged) {
            throw new IllegalStateException("the copy is damaged", damaged);
        }
    }

    private static void runOnCopy(Runnable work) {
        onCopy(() -> {
            work.run();
            return null;
        });
    }

    private void drop(ReplicaMove move) {
        move.copy().abandon();
        moves.remove(move.partition(), move);
        move.job().close();
        outcome.dropped(move);
    }

    private static void logFailed(ReplicaMove move, Throwable failure) {
        if (failure instanceof StorageFailure) {
            LOG.error(
                    "Could not move {} to {}: {}",
                    move.partition(),
                    move.future().dir(),
                    failure.getMessage());
        } else {
            LOG.error("Could not move {} to {}", move.partition(), move.future().dir(), failure);
        }
    }
}
