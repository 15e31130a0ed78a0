package io.ottla.broker.data.logs;

import io.ottla.broker.data.cleaner.CleanerWork;
import io.ottla.broker.data.partition.DiskWork;
import io.ottla.storage.disk.sim.SimulatedCrash;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.PriorityQueue;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Replaces the disk threads of a {@link SimulatedBroker}. Logs are recovered at once. All other tasks wait in queues
 * until the test's thread runs them.
 */
final class SimulatedThreads implements DiskThreads {
    private final LongSupplier clockMs;
    private final Deque<Runnable> keeperTasks = new ArrayDeque<>();
    private final Deque<Runnable> flushes = new ArrayDeque<>();
    private final Deque<Runnable> copies = new ArrayDeque<>();
    private final PriorityQueue<Later> later = new PriorityQueue<>();

    private record Later(long atMs, Runnable task) implements Comparable<Later> {
        @Override
        public int compareTo(Later other) {
            return Long.compare(atMs, other.atMs);
        }
    }

    SimulatedThreads(LongSupplier clockMs) {
        this.clockMs = clockMs;
    }

    /** Runs the waiting tasks of the {@link KeeperThread}, and returns whether there were any. */
    boolean runKeeper() {
        return runAll(keeperTasks);
    }

    /** Runs the waiting tasks of the flushers, readers, closers and cleaners, and returns whether there were any. */
    boolean runFlushes() {
        return runAll(flushes);
    }

    /** Runs the waiting copies of logs, and returns whether there were any. */
    boolean runCopies() {
        return runAll(copies);
    }

    int flushesDue() {
        return flushes.size();
    }

    /** Queues the keeper's delayed tasks that are due now. */
    void wakeKeeper() {
        while (!later.isEmpty() && later.peek().atMs() <= clockMs.getAsLong()) {
            keeperTasks.add(later.remove().task());
        }
    }

    private static boolean runAll(Deque<Runnable> tasks) {
        boolean any = false;
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
            any = true;
        }
        return any;
    }

    @Override
    public KeeperThread keeper() {
        return new KeeperThread() {
            @Override
            public void execute(Runnable task) {
                keeperTasks.add(task);
            }

            @Override
            public void later(long delayMs, Runnable task) {
                later.add(new Later(clockMs.getAsLong() + delayMs, task));
            }

            @Override
            public long nowMs() {
                return clockMs.getAsLong();
            }
        };
    }

    @Override
    public Executor recoverers() {
        return Runnable::run;
    }

    @Override
    public DiskWork flushers() {
        return queuedIn(flushes);
    }

    @Override
    public DiskWork readers() {
        return queuedIn(flushes);
    }

    @Override
    public DiskWork closers() {
        return queuedIn(flushes);
    }

    @Override
    public CleanerWork cleaners() {
        return new CleanerWork(queuedIn(flushes), threads -> {}, (job, bytes, isCancelled) -> {});
    }

    @Override
    public DiskWork copiers() {
        return queuedIn(copies);
    }

    private static DiskWork queuedIn(Deque<Runnable> queue) {
        return (task, done) -> queue.add(() -> DiskWork.run(task, failure -> {
            if (failure.orElse(null) instanceof SimulatedCrash died) {
                throw died;
            }
            done.accept(failure);
        }));
    }
}
