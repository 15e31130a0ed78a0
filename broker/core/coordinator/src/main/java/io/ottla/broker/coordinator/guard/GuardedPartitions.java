package io.ottla.broker.coordinator.guard;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardMessage;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;

/**
 * Checks if batches of transactions may be written. Any thread may call this. The check runs on the thread of the
 * {@link Shard} that owns the partition.
 */
public record GuardedPartitions(Partitions partitions, TransactionGuards guards) {

    /** Receives the result of a check. Exactly one method is called, once, on the thread of the partition's shard. */
    public interface Answer {
        /** @param ticket must be passed to the log with the batch, as proof of this check */
        void admitted(long ticket);

        void refused(ErrorCode error);
    }

    /** Checks if a batch may be written to a partition. Refuses it if this broker does not have the partition. */
    public void admit(TopicPartition name, TransactionalBatch batch, Answer answer) {
        Shard owner = partitions.ownerOf(name);
        owner.send(new ShardMessage() {
            @Override
            public void deliver(ShardTurn turn) {
                PartitionTable table = partitions.tableOf(owner);
                guards.admit(table, name, batch, turn, new TransactionGuards.Waiting() {
                    @Override
                    public void admitted(Partition partition, long ticket, ShardTurn inTurn) {
                        answer.admitted(ticket);
                    }

                    @Override
                    public void refused(ErrorCode error) {
                        answer.refused(error);
                    }
                });
            }

            @Override
            public void failed(Throwable cause) {
                answer.refused(ErrorCode.NOT_LEADER_OR_FOLLOWER);
            }
        });
    }
}
