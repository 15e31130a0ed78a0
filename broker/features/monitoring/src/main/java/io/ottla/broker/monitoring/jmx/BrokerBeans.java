package io.ottla.broker.monitoring.jmx;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.shard.Shards;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The beans that a broker has once. Most of them show one of its metrics under Kafka's name. */
final class BrokerBeans {
    private static final String REPLICAS = "kafka.server:type=ReplicaManager,name=";
    private static final String CLEANER = "kafka.log:type=LogCleaner,name=";
    private static final String CLEANINGS = "kafka.log:type=LogCleanerManager,name=";
    private static final String FOLDERS = "kafka.log:type=LogManager,name=";

    private final MetricsRegistry metrics;
    private final LongSupplier clockNs;

    BrokerBeans(MetricsRegistry metrics, LongSupplier clockNs) {
        this.metrics = metrics;
        this.clockNs = clockNs;
    }

    List<Bean<?>> ofReplicas(ClusterViews views) {
        return List.of(
                integer(REPLICAS + "PartitionCount", "partitions"),
                integer(REPLICAS + "LeaderCount", "partitions_led"),
                integer(REPLICAS + "UnderReplicatedPartitions", "partitions_under_replicated"),
                integer(REPLICAS + "UnderMinIsrPartitionCount", "partitions_under_min_isr"),
                integer(REPLICAS + "AtMinIsrPartitionCount", "partitions_at_min_isr"),
                Bean.gauge(REPLICAS + "ReassigningPartitions", () -> reassigning(views.current())),
                new Meter("shrinks", () -> sum("isr_shrinks_total"), clockNs).bean(REPLICAS + "IsrShrinksPerSec"),
                new Meter("expands", () -> sum("isr_expands_total"), clockNs).bean(REPLICAS + "IsrExpandsPerSec"));
    }

    static int reassigning(ClusterView view) {
        return (int) view.hosted().stream()
                .map(ClusterView.Hosted::partition)
                .filter(partition -> partition.leader() == view.nodeId() && partition.isReassigning())
                .count();
    }

    /** Shards do the work of Kafka's request handlers. */
    List<Bean<?>> ofShards(Shards shards) {
        LongSupplier idleNs = shards.measureIdleTime();
        return List.of(
                new Meter("percent", TimeUnit.NANOSECONDS, idleNs, clockNs)
                        .bean("kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent"),
                integer("kafka.network:type=RequestChannel,name=RequestQueueSize", "shard_queued_messages"));
    }

    List<Bean<?>> ofCleaner() {
        return List.of(
                integer(CLEANER + "max-buffer-utilization-percent", "log_cleaner_max_buffer_utilization_percent"),
                integer(CLEANER + "cleaner-recopy-percent", "log_cleaner_recopy_percent"),
                seconds(CLEANER + "max-clean-time-secs", "log_cleaner_max_clean_time_ms"),
                seconds(CLEANER + "max-compaction-delay-secs", "log_cleaner_max_compaction_delay_ms"),
                integer(CLEANINGS + "max-dirty-percent", "log_cleaner_max_dirty_percent"),
                Bean.gauge(CLEANINGS + "time-since-last-run-ms", () -> sum("log_cleaner_time_since_last_run_ms")));
    }

    List<Bean<?>> ofFolders(List<Path> all, Supplier<List<Path>> offline) {
        List<Bean<?>> beans = new ArrayList<>();
        beans.add(Bean.gauge(
                FOLDERS + "OfflineLogDirectoryCount", () -> offline.get().size()));
        for (Path folder : all) {
            String key = ",logDirectory=" + Bean.quoted(folder.toString());
            MetricName uncleanable = MetricName.of("log_cleaner_uncleanable_partitions", "log_dir", folder.toString());
            beans.add(Bean.gauge(
                    FOLDERS + "LogDirectoryOffline" + key, () -> offline.get().contains(folder) ? 1 : 0));
            beans.add(
                    Bean.gauge(CLEANINGS + "uncleanable-partitions-count" + key, () -> (int) metrics.sum(uncleanable)));
        }
        return beans;
    }

    private Bean<?> integer(String name, String metric) {
        return Bean.gauge(name, () -> (int) sum(metric));
    }

    private Bean<?> seconds(String name, String metricMs) {
        return Bean.gauge(name, () -> (int) TimeUnit.MILLISECONDS.toSeconds(sum(metricMs)));
    }

    private long sum(String metric) {
        return metrics.sum(MetricName.of(metric));
    }
}
