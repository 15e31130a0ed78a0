package io.ottla.broker.data.cleaner;

import io.ottla.broker.data.cleaner.CleanerFigures.Uncleanable;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * The metrics of compaction, for all shards together. They correspond to those of Kafka's {@code LogCleaner} and {@code
 * LogCleanerManager}.
 */
final class CleanerMetrics {
    private static final long PERCENT = 100;

    private final List<CleanerFigures> shards;
    private final LongSupplier clockMs;

    CleanerMetrics(List<CleanerFigures> shards, LongSupplier clockMs) {
        this.shards = List.copyOf(shards);
        this.clockMs = clockMs;
    }

    /** @param logDirs the data folders, each of which gets gauges of its own */
    void register(Metrics metrics, List<Path> logDirs) {
        shards.forEach(figures -> figures.countIn(metrics.counter(MetricName.of("log_cleaner_compactions_total"))));
        metrics.gauge(
                MetricName.of("log_cleaner_max_buffer_utilization_percent"),
                () -> highest(figures -> figures.lastCompaction().mapPercent()));
        metrics.gauge(MetricName.of("log_cleaner_recopy_percent"), this::recopyPercent);
        metrics.gauge(
                MetricName.of("log_cleaner_max_clean_time_ms"),
                () -> highest(figures -> figures.lastCompaction().tookMs()));
        metrics.gauge(
                MetricName.of("log_cleaner_max_compaction_delay_ms"),
                () -> highest(figures -> figures.lastSearch().delayMs()));
        metrics.gauge(
                MetricName.of("log_cleaner_max_dirty_percent"),
                () -> highest(figures -> figures.lastSearch().dirtyPercent()));
        metrics.gauge(MetricName.of("log_cleaner_time_since_last_run_ms"), this::sinceLastRunMs);
        for (Path dir : logDirs) {
            metrics.gauge(
                    MetricName.of("log_cleaner_uncleanable_partitions", "log_dir", dir.toString()),
                    () -> uncleanable(dir, Uncleanable::partitions));
            metrics.gauge(
                    MetricName.of("log_cleaner_uncleanable_bytes", "log_dir", dir.toString()),
                    () -> uncleanable(dir, Uncleanable::bytes));
        }
    }

    private long highest(ToLongFunction<CleanerFigures> figure) {
        return shards.stream().mapToLong(figure).max().orElse(0);
    }

    private long recopyPercent() {
        long read = 0;
        long written = 0;
        for (CleanerFigures figures : shards) {
            CleanerFigures.LastCompaction last = figures.lastCompaction();
            read += last.bytesRead();
            written += last.bytesWritten();
        }
        return PERCENT * written / Math.max(1, read);
    }

    private long sinceLastRunMs() {
        long lastMs = highest(figures -> figures.lastSearch().atMs());
        return lastMs == 0 ? 0 : clockMs.getAsLong() - lastMs;
    }

    private long uncleanable(Path dir, ToLongFunction<Uncleanable> figure) {
        return shards.stream()
                .mapToLong(figures ->
                        figure.applyAsLong(figures.lastSearch().uncleanable().getOrDefault(dir, Uncleanable.NONE)))
                .sum();
    }
}
