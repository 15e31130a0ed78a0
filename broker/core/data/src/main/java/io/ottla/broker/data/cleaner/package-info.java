/**
 * Schedules the compaction of logs, and reports metrics about it. The main class is {@link
 * io.ottla.broker.data.cleaner.LogCleaner}. The rules for removing records are in {@code io.ottla.storage.compaction}.
 *
 * <p>Each shard owns a part of the broker's partitions, and compacts one of their logs at a time. For each compaction,
 * the shard needs one of a few slots. The "keeper" gives out the slots. It is the thread that owns the broker's data
 * folders.
 *
 * <p>{@link io.ottla.broker.data.cleaner.Scrubber} reads all logs at long intervals, to find damage.
 *
 * <p>Without that scrub, damage in records that no client reads would outlast their other copies.
 */
package io.ottla.broker.data.cleaner;
