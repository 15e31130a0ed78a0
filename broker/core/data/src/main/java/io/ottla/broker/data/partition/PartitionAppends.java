package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.BrokenInvariantException;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.producer.Verification;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.Admission;
import io.ottla.wire.io.Uuid;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** Stages the batches of clients in the partitions of one shard. The {@link Burst} writes the batches. Owned by the shard. */
public final class PartitionAppends {
    private final PartitionTable table;
    private final PartitionFailures failures;
    private final Burst burst;
    private final PartitionWrites writes;
    private final ReplicatedPartitions replicated;

    PartitionAppends(
            PartitionTable table,
            PartitionFailures failures,
            Burst burst,
            PartitionWrites writes,
            ReplicatedPartitions replicated) {
        this.table = table;
        this.failures = failures;
        this.burst = burst;
        this.writes = writes;
        this.replicated = replicated;
    }

    /**
     * Appends a client's batch to a partition. If the log is still being opened, the batch waits. The batch must not
     * change until there is a reply.
     */
    public void append(
            TopicPartition name, Uuid topicId, ByteBuffer batch, short acks, ShardTurn turn, AppendReply.Receiver to) {
        Partition partition = table.serving(name);
        if (partition != null && partition.isOf(topicId)) {
            append(partition, batch, Verification.NO_TICKET, acks, turn, to);
            return;
        }
        Consumer<Partition> append = found -> {
            if (!found.isOf(topicId)) {
                to.accept(AppendReply.refused(ErrorCode.UNKNOWN_TOPIC_ID));
            } else if (!to.isAnswered()) {
                append(found, batch, Verification.NO_TICKET, acks, turn, to);
            }
        };
        table.find(name, PartitionReceiver.of(append, error -> to.accept(AppendReply.refused(error))));
    }

    /**
     * Appends a batch to a partition that was found before, with the ticket from the verification of its transaction.
     */
    public void append(
            Partition partition, ByteBuffer batch, long ticket, short acks, ShardTurn turn, Consumer<AppendReply> to) {
        try {
            long beganMs = writes.nowMs();
            partition.append(batch, ticket, acks, turn.nowMs(), to);
            writes.appended(partition, beganMs, turn);
            burst.touch(partition, turn);
            if (partition.hasFollowers() && acks == Partition.ACKS_ALL) {
                replicated.staged(partition, to, turn);
            }
        } catch (StorageFailure | CorruptLogException | BrokenInvariantException failure) {
            failures.workFailed(partition, failure, turn);
            to.accept(AppendReply.refused(ErrorCode.KAFKA_STORAGE_ERROR));
        }
    }

    /** Appends the marker that ends a transaction. The reply comes when the marker is committed or refused. */
    public void appendMarker(
            Partition partition,
            ByteBuffer marker,
            short transactionVersion,
            ShardTurn turn,
            Consumer<AppendReply> to) {
        try {
            long beganMs = writes.nowMs();
            partition.appendMarker(marker, transactionVersion, turn.nowMs(), to);
            writes.appended(partition, beganMs, turn);
            burst.touch(partition, turn);
        } catch (StorageFailure | CorruptLogException | BrokenInvariantException failure) {
            failures.workFailed(partition, failure, turn);
            to.accept(AppendReply.refused(ErrorCode.KAFKA_STORAGE_ERROR));
        }
    }

    /**
     * Refuses an invalid batch of a client. If the partition is missing or cannot be used, the client gets that error
     * instead.
     */
    public void refuse(TopicPartition name, Admission.Refused refused, int bytes, Consumer<AppendReply> to) {
        table.find(
                name,
                PartitionReceiver.of(
                        partition -> to.accept(refusal(partition, refused, bytes)),
                        error -> to.accept(AppendReply.refused(error))));
    }

    /** Only the leader's verdict on a batch counts. Other replicas tell the client to find the leader first. */
    private static AppendReply refusal(Partition partition, Admission.Refused refused, int bytes) {
        return partition.leadership().leads()
                ? partition.refuse(refused.error(), bytes).withFaultsOf(refused)
                : partition.refuse(ErrorCode.NOT_LEADER_OR_FOLLOWER, bytes);
    }
}
