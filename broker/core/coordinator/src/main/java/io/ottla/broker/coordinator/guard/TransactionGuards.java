package io.ottla.broker.coordinator.guard;

import io.ottla.broker.coordinator.transaction.OngoingTransactions;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionReceiver;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import java.util.List;

/**
 * Admits transactional batches only if the producer's transaction includes the partition. Each shard owns some of the
 * partitions, and has a {@link ShardGuard} for them.
 */
public final class TransactionGuards {
    private final Partitions partitions;
    private final List<ShardGuard> guards;

    public TransactionGuards(
            Partitions partitions,
            OngoingTransactions transactions,
            LostMarkers lostMarkers,
            GuardSettings settings,
            Metrics metrics) {
        GuardMetrics counts = GuardMetrics.of(metrics);
        this.partitions = partitions;
        this.guards = partitions.shards().stream()
                .map(shard -> new ShardGuard(shard, transactions, lostMarkers, settings, counts))
                .toList();
    }

    /** Changes {@link GuardSettings#verifies} at runtime. May be called from any thread. */
    public void configure(boolean verifies) {
        partitions
                .shards()
                .forEach(shard ->
                        shard.sendEvenIfFull(turn -> guards.get(shard.index()).configure(verifies)));
    }

    /**
     * A batch that waits for its check. Gets exactly one call, on the partition's shard. The calls keep the order of a
     * producer's batches.
     */
    public interface Waiting {
        /** @param ticket to pass to the log with the batch. The log refuses a transaction's first batch without it */
        void admitted(Partition partition, long ticket, ShardTurn turn);

        /** This broker does not have the partition, or the batch must not be written. */
        void refused(ErrorCode error);
    }

    /**
     * Finds the partition, and tells {@code waiting} if the batch may be written. The first batch of a transaction in a
     * partition waits until the coordinator has confirmed the transaction. Call this on the partition's shard.
     */
    public void admit(
            PartitionTable table, TopicPartition name, TransactionalBatch batch, ShardTurn turn, Waiting waiting) {
        ShardGuard guard = guards.get(table.shard().index());
        table.find(name, new PartitionReceiver() {
            @Override
            public void found(Partition partition) {
                guard.admit(partition, batch, turn, waiting);
            }

            @Override
            public void missing(ErrorCode error) {
                waiting.refused(error);
            }
        });
    }
}
