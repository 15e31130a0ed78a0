package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.DiskWork;
import java.nio.file.Path;

/** Disk threads that {@link PartitionHost} ends, in the order of these methods. */
public interface RunningDiskThreads extends DiskThreads {
    /** Threads that write a data folder's logs while its disk is slow. They end with the flushes. */
    DiskWork writers(Path dir);

    /** Threads that write a data folder's journal. */
    default DiskWork journalWriters(Path dir) {
        return writers(dir);
    }

    /** Changes the number of logs that may be recovered at a time. */
    default void recoverWith(int threads) {}

    /** Waits for running recoveries. No new ones may be submitted. */
    void endRecoveries() throws InterruptedException;

    /** Waits for all submitted flushes, reads, compactions and copies. No new ones may be submitted. */
    void endFlushes() throws InterruptedException;

    /** Ends all threads that still run. Waits for their running tasks, but drops delayed tasks of the keeper. */
    void endRest() throws InterruptedException;
}
