package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.DirtyCheckpoints;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.RetentionSteps;
import io.ottla.broker.data.partition.ShardFlushes;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.Moment;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.OffsetCheckpoint;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.environment.PendingDeletions;
import io.ottla.storage.producer.ProducerSettings;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs the periodic tasks of a shard's partitions: retention, flushes that are due by time, checkpoints, the expiry of
 * producers, and the deletion of old files. Long rounds are split into steps, so that requests are served in between.
 * Owned by the shard.
 */
final class Housekeeping {
    private static final int PARTITIONS_PER_STEP = 64;
    /** Reading an offset is much cheaper than a pass over a log. */
    private static final int OFFSETS_PER_STEP = 1_024;
    /** The interval at which due files are deleted. No setting turns this task off, since it frees disk space. */
    private static final long DELETIONS_MS = 5_000;

    private static final long UNUSED_FILES_MS = 60_000;

    /** The shortest time between two checkpoints of high watermarks that do not wait for their interval. */
    private static final long URGENT_PAUSE_MS = 100;

    private final PartitionTable table;
    private final PartitionFailures failures;
    private final ShardFlushes flushes;
    private final RetentionSteps retention;
    private final DirtyCheckpoints dirtyCheckpoints;
    private final LogEnvironment environment;
    private final HousekeepingIntervals intervals;
    private final Supplier<ProducerSettings> producerSettings;
    private final Checkpoints checkpoints;
    private final Consumer<PendingDeletions.Deletion> deletions;
    private final PresenceWatch presence;
    private boolean stopped;
    /** The time of the last or the next urgent checkpoint. */
    private long urgentSteadyMs = Long.MIN_VALUE;

    /** Receives changed offsets for the checkpoint files. Called on the shard. */
    interface Checkpoints {
        /**
         * @param offsets the changed offsets only
         * @param complete true if no further changed offsets follow. The file is then written
         */
        void report(OffsetCheckpoint checkpoint, Map<TopicPartition, Long> offsets, boolean complete);
    }

    /**
     * @param producerSettings the current settings; a change applies from the next check for expired producers
     * @param deletions gets the files to delete once their delay is over
     */
    Housekeeping(
            ShardWiring wiring,
            HousekeepingIntervals intervals,
            Supplier<ProducerSettings> producerSettings,
            Checkpoints checkpoints,
            Consumer<PendingDeletions.Deletion> deletions,
            PresenceWatch presence) {
        this.presence = presence;
        this.table = wiring.table();
        this.failures = wiring.failures();
        this.flushes = wiring.flushes();
        this.retention = wiring.retention();
        this.dirtyCheckpoints = wiring.dirtyCheckpoints();
        this.environment = wiring.environment();
        this.intervals = intervals;
        this.producerSettings = producerSettings;
        this.checkpoints = checkpoints;
        this.deletions = deletions;
    }

    /** Schedules the tasks. Called on the shard's thread. */
    void start(ShardTurn turn) {
        every(intervals.retentionMs(), turn, () -> inSteps(turn, retention::applySoon));
        every(intervals.flushMs(), turn, () -> inSteps(turn, flushes::flushIfDue));
        every(intervals.producerExpiryMs(), turn, () -> inSteps(turn, this::forgetProducers));
        every(intervals.recoveryPointMs(), turn, () -> {
            report(OffsetCheckpoint.RECOVERY_POINT, turn);
            report(OffsetCheckpoint.CLEANER, turn);
        });
        every(DELETIONS_MS, turn, () -> takeDueDeletions(turn.nowMs()));
        every(intervals.logStartMs(), turn, () -> report(OffsetCheckpoint.LOG_START_OFFSET, turn));
        every(intervals.highWatermarkMs(), turn, () -> report(OffsetCheckpoint.HIGH_WATERMARK, turn));
        every(PresenceWatch.ROUND_MS, turn, presence::beginRound);
        every(UNUSED_FILES_MS, turn, environment.files()::closeUnused);
        dirtyCheckpoints.onUrgentHighWatermark(() -> hurryHighWatermarks(turn));
    }

    private void hurryHighWatermarks(ShardTurn turn) {
        if (urgentSteadyMs > turn.steadyMs()) {
            return;
        }
        urgentSteadyMs = Math.max(turn.steadyMs() + 1, urgentSteadyMs + URGENT_PAUSE_MS);
        turn.timers().at(turn.nowMs() + urgentSteadyMs - turn.steadyMs(), nowMs -> {
            if (!stopped) {
                report(OffsetCheckpoint.HIGH_WATERMARK, turn);
            }
        });
    }

    /** Ends the tasks. Called on the shard's thread. */
    void stop() {
        stopped = true;
    }

    /** Reports the changed offsets for all checkpoints, in one step. */
    void checkpointAll() {
        for (OffsetCheckpoint checkpoint : OffsetCheckpoint.values()) {
            reportAll(checkpoint);
        }
    }

    /** Reports how far logs are compacted. */
    void checkpointCleaner() {
        reportAll(OffsetCheckpoint.CLEANER);
    }

    private void every(long intervalMs, ShardTurn turn, Runnable task) {
        if (intervalMs <= 0) {
            // Without an interval, Kafka runs a task once, soon after the start. Here it never runs.
            return;
        }
        turn.timers().at(Moment.later(turn.nowMs(), intervalMs), nowMs -> {
            if (!stopped) {
                task.run();
                every(intervalMs, turn, task);
            }
        });
    }

    private interface Step {
        void on(Partition partition, ShardTurn turn);
    }

    private void inSteps(ShardTurn turn, Step step) {
        inSteps(table.allUnsorted(), turn, step);
    }

    private void inSteps(Queue<Partition> left, ShardTurn turn, Step step) {
        for (int i = 0; i < PARTITIONS_PER_STEP && !left.isEmpty(); i++) {
            Partition partition = left.remove();
            if (partition.isOnline()) {
                failures.guarded(partition, turn, () -> step.on(partition, turn));
            }
        }
        if (!left.isEmpty() && !stopped) {
            turn.timers().at(turn.nowMs() + 1, nowMs -> inSteps(left, turn, step));
        }
    }

    private void forgetProducers(Partition partition, ShardTurn turn) {
        partition.log().producers().configure(producerSettings.get());
        partition.log().producers().removeExpired(turn.expiryMs());
        if (partition.log().producers().hasExpired(turn.expiryMs()) && !stopped) {
            Queue<Partition> again = new ArrayDeque<>(List.of(partition));
            turn.timers().at(turn.nowMs() + 1, nowMs -> inSteps(again, turn, this::forgetProducers));
        }
    }

    private void report(OffsetCheckpoint checkpoint, ShardTurn turn) {
        report(checkpoint, OFFSETS_PER_STEP);
        if (!dirtyCheckpoints.isEmpty(checkpoint) && !stopped) {
            turn.timers().at(turn.nowMs() + 1, nowMs -> report(checkpoint, turn));
        }
    }

    private void reportAll(OffsetCheckpoint checkpoint) {
        report(checkpoint, Integer.MAX_VALUE);
    }

    /** Reports even without changes, because the last attempt to write the file may have failed. */
    private void report(OffsetCheckpoint checkpoint, int max) {
        Map<TopicPartition, Long> offsets = dirtyCheckpoints.take(checkpoint, max, Partition::isOnline);
        if (checkpoint == OffsetCheckpoint.HIGH_WATERMARK) {
            presence.noteUsed(offsets.keySet());
        }
        checkpoints.report(checkpoint, offsets, dirtyCheckpoints.isEmpty(checkpoint));
    }

    private void takeDueDeletions(long nowMs) {
        environment.takeDueDeletions(nowMs).forEach(deletions);
    }
}
