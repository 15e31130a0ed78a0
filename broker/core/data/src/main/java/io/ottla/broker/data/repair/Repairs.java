package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.CopiedPartitions;
import io.ottla.broker.data.follow.RangeReads;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.data.repair.ReplicaStatus.State;
import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.shard.Shard;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.OffsetRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Runs the repairs on all shards, and tells how they stand. Safe from any thread. */
public final class Repairs {
    private final Partitions partitions;
    private final List<ShardRepairs> shards;

    private Repairs(Partitions partitions, List<ShardRepairs> shards) {
        this.partitions = partitions;
        this.shards = shards;
    }

    /** Begins to watch all partitions. Called once the broker is registered. */
    public static Repairs start(PartitionService service, CopiedPartitions copied, RangeReads reads, Metrics metrics) {
        Counter repaired = metrics.counter(MetricName.of("replica_repairs_total"));
        List<ShardRepairs> shards = new ArrayList<>();
        for (Shard shard : service.partitions().shards()) {
            ShardWiring wiring = service.partitions().wiringOf(shard);
            RepairNews news = new RepairNews(repaired, wiring.paces());
            ShardRepairs repairs = new ShardRepairs(service, wiring, copied.on(shard), reads, news);
            shard.sendEvenIfFull(repairs::start);
            shards.add(repairs);
        }
        Repairs all = new Repairs(service.partitions(), List.copyOf(shards));
        all.register(metrics);
        return all;
    }

    private void register(Metrics metrics) {
        metrics.gauge(
                MetricName.of("replicas_damaged"), count(one -> !one.damage().isEmpty()));
        metrics.gauge(
                MetricName.of("replicas_aside", "reason", "damage"), count(one -> one.state() == State.REPAIRING));
        metrics.gauge(MetricName.of("replicas_aside", "reason", "full"), count(one -> one.state() == State.FULL));
        metrics.gauge(MetricName.of("replicas_aside", "reason", "slow"), count(one -> one.state() == State.SLOW));
        metrics.gauge(MetricName.of("replicas_aside", "reason", "stale"), count(one -> one.state() == State.STALE));
    }

    private LongSupplier count(Predicate<ReplicaStatus> counts) {
        return () -> statuses().filter(counts).count();
    }

    /** The replicas in trouble, and the latest that were repaired since the start, sorted by partition. */
    public List<ReplicaStatus> snapshot() {
        return statuses().sorted(Comparator.comparing(ReplicaStatus::partition)).toList();
    }

    private Stream<ReplicaStatus> statuses() {
        return shards.stream().flatMap(shard -> shard.statuses().stream());
    }

    /**
     * Finds the records that neither this leader nor a running replica can read, and gives up those in {@code wanted}.
     * {@code then} is called on the partition's shard.
     */
    public void giveUp(TopicPartition name, List<OffsetRange> wanted, Consumer<HoleReport> then) {
        shards.get(partitions.ownerOf(name).index()).giveUp(name, wanted, then);
    }

    /** Begins no further step. The next start goes on with the repairs. */
    public void stop() {
        shards.forEach(ShardRepairs::stop);
    }
}
