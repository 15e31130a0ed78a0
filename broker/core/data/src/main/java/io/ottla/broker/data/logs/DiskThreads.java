package io.ottla.broker.data.logs;

import io.ottla.broker.data.cleaner.CleanerWork;
import io.ottla.broker.data.partition.DiskWork;
import java.util.concurrent.Executor;

/**
 * The threads that wait for disks, so that the threads that serve clients need not wait. In simulations, the test's own
 * thread runs all tasks.
 */
public interface DiskThreads {
    /** The thread that owns the data folders. */
    KeeperThread keeper();

    /** Threads that recover several logs at a time. */
    Executor recoverers();

    /** Threads that run fsyncs. */
    DiskWork flushers();

    /** Threads that read records which are not in the page cache. */
    DiskWork readers();

    /** Threads that compact logs. */
    CleanerWork cleaners();

    /** Threads that copy logs to other data folders. */
    DiskWork copiers();

    /** Threads that run the last fsyncs when the broker stops, after the flushers have ended. */
    DiskWork closers();
}
