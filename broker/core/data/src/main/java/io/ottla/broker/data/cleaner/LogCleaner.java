package io.ottla.broker.data.cleaner;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.shard.Shard;
import io.ottla.controller.configdef.BrokerConfigs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compacts the broker's logs. Each shard has a {@link ShardCleaner}. This object holds what the cleaners share, for
 * example the settings. One thread starts all cleaners. After that, only the keeper changes this object. The keeper is
 * the thread that owns the data folders.
 */
public final class LogCleaner {
    private final CleanerSettings ofFile;
    private final CleanerWork work;
    private final CleanerSlots slots;
    private final List<CleanerFigures> figures;
    private final List<ShardCleaner> cleaners = new ArrayList<>();
    private volatile CleanerSettings settings;
    private volatile long tombstoneHoldMs = Long.MAX_VALUE;

    /**
     * @param ofFile the settings from this broker's configuration file
     * @param keeper runs tasks on the keeper's thread
     */
    public LogCleaner(CleanerSettings ofFile, CleanerWork work, Executor keeper, int shards) {
        this.ofFile = ofFile;
        this.settings = ofFile;
        this.work = work;
        this.slots = new CleanerSlots(keeper, ofFile.threads());
        this.figures = Stream.generate(CleanerFigures::new).limit(shards).toList();
    }

    /** Limits the time for which tombstones and markers wait for a replica that is down. Safe from any thread. */
    public void holdTombstonesFor(long holdMs) {
        tombstoneHoldMs = holdMs;
    }

    long tombstoneHoldMs() {
        return tombstoneHoldMs;
    }

    /**
     * Starts the cleaner of the next shard. Call this once for each shard, in the order of their indexes, before {@link
     * #configure} and {@link #stop}.
     *
     * @param paused selects partitions that must not be compacted now; called on the shard
     * @param storing stores a log's recovery point, and then runs a task on the shard
     * @param onProgress called on the shard when a log has been compacted further
     */
    public void start(
            ShardWiring wiring,
            Predicate<Partition> paused,
            BiConsumer<Partition, Runnable> storing,
            Runnable onProgress) {
        ShardCleaner cleaner = new ShardCleaner(wiring, this, paused, storing, onProgress);
        cleaners.add(cleaner);
        wiring.shard().send(cleaner::start);
    }

    /** Stops the cleaner of {@code shard}, and cancels its running compaction. Called on that shard. */
    public void stop(Shard shard) {
        cleaners.get(shard.index()).stop();
    }

    /** Applies settings that were changed while the broker runs. Called on the keeper's thread. */
    public void configure(BrokerConfigs configs) {
        CleanerSettings changed = ofFile.changedBy(configs);
        if (Objects.equals(changed, settings)) {
            return;
        }
        settings = changed;
        slots.resize(changed.threads());
        work.resize().accept(changed.threads());
        cleaners.forEach(cleaner -> cleaner.shard().sendEvenIfFull(cleaner::configured));
    }

    /** Registers the metrics of compaction. From any thread. */
    public void register(Metrics metrics, List<Path> logDirs, LongSupplier clockMs) {
        new CleanerMetrics(figures, clockMs).register(metrics, logDirs);
    }

    /** The current settings. Safe from any thread. */
    CleanerSettings settings() {
        return settings;
    }

    CleanerSlots slots() {
        return slots;
    }

    CleanerWork work() {
        return work;
    }

    CleanerFigures figuresOf(Shard shard) {
        return figures.get(shard.index());
    }
}
