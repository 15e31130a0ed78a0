package io.ottla.broker.data.logs;

import io.ottla.broker.data.cleaner.CleanerWork;
import io.ottla.broker.data.partition.DiskWork;
import io.ottla.storage.disk.CpuPriority;
import io.ottla.storage.job.DiskJob;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads that may block on disks. One thread, the keeper, owns the data folders. Pools of threads run flushes,
 * reads, compactions, copies, recoveries and the final close. Any thread may submit work. {@link PartitionHost} ends
 * the threads.
 */
public final class PartitionThreads implements RunningDiskThreads {
    private static final int FLUSH_THREADS = 4;
    private static final int READ_THREADS = 4;
    /** For each data folder that is slow, or has a journal. */
    private static final int WRITE_THREADS = 8;
    /** Used only when the broker stops. With many threads, the file system can write many fsyncs together. */
    private static final int CLOSE_THREADS = 16;

    /** A stop with no more logs than this is too short to disturb others, and links no native function. */
    static final int URGENT_CLOSES = 500;

    private static final long END_PATIENCE_S = 60;
    /** A log cannot be closed during a flush, and a slow disk may need minutes for a flush of large segments. */
    private static final long FLUSH_PATIENCE_S = 1_800;
    /** A throttled compaction wakes this often, to see if it is cancelled or has a new rate. */
    private static final long LONGEST_SLEEP_MS = 200;

    private static final long THREAD_IDLE_S = 5;
    private static final Logger LOG = LoggerFactory.getLogger(PartitionThreads.class);

    private final LongSupplier clockMs;
    private final ScheduledThreadPoolExecutor keeper = scheduled(1, "ottla-keeper");
    private final FolderPools flushers = new FolderPools(FLUSH_THREADS, named("ottla-flusher"));
    private final FolderPools readers = new FolderPools(READ_THREADS, named("ottla-reader"));
    private final ExecutorService closers = Executors.newFixedThreadPool(CLOSE_THREADS, named("ottla-closer"));
    private final AtomicInteger closes = new AtomicInteger();
    private final FolderPools writers = new FolderPools(WRITE_THREADS, named("ottla-writer"));
    private final ThreadPoolExecutor cleaners;
    private final ExecutorService copiers;
    private final ScheduledThreadPoolExecutor recoverers;

    /** @param clockMs the clock of the keeper's thread */
    public PartitionThreads(int recoveryThreads, int cleanerThreads, int moveThreads, LongSupplier clockMs) {
        this.clockMs = clockMs;
        this.cleaners = new ThreadPoolExecutor(
                cleanerThreads,
                cleanerThreads,
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                named("ottla-cleaner"));
        this.copiers = Executors.newFixedThreadPool(moveThreads, named("ottla-mover"));
        this.recoverers = scheduled(recoveryThreads, "ottla-recovery");
        recoverers.setKeepAliveTime(THREAD_IDLE_S, TimeUnit.SECONDS);
        recoverers.allowCoreThreadTimeOut(true);
    }

    private static ScheduledThreadPoolExecutor scheduled(int threads, String name) {
        ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(threads, named(name));
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        return executor;
    }

    private static ThreadFactory named(String name) {
        AtomicInteger count = new AtomicInteger();
        return task -> new Thread(task, name + "-" + count.getAndIncrement());
    }

    @Override
    public KeeperThread keeper() {
        return new KeeperThread() {
            @Override
            public void execute(Runnable task) {
                keeper.execute(() -> logged(task));
            }

            @Override
            public void later(long delayMs, Runnable task) {
                try {
                    var unused = keeper.schedule(() -> logged(task), delayMs, TimeUnit.MILLISECONDS);
                } catch (RejectedExecutionException stopped) {
                    LOG.debug("Dropped a delayed task, since the broker stops");
                }
            }

            @Override
            public long nowMs() {
                return clockMs.getAsLong();
            }
        };
    }

    /** Logs exceptions, so that a failed task does not stop the tasks after it. */
    private static void logged(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException broken) {
            LOG.error("A task on the log directories failed", broken);
        }
    }

    @Override
    public Executor recoverers() {
        return recoverers;
    }

    @Override
    public void recoverWith(int threads) {
        recoverers.setCorePoolSize(threads);
    }

    @Override
    public DiskWork flushers() {
        return flushers;
    }

    @Override
    public DiskWork readers() {
        return readers;
    }

    @Override
    public DiskWork writers(Path dir) {
        return writers.forFolder(dir);
    }

    /** The many closers would otherwise take most of the CPU from other brokers on the machine, which have to take over. */
    @Override
    public DiskWork closers() {
        return (task, done) -> closers.execute(() -> {
            if (closes.incrementAndGet() > URGENT_CLOSES) {
                CpuPriority.lower();
            }
            DiskWork.run(task, done);
        });
    }

    @Override
    public DiskWork copiers() {
        return on(copiers);
    }

    @Override
    public CleanerWork cleaners() {
        return new CleanerWork(on(cleaners), this::resizeCleaners, PartitionThreads::pace);
    }

    private void resizeCleaners(int threads) {
        if (threads > cleaners.getMaximumPoolSize()) {
            cleaners.setMaximumPoolSize(threads);
            cleaners.setCorePoolSize(threads);
        } else {
            cleaners.setCorePoolSize(threads);
            cleaners.setMaximumPoolSize(threads);
        }
    }

    private static DiskWork on(ExecutorService threads) {
        return (task, done) -> threads.execute(() -> DiskWork.run(task, done));
    }

    private static void pace(DiskJob job, long bytes, BooleanSupplier isCancelled) {
        try {
            long pauseMs = job.done(bytes, steadyMs());
            while (pauseMs > 0 && !isCancelled.getAsBoolean()) {
                Thread.sleep(Math.min(pauseMs, LONGEST_SLEEP_MS));
                pauseMs = job.pauseMs(steadyMs());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static long steadyMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void endRecoveries() throws InterruptedException {
        end(recoverers);
    }

    @Override
    public void endFlushes() throws InterruptedException {
        end(writers, FLUSH_PATIENCE_S);
        end(flushers, FLUSH_PATIENCE_S);
        end(readers, END_PATIENCE_S);
        end(cleaners);
        end(copiers);
    }

    @Override
    public void endRest() throws InterruptedException {
        end(closers);
        end(recoverers);
        end(keeper);
    }

    private static void end(FolderPools pools, long patienceS) throws InterruptedException {
        for (ExecutorService pool : pools.all()) {
            end(pool, patienceS);
        }
    }

    private static void end(ExecutorService executor) throws InterruptedException {
        end(executor, END_PATIENCE_S);
    }

    private static void end(ExecutorService executor, long patienceS) throws InterruptedException {
        executor.shutdown();
        if (!executor.awaitTermination(patienceS, TimeUnit.SECONDS)) {
            LOG.error("Threads did not finish within {} s: {}", patienceS, executor);
        }
    }
}
