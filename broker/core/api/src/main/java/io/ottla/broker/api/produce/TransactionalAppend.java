package io.ottla.broker.api.produce;

import io.ottla.broker.coordinator.guard.ClientProtocol;
import io.ottla.broker.coordinator.guard.TransactionGuards;
import io.ottla.broker.data.partition.AppendReply;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionAppends;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.nio.ByteBuffer;

/** Appends a transaction's batch after the coordinator has confirmed that the partition belongs to the transaction. */
record TransactionalAppend(
        PartitionAppends appends,
        Uuid topicId,
        ByteBuffer bytes,
        short acks,
        ClientProtocol protocol,
        AppendReply.Receiver to)
        implements TransactionGuards.Waiting {
    @Override
    public void admitted(Partition partition, long ticket, ShardTurn turn) {
        if (!partition.isOf(topicId)) {
            to.accept(AppendReply.refused(ErrorCode.UNKNOWN_TOPIC_ID));
        } else if (!to.isAnswered()) {
            appends.append(partition, bytes, ticket, acks, turn, to);
        }
    }

    @Override
    public void refused(ErrorCode error) {
        to.accept(GuardRefusals.reply(error, protocol));
    }
}
