package io.ottla.broker.api.produce;

import io.ottla.broker.coordinator.guard.TransactionGuards;
import io.ottla.broker.coordinator.guard.TransactionalBatch;
import io.ottla.broker.data.partition.AppendReply;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.HandOvers;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionAppends;
import io.ottla.broker.data.partition.PartitionReceiver;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.data.wait.EarlyRequests;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.budget.Sender;
import io.ottla.storage.producer.ProducerRoom;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.Admission;
import java.nio.ByteBuffer;

/** Takes the batches of Produce requests to the partitions of one shard. Owned by the shard. */
record ShardAppends(
        PartitionTable table,
        PartitionAppends appends,
        EarlyRequests early,
        HandOvers handOvers,
        TransactionGuards guards,
        RetryOrder order) {
    static ShardAppends of(ShardWiring wiring, TransactionGuards guards, ClusterViews views) {
        return new ShardAppends(
                wiring.table(),
                wiring.appends(),
                wiring.early(),
                wiring.handOvers(),
                guards,
                new RetryOrder(wiring.table(), views));
    }

    /**
     * Appends a batch. Producers may learn of a new leader before the leader itself does. The batch then waits for a
     * short time, as it does while the leader hands over. A longer wait would keep the memory that the followers'
     * fetches need.
     */
    void append(IncomingBatch batch, Sender.Source client, short acks, ShardTurn turn, AppendReply.Receiver to) {
        Partition partition = table.online(batch.partition());
        if (partition == null) {
            appendWhenOpen(batch, client, acks, turn, to);
        } else if (partition.mayLeadSoon(turn.steadyMs()) || isPaused(partition, acks)) {
            early.park(
                    batch.partition(),
                    partition.leadership().epoch(),
                    () -> appendWhenOpen(batch, client, acks, turn, to),
                    turn);
        } else {
            appendNow(partition, batch, client, acks, turn, to);
        }
    }

    /** A batch with acks=0 is never sent again, so its best chance is this leader. */
    private boolean isPaused(Partition partition, short acks) {
        return acks != 0 && handOvers.isPaused(partition);
    }

    private void appendWhenOpen(
            IncomingBatch batch, Sender.Source client, short acks, ShardTurn turn, AppendReply.Receiver to) {
        table.find(
                batch.partition(),
                PartitionReceiver.of(
                        found -> {
                            if (!to.isAnswered()) {
                                appendNow(found, batch, client, acks, turn, to);
                            }
                        },
                        error -> to.accept(AppendReply.refused(error))));
    }

    private void appendNow(
            Partition partition,
            IncomingBatch batch,
            Sender.Source client,
            short acks,
            ShardTurn turn,
            AppendReply.Receiver to) {
        if (isPaused(partition, acks)) {
            to.accept(AppendReply.refused(ErrorCode.NOT_LEADER_OR_FOLLOWER));
            return;
        }
        Admission admission = order.admit(partition, batch, turn);
        if (admission instanceof Admission.Refused refused) {
            appends.refuse(batch.partition(), refused, batch.sentBytes(), to);
            return;
        }
        ByteBuffer bytes = ((Admission.Admitted) admission).batch().bytes();
        ProducerRoom room = partition.log().producers().room();
        room.chargeTo(client, turn.nowMs());
        try {
            appendAdmitted(batch, bytes, acks, turn, to);
        } finally {
            room.endCharging();
        }
    }

    private void appendAdmitted(
            IncomingBatch batch, ByteBuffer bytes, short acks, ShardTurn turn, AppendReply.Receiver to) {
        TransactionalBatch transaction = batch.transaction();
        if (transaction == null) {
            appends.append(batch.partition(), batch.topicId(), bytes, acks, turn, to);
        } else {
            TransactionalAppend append =
                    new TransactionalAppend(appends, batch.topicId(), bytes, acks, transaction.protocol(), to);
            guards.admit(table, batch.partition(), transaction, turn, append);
        }
    }
}
