package io.ottla.broker.data.cleaner;

import io.ottla.broker.data.partition.DiskWork;
import io.ottla.storage.job.DiskJob;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/**
 * The threads for compactions.
 *
 * @param threads runs the steps of compactions
 * @param resize changes the number of these threads
 */
public record CleanerWork(DiskWork threads, IntConsumer resize, Pacer pacer) {
    /** Keeps one of these threads at the rate of its job. */
    public interface Pacer {
        /** Counts a read or a write, and sleeps until the job's pause is over or the compaction is cancelled. */
        void pace(DiskJob job, long bytes, BooleanSupplier isCancelled);
    }
}
