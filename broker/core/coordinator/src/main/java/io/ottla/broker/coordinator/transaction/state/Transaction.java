package io.ottla.broker.coordinator.transaction.state;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.budget.HeapBytes;
import java.util.Collection;
import java.util.Collections;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The state of a transactional id. Immutable: each change makes a new object, and a new record in the log.
 *
 * @param producer the producer's current id and epoch. The epoch is -1 before the first InitProducerId
 * @param previous the producer's earlier id and epoch. A client that missed an answer repeats its request with them.
 *     The log stores only the id. Unknown values are -1
 * @param nextProducerId the producer id after completion, when the epochs of the current id are used up; -1 for no
 *     change
 * @param timeoutMs how long a transaction may stay open
 * @param partitions the partitions that were added to the transaction
 * @param startedMs when the current or the latest transaction began; -1 if none began since the last InitProducerId
 * @param clientVersion the {@link TransactionVersion} that the client uses. Below 2, a client keeps its epoch from one
 *     transaction to the next
 */
public record Transaction(
        String transactionalId,
        ProducerIdAndEpoch producer,
        ProducerIdAndEpoch previous,
        long nextProducerId,
        int timeoutMs,
        TransactionState state,
        SortedSet<TopicPartition> partitions,
        long startedMs,
        long updatedMs,
        short clientVersion) {
    static final long NOT_STARTED = -1;

    private static final int OBJECT_BYTES = 300;
    private static final int PARTITION_BYTES = 150;

    public Transaction {
        partitions = Collections.unmodifiableSortedSet(new TreeSet<>(partitions));
    }

    /** The state of a new transactional id. Its first producer has an id, but no epoch yet. */
    public static Transaction unused(String transactionalId, long producerId, int timeoutMs, long nowMs) {
        return new Transaction(
                transactionalId,
                new ProducerIdAndEpoch(producerId, ProducerIdAndEpoch.NO_EPOCH),
                ProducerIdAndEpoch.NONE,
                ProducerIdAndEpoch.NO_ID,
                timeoutMs,
                TransactionState.EMPTY,
                Collections.emptySortedSet(),
                NOT_STARTED,
                nowMs,
                TransactionVersion.KEEPING_EPOCH);
    }

    /** The heap that the id takes. This includes the requests for markers, so that the end of a transaction needs no more. */
    public long heapBytes() {
        long bytes = OBJECT_BYTES + 2 * HeapBytes.of(transactionalId);
        for (TopicPartition partition : partitions) {
            bytes += PARTITION_BYTES + HeapBytes.of(partition.topic());
        }
        return bytes;
    }

    public long producerId() {
        return producer.id();
    }

    public short producerEpoch() {
        return producer.epoch();
    }

    public boolean isEpochExhausted() {
        return ProducerIdAndEpoch.isExhausted(producerEpoch());
    }

    /**
     * True if the transaction takes part in a two-phase commit (KIP-939). The coordinator of that commit decides on the
     * outcome, however late.
     */
    public boolean isTwoPhase() {
        return timeoutMs == Integer.MAX_VALUE;
    }

    /** True if the fate of a writer's records in a partition is still up to this coordinator. */
    public boolean claims(ProducerIdAndEpoch writer, TopicPartition partition) {
        if (state.isAtRest()) {
            return false;
        }
        return writer.id() == producerId()
                ? (partitions.contains(partition) && !isLaterThan(writer.epoch())) || isTwoPhase()
                : writer.id() == nextProducerId;
    }

    /** True if the present transaction has begun after the one with this epoch. Its end may raise the epoch by one. */
    private boolean isLaterThan(short epoch) {
        return epoch < (state == TransactionState.ONGOING ? producerEpoch() : producerEpoch() - 1);
    }

    /** True if the transactional id has gone on to a later epoch, or to another producer id. */
    public boolean hasFenced(ProducerIdAndEpoch writer) {
        return writer.id() != producerId() || writer.epoch() < producerEpoch();
    }

    /** The same state with the epoch that a producer is known to have. */
    public Transaction heldBy(ProducerIdAndEpoch writer) {
        return new Transaction(
                transactionalId,
                writer,
                previous,
                nextProducerId,
                timeoutMs,
                state,
                partitions,
                startedMs,
                updatedMs,
                clientVersion);
    }

    /** Makes {@code next} the producer of the transactional id. No transaction is open yet. */
    public Transaction initialised(ProducerIdAndEpoch next, short lastEpoch, int newTimeoutMs, long nowMs) {
        return change(TransactionState.EMPTY, nowMs)
                .producer(next, lastEpoch)
                .timeoutMs(newTimeoutMs)
                .withoutPartitions()
                .startedMs(NOT_STARTED)
                .done();
    }

    /** Adds partitions, and begins the transaction if there is none. */
    public Transaction joinedBy(Collection<TopicPartition> more, short version, long nowMs) {
        return change(TransactionState.ONGOING, nowMs)
                .with(more)
                .startedMs(state.isAtRest() ? nowMs : startedMs)
                .clientVersion(version)
                .done();
    }

    /** Stores the outcome for a client that keeps its epoch. */
    public Transaction prepared(boolean commit, long nowMs) {
        return change(prepare(commit), nowMs)
                .nextProducerId(ProducerIdAndEpoch.NO_ID)
                .clientVersion(TransactionVersion.KEEPING_EPOCH)
                .done();
    }

    /**
     * Stores the outcome and raises the epoch, so that late records of this transaction cannot enter the next.
     *
     * @param nextId the producer id to continue with, when the epochs of the current one are used up
     */
    public Transaction preparedWithEpoch(boolean commit, OptionalLong nextId, short version, long nowMs) {
        return change(prepare(commit), nowMs)
                .producer(raised(), producerEpoch())
                .nextProducerId(nextId.orElse(ProducerIdAndEpoch.NO_ID))
                .startedMs(state.isAtRest() ? nowMs : startedMs)
                .clientVersion(version)
                .done();
    }

    /**
     * Prepares an abort that the client did not ask for, when {@code transaction.version} is below 2. Raises the epoch,
     * so that partitions refuse further records of this producer.
     */
    public Transaction fenced(long nowMs) {
        return change(TransactionState.PREPARE_ABORT, nowMs)
                .producer(raised(), ProducerIdAndEpoch.NO_EPOCH)
                .nextProducerId(ProducerIdAndEpoch.NO_ID)
                .clientVersion(TransactionVersion.KEEPING_EPOCH)
                .done();
    }

    /**
     * The producer with the next epoch. The highest epoch has no next one. It stays as it is, because an abort must
     * succeed even then.
     */
    private ProducerIdAndEpoch raised() {
        short epoch = producerEpoch();
        return epoch == Short.MAX_VALUE ? producer : new ProducerIdAndEpoch(producerId(), (short) (epoch + 1));
    }

    private static TransactionState prepare(boolean commit) {
        return commit ? TransactionState.PREPARE_COMMIT : TransactionState.PREPARE_ABORT;
    }

    /** Ends the transaction, once all partitions have their marker. */
    public Transaction completed(long nowMs) {
        TransactionState complete = state == TransactionState.PREPARE_COMMIT
                ? TransactionState.COMPLETE_COMMIT
                : TransactionState.COMPLETE_ABORT;
        return change(complete, nowMs)
                .producer(afterCompletion(), previous.epoch())
                .nextProducerId(ProducerIdAndEpoch.NO_ID)
                .withoutPartitions()
                .done();
    }

    /** The producer's id and epoch after the transaction is complete. */
    public ProducerIdAndEpoch afterCompletion() {
        boolean goesOnAsAnother =
                TransactionVersion.hasEpochPerTransaction(clientVersion) && nextProducerId != ProducerIdAndEpoch.NO_ID;
        return goesOnAsAnother ? new ProducerIdAndEpoch(nextProducerId, (short) 0) : producer;
    }

    private TransactionChange change(TransactionState next, long nowMs) {
        return new TransactionChange(this, next, nowMs);
    }
}
