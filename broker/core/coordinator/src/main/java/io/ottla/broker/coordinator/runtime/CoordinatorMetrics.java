package io.ottla.broker.coordinator.runtime;

import io.ottla.broker.metrics.Histogram;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.metrics.MetricsRegistry;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The metrics of all coordinators of one kind, such as the group coordinators. Any thread may use them.
 *
 * <pre>
 *   partitions{state}         coordinators that are loading, active or failed
 *   partition_load_time_ms    how long it took to read a log
 *   batch_flush_time_ms       from the append of a batch to its commit
 *   ...                       the kind's own gauges, such as the number of groups, summed over all coordinators
 *   ...                       the kind's own counters, such as offset commits
 * </pre>
 */
public final class CoordinatorMetrics {
    private final Metrics metrics;
    private final String prefix;
    private final Map<CoordinatorStage, AtomicLong> coordinators = new EnumMap<>(CoordinatorStage.class);
    private final Histogram loadTimeMs;
    private final Histogram flushTimeMs;
    /**
     * The latest counts from {@link CoordinatorMachine#census} for each shard. The keys are the indexes of the shards.
     */
    private final Map<Integer, Map<MetricName, Long>> censuses = new ConcurrentHashMap<>();

    private final Set<MetricName> known = ConcurrentHashMap.newKeySet();

    /** @param prefix the beginning of all names, such as {@code group_coordinator} */
    public CoordinatorMetrics(Metrics metrics, String prefix) {
        this.metrics = metrics;
        this.prefix = prefix;
        for (CoordinatorStage stage : CoordinatorStage.values()) {
            AtomicLong count = new AtomicLong();
            coordinators.put(stage, count);
            if (stage != CoordinatorStage.DROPPED) {
                metrics.gauge(full(MetricName.of("partitions", "state", stage.label())), count::get);
            }
        }
        this.loadTimeMs = metrics.histogram(full(MetricName.of("partition_load_time_ms")));
        this.flushTimeMs = metrics.histogram(full(MetricName.of("batch_flush_time_ms")));
    }

    /** For tests: metrics that are not published. */
    static CoordinatorMetrics unread() {
        return new CoordinatorMetrics(new MetricsRegistry(), "coordinator");
    }

    private MetricName full(MetricName name) {
        return new MetricName(prefix + "_" + name.name(), name.labels());
    }

    void begun() {
        coordinators.get(CoordinatorStage.LOADING).incrementAndGet();
    }

    void moved(CoordinatorStage from, CoordinatorStage to) {
        coordinators.get(from).decrementAndGet();
        coordinators.get(to).incrementAndGet();
    }

    void loaded(long durationMs) {
        loadTimeMs.record(durationMs);
    }

    void committed(long durationMs) {
        flushTimeMs.record(durationMs);
    }

    void happened(MetricName event) {
        metrics.counter(full(event)).increment();
    }

    /** Replaces the counts of one shard. */
    void found(int shard, Map<MetricName, Long> census) {
        censuses.put(shard, Map.copyOf(census));
        for (MetricName name : census.keySet()) {
            if (known.add(name)) {
                metrics.gauge(full(name), () -> sum(name));
            }
        }
    }

    private long sum(MetricName name) {
        return censuses.values().stream()
                .mapToLong(census -> census.getOrDefault(name, 0L))
                .sum();
    }
}
