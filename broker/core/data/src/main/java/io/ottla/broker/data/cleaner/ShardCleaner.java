package io.ottla.broker.data.cleaner;

import io.ottla.broker.data.partition.Burst;
import io.ottla.broker.data.partition.DirtyCheckpoints;
import io.ottla.broker.data.partition.FolderPaces;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.ReplicatedPartitions;
import io.ottla.broker.data.partition.RetentionSteps;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.broker.shard.Timers;
import io.ottla.storage.Moment;
import io.ottla.storage.compaction.Compaction;
import io.ottla.storage.compaction.DirtyRange;
import io.ottla.storage.job.DiskJob;
import io.ottla.storage.job.JobKind;
import io.ottla.storage.log.compact.CompactionTask;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.segment.CorruptLogException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Compacts the logs of one shard, one at a time and the dirtiest first. Other threads do the work in steps, and report
 * each step to the shard by a message. A compaction needs one of the few slots that all shards share. Owned by the
 * shard.
 *
 * <pre>
 *   IDLE       ──a log is due───────────► ASKING
 *   ASKING     ──slot granted───────────► COMPACTING
 *   ASKING     ──no log is due any more─► IDLE
 *   COMPACTING ──finished───────────────► IDLE
 * </pre>
 */
final class ShardCleaner {
    /**
     * The shard itself swaps the segments, and so waits for a very slow disk. Such a disk gets this long to recover or to
     * lose its replicas, before each compaction.
     */
    private static final long SLOW_DISK_PAUSE_MS = 300_000;

    private static final long NO_SLOW_DISK = Long.MAX_VALUE;

    private final PartitionTable table;
    private final PartitionFailures failures;
    private final Burst burst;
    private final FolderPaces paces;
    private final RetentionSteps retention;
    private final DirtyCheckpoints dirtyCheckpoints;
    private final LogEnvironment environment;
    private final Predicate<Partition> paused;
    private final BiConsumer<Partition, Runnable> storing;
    private final LogCleaner common;
    private final Runnable onProgress;
    private final CleanerFigures figures;
    private final CompactionJobs jobs = new CompactionJobs();
    private Timers.Timer nextSearch;
    private long begunMs;
    private State state = State.IDLE;
    private boolean stopped;
    private Partition compacting;
    private DiskJob job;
    private CompactionTask running;

    /** The start of the present pause for very slow disks, by the steady clock. */
    private long slowSinceMs = NO_SLOW_DISK;

    private enum State {
        IDLE,
        ASKING,
        COMPACTING
    }

    /** A log that is due. The dirtiest comes first. */
    private record Choice(Partition partition, DirtyRange range, DiskJob job) implements Comparable<Choice> {
        @Override
        public int compareTo(Choice other) {
            int order = Double.compare(other.range.ratio(), range.ratio());
            return order != 0 ? order : partition.name().compareTo(other.partition.name());
        }
    }

    /**
     * Creates the cleaner of the logs in {@code table}.
     *
     * @param common the state that the cleaners of all shards share
     * @param paused selects partitions that must not be compacted now
     * @param storing stores a log's recovery point, and then runs a task on the shard
     * @param onProgress called on the shard when a compaction ends, even if it was cancelled. Not called if the
     *     partition has gone offline or was removed
     */
    ShardCleaner(
            ShardWiring wiring,
            LogCleaner common,
            Predicate<Partition> paused,
            BiConsumer<Partition, Runnable> storing,
            Runnable onProgress) {
        this.table = wiring.table();
        this.failures = wiring.failures();
        this.burst = wiring.burst();
        this.paces = wiring.paces();
        this.retention = wiring.retention();
        this.dirtyCheckpoints = wiring.dirtyCheckpoints();
        this.environment = wiring.environment();
        this.common = common;
        this.paused = paused;
        this.storing = storing;
        this.onProgress = onProgress;
        this.figures = common.figuresOf(table.shard());
    }

    /** Schedules the next search for dirty logs. Called on the shard's thread. */
    void start(ShardTurn turn) {
        if (common.settings().enabled()) {
            nextSearch = turn.timers()
                    .at(Moment.later(turn.nowMs(), common.settings().backoffMs()), nowMs -> {
                        if (!stopped) {
                            search(turn);
                            start(turn);
                        }
                    });
        }
    }

    /** Applies changed settings: with a shorter backoff, the next search comes earlier. */
    void configured(ShardTurn turn) {
        applyThrottle();
        if (nextSearch != null && !stopped) {
            nextSearch.cancel();
            start(turn);
        }
    }

    private void applyThrottle() {
        environment.jobs().throttle(JobKind.COMPACTION, common.settings().bytesPerSecond());
    }

    Shard shard() {
        return table.shard();
    }

    /** Starts no more compactions, and cancels the running one. Called on the shard's thread. */
    void stop() {
        stopped = true;
        if (compacting != null) {
            compacting.log().compactor().cancel();
        }
    }

    private void search(ShardTurn turn) {
        if (state == State.IDLE && !stopped && !findDue(turn).isEmpty()) {
            state = State.ASKING;
            common.slots().want(() -> table.shard().sendEvenIfFull(this::granted));
        }
    }

    /** Returns the dirtiest log that gets a reservation. */
    private Optional<Choice> choose(ShardTurn turn) {
        Queue<Choice> due = new PriorityQueue<>(findDue(turn));
        while (!due.isEmpty() && !due.element().job().mayRun(turn.steadyMs())) {
            due.remove();
        }
        return Optional.ofNullable(due.peek());
    }

    private List<Choice> findDue(ShardTurn turn) {
        List<Choice> due = new ArrayList<>();
        CleanerFigures.Search search = new CleanerFigures.Search();
        List<Partition> compacted = table.compacted();
        slowSinceMs =
                compacted.stream().anyMatch(paces::isVerySlow) ? Math.min(slowSinceMs, turn.steadyMs()) : NO_SLOW_DISK;
        for (Partition partition : compacted) {
            search.add(partition);
            Optional<DirtyRange> dirty = dirtyRange(partition, turn);
            dirty.ifPresent(search::add);
            if (dirty.isPresent() && partition.log().compactor().isDue(dirty.get(), turn.nowMs())) {
                DiskJob waiting = jobs.note(partition.log(), DiskJob.ITS_TURN);
                waiting.needs(
                        dirty.get()
                                .roomBytes(partition.settings().log().segments().bytes()),
                        dirty.get().bytesToRead());
                due.add(new Choice(partition, dirty.get(), waiting));
            } else if (dirty.isEmpty()) {
                obstacle(partition, turn).ifPresent(reason -> jobs.note(partition.log(), reason));
            }
        }
        jobs.endSearch();
        figures.searched(search, turn.nowMs());
        return due;
    }

    private Optional<String> obstacle(Partition partition, ShardTurn turn) {
        if (paused.test(partition)) {
            return Optional.of("the move of its log");
        }
        return waitsForDisk(partition, turn)
                ? Optional.of("a slow disk")
                : partition.log().compactor().obstacle(turn.nowMs());
    }

    private boolean waitsForDisk(Partition partition, ShardTurn turn) {
        return paces.isVerySlow(partition) && slowSinceMs > turn.steadyMs() - SLOW_DISK_PAUSE_MS;
    }

    private Optional<DirtyRange> dirtyRange(Partition partition, ShardTurn turn) {
        return paused.test(partition) || waitsForDisk(partition, turn)
                ? Optional.empty()
                : failures.guarded(
                        partition,
                        turn,
                        () -> {
                            rollOnFullDisk(partition, turn);
                            return partition.log().compactor().dirtyRange(turn.nowMs());
                        },
                        Optional::empty);
    }

    /** No append would close the active segment. The next search finds it flushed. */
    private void rollOnFullDisk(Partition partition, ShardTurn turn) {
        if (partition.log().compactor().needsRoll(turn.nowMs())) {
            partition.log().retention().rollIfIdle(turn.nowMs());
            burst.touch(partition, turn);
        }
    }

    private void granted(ShardTurn turn) {
        Optional<Choice> choice = stopped ? Optional.empty() : choose(turn);
        if (choice.isEmpty()) {
            end();
            return;
        }
        Partition partition = choice.get().partition();
        job = choice.get().job();
        jobs.handOver(partition.log());
        applyThrottle();
        partition
                .log()
                .compactor()
                .keepForReplicas(ReplicatedPartitions.holdOf(partition, common.tombstoneHoldMs(), turn));
        Optional<CompactionTask> task = failures.guarded(
                partition,
                turn,
                () -> Optional.of(partition
                        .log()
                        .compactor()
                        .begin(choice.get().range(), tools(), job::availableBytes, turn.nowMs())),
                Optional::empty);
        if (task.isPresent()) {
            state = State.COMPACTING;
            compacting = partition;
            running = task.get();
            begunMs = turn.steadyMs();
            begin(task.get());
        } else {
            end();
        }
    }

    /**
     * After a power failure, a replica ends its log at a gap above the stored recovery point. So that point must be past
     * the gaps that the compaction will make.
     */
    private void begin(CompactionTask task) {
        if (!compacting.log().health().isRepairable()) {
            submit(task);
            return;
        }
        storing.accept(compacting, () -> {
            if (stopped) {
                end();
            } else {
                submit(task);
            }
        });
    }

    private Compaction.Tools tools() {
        CleanerSettings now = common.settings();
        return new Compaction.Tools(
                environment.disk(),
                now.mapBytes(),
                now.mapLoadFactor(),
                now.bufferBytes(),
                TopicSettings.REPACKED_BYTES_MAX,
                this::pace);
    }

    /** Runs on the cleaner's thread, which owns the job during a step. */
    private void pace(long bytes) {
        common.work().pacer().pace(job, bytes, running::isCancelled);
        job.reached(running.readBytes());
    }

    private void submit(CompactionTask task) {
        CompactionTask.Step[] step = {null};
        common.work()
                .threads()
                .submit(
                        () -> step[0] = task.next(),
                        failure -> table.shard().sendEvenIfFull(turn -> stepped(task, step[0], failure, turn)));
    }

    private void stepped(CompactionTask task, CompactionTask.Step step, Optional<Throwable> failure, ShardTurn turn) {
        Partition partition = compacting;
        boolean more = false;
        if (failure.isPresent()) {
            failures.failed(partition, failure.get(), turn);
        } else if (partition.isOnline()) {
            more = take(partition, task, step, turn);
        }
        if (more && !stopped) {
            submit(task);
            return;
        }
        if (paces.isVerySlow(partition)) {
            slowSinceMs = turn.steadyMs();
        }
        end();
        search(turn);
    }

    private boolean take(Partition partition, CompactionTask task, CompactionTask.Step step, ShardTurn turn) {
        boolean more = failures.guarded(
                partition, turn, () -> partition.log().compactor().take(task, step, turn.nowMs()), () -> false);
        if (step instanceof CompactionTask.Step.Done done) {
            figures.compacted(done.count(), turn.steadyMs() - begunMs);
        } else if (step instanceof CompactionTask.Step.Damaged damaged
                && damaged.damage() instanceof CorruptLogException corrupt
                && !task.isCancelled()) {
            failures.damaged(partition, corrupt.damage(), turn);
        }
        if (!more && partition.isOnline()) {
            dirtyCheckpoints.note(partition);
            onProgress.run();
            // Retention was paused during the compaction.
            failures.guarded(partition, turn, () -> retention.apply(partition, turn));
        }
        return more;
    }

    private void end() {
        state = State.IDLE;
        compacting = null;
        running = null;
        if (job != null) {
            job.close();
            job = null;
        }
        common.slots().release();
    }
}
