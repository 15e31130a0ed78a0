package io.ottla.broker.data.logs;

import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.job.DiskJobs;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.environment.PendingDeletions;
import io.ottla.storage.segment.FilePool;
import java.util.random.RandomGenerator;

/**
 * Creates log environments. An environment holds what several logs share, such as open files. Each shard may use an
 * equal part of the broker's open files and of the page cache. Any thread may call this class.
 */
public final class LogEnvironments {
    private static final int OPEN_FILES_OF_A_COPY = 4;

    /**
     * So much of a broker's fresh records may wait for their writeback in a log directory. A hundred busy logs are then
     * written in pieces of 1 MiB, which a cloud's hard disk counts as one request.
     */
    private static final long DIRTY_BYTES_MAX = 64 << 20;

    private static final int CACHE_PER_DIRTY = 32;

    private final LogDirs dirs;
    private final RandomGenerator random;
    private final StateBudget budget;
    private final DiskJobs jobs;
    private final int openFilesOfShard;
    private final long pageCacheOfShard;
    private final long dirtyBytesOfShard;
    private volatile boolean notesArrivals;

    /**
     * @param random the source of random numbers for logs, safe for many threads
     * @param openFilesMax how many segment files all shards together keep open
     * @param pageCacheBytes how much of the logs the kernel can keep in memory
     */
    public LogEnvironments(
            LogDirs dirs,
            RandomGenerator random,
            int shards,
            int openFilesMax,
            long pageCacheBytes,
            StateBudget budget) {
        this.budget = budget;
        this.dirs = dirs;
        this.jobs = new DiskJobs(dirs.disk(), dirs.reserve());
        this.random = random;
        this.openFilesOfShard = Math.max(1, openFilesMax / shards);
        this.pageCacheOfShard = pageCacheBytes / shards;
        this.dirtyBytesOfShard = Math.min(DIRTY_BYTES_MAX, pageCacheBytes / CACHE_PER_DIRTY) / shards;
    }

    /** See {@link LogEnvironment#noteArrivals}. Call this before the shards get their environments. */
    public void noteArrivals(boolean notes) {
        notesArrivals = notes;
    }

    /** An environment for all logs of a shard. */
    LogEnvironment ofShard() {
        LogEnvironment environment = create(openFilesOfShard);
        environment.useJournals(dirs.journals()::of);
        environment.useJobs(jobs);
        environment.noteArrivals(notesArrivals);
        environment.limitDirtyBytes(dirtyBytesOfShard);
        return environment;
    }

    /** An environment for the copy of a log that moves to another data folder. */
    LogEnvironment ofCopy() {
        LogEnvironment environment = create(OPEN_FILES_OF_A_COPY);
        environment.useWritebacks((partition, range) -> range.wroteHistory());
        return environment;
    }

    private LogEnvironment create(int openFilesMax) {
        return new LogEnvironment(
                new FilePool(dirs.disk(), openFilesMax),
                new PendingDeletions(),
                random,
                dirs.reserve(),
                pageCacheOfShard,
                budget);
    }
}
