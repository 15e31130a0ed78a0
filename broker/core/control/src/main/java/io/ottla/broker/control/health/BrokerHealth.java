package io.ottla.broker.control.health;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.shard.Shard;
import io.ottla.controller.ImageListener;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.ImageDelta.ChangedPartition;
import io.ottla.controller.image.PartitionRegistration;
import java.util.function.ToLongFunction;

/**
 * Metrics about the replicas of this broker's partitions. Two counters tell how often the in-sync replicas shrink and
 * expand, in partitions that this broker leads. {@link #onImage} is called on the controller's thread. Any thread may
 * read the metrics.
 */
public final class BrokerHealth implements ImageListener {
    private final ClusterViews views;
    private final Partitions partitions;
    private final Metrics metrics;
    private final Counter shrinks;
    private final Counter expansions;
    /** The counts for the gauges of partitions. Reading a gauge renews outdated counts. */
    private volatile LedPartitions latest;

    public BrokerHealth(ClusterViews views, Partitions partitions, Metrics metrics) {
        this.views = views;
        this.partitions = partitions;
        this.metrics = metrics;
        this.shrinks = metrics.counter(MetricName.of("isr_shrinks_total"));
        this.expansions = metrics.counter(MetricName.of("isr_expands_total"));
        this.latest = LedPartitions.in(views.current());
        gauge("partitions", LedPartitions::hosted);
        gauge("partitions_led", LedPartitions::led);
        gauge("partitions_under_replicated", LedPartitions::underReplicated);
        gauge("partitions_under_min_isr", LedPartitions::underMinInSync);
        gauge("partitions_at_min_isr", LedPartitions::atMinInSync);
    }

    private void gauge(String name, ToLongFunction<LedPartitions> value) {
        metrics.gauge(MetricName.of(name), () -> value.applyAsLong(counted()));
    }

    private LedPartitions counted() {
        ClusterView now = views.current();
        LedPartitions counted = latest;
        if (!counted.version().equals(now.image().applied())) {
            counted = LedPartitions.in(now);
            latest = counted;
        }
        return counted;
    }

    @Override
    public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
        int self = views.current().nodeId();
        for (int broker : delta.brokers()) {
            if (broker != self) {
                metrics.gauge(
                        MetricName.of("follower_lag_records", "follower", Integer.toString(broker)),
                        () -> lagOf(broker));
            }
        }
        for (ChangedPartition partition : delta.changedPartitions()) {
            count(partition.before(), partition.after(), self);
        }
    }

    private void count(PartitionRegistration before, PartitionRegistration after, int self) {
        if (after.leader() != self) {
            return;
        }
        // Does not count a replica that a reassignment has removed.
        if (!after.isr().containsAll(before.isr().filter(after.replicas()::contains))) {
            shrinks.increment();
        }
        if (!before.isr().containsAll(after.isr())) {
            expansions.increment();
        }
    }

    private long lagOf(int follower) {
        long most = 0;
        for (Shard shard : partitions.shards()) {
            most = Math.max(most, partitions.lagsOn(shard).getOrDefault(follower, 0L));
        }
        return most;
    }
}
