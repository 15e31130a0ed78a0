package io.ottla.broker.coordinator.orphan;

import io.ottla.broker.coordinator.transaction.MarkerWriter;
import io.ottla.broker.coordinator.transaction.TransactionSettings;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.metrics.Counter;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.List;

/** Ends the orphans in all partitions that this broker leads, as long as its shards run. Any thread may use it. */
public final class Orphans {

    private final Partitions partitions;
    private final List<ShardOrphans> byShard = new ArrayList<>();
    private final List<OrphanReport> reports = new ArrayList<>();

    /** @param markers writes to the partitions of this broker */
    public Orphans(
            Partitions partitions,
            TransactionSettings settings,
            AllCoordinators coordinators,
            MarkerWriter markers,
            Counter aborts) {
        this.partitions = partitions;
        for (Shard shard : partitions.shards()) {
            OrphanReport report = new OrphanReport(aborts);
            reports.add(report);
            byShard.add(new ShardOrphans(partitions.tableOf(shard), settings, coordinators, markers, report));
            shard.sendEvenIfFull(byShard.getLast()::round);
        }
    }

    /**
     * Asks at once about an open transaction that its producer has left behind. Call this on the partition's shard.
     *
     * @return false if the coordinators have given no answer for six rounds
     */
    public boolean pursue(Partition partition, long producerId, ShardTurn turn) {
        return byShard.get(partitions.ownerOf(partition.name()).index()).pursue(partition, producerId, turn);
    }

    /** The partitions in which an orphan was aborted within the last hour. */
    public List<TopicPartition> aborted() {
        return reports.stream().flatMap(report -> report.aborted().stream()).toList();
    }

    /** The transactions that no coordinator has claimed for {@code transaction.max.timeout.ms}. */
    public List<OpenTransaction> hanging() {
        return reports.stream().flatMap(report -> report.hanging().stream()).toList();
    }
}
