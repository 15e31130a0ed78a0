package io.ottla.broker.data.logs;

/** Disk threads that {@link PartitionHost} ends, in the order of these methods. */
public interface RunningDiskThreads extends DiskThreads {
    /** Waits for running recoveries. No new ones may be submitted. */
    void endRecoveries() throws InterruptedException;

    /** Waits for all submitted flushes, reads, compactions and copies. No new ones may be submitted. */
    void endFlushes() throws InterruptedException;

    /** Ends all threads that still run. Waits for their running tasks, but drops delayed tasks of the keeper. */
    void endRest() throws InterruptedException;
}
