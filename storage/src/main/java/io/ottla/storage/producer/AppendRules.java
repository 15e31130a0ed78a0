package io.ottla.storage.producer;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.Sequence;

/**
 * The rules for appends of idempotent and transactional producers. Each method checks one rule, and returns the refusal
 * or null. The table shows the first sequence that a batch must have:
 *
 * <pre>
 *   producer            epoch       first sequence
 *   unknown             from -1     any; 0 from transaction version 2 on
 *   known, no records   same        0
 *   known               same        last + 1
 *   known               higher      0
 *   known               lower       refused: the producer is fenced
 * </pre>
 *
 * <p>An unknown producer may start with any sequence, since retention may have deleted its records and its state
 * (KIP-360). A transaction of version 2 still has to start with 0, since it has an epoch of its own.
 */
final class AppendRules {
    /** From this transaction version on, the end of each transaction raises the producer's epoch (KIP-890). */
    private static final short EPOCH_BUMP_TRANSACTIONS = 2;

    private static final int NO_COORDINATOR_EPOCH = -1;

    private AppendRules() {}

    /** Refuses an epoch that is lower than the latest. That of an unknown producer is -1. */
    static AppendVerdict.Rejected fenced(ProducerState known, ProducerAppend append, TopicPartition partition) {
        short latest = known == null ? RecordBatch.NO_PRODUCER_EPOCH : known.epoch();
        if (append.producerEpoch() < latest) {
            return reject(
                    ErrorCode.INVALID_PRODUCER_EPOCH,
                    append,
                    partition,
                    "its epoch is " + append.producerEpoch() + ", but the latest one is " + latest);
        }
        return null;
    }

    /**
     * Refuses a marker with an old epoch. From transaction version 2 on, the marker's epoch must be higher than the
     * records' epoch. There are two exceptions. A marker may be sent again after the transaction has ended
     * (KAFKA-19999). The highest possible epoch may be used again, because it cannot rise.
     */
    static AppendVerdict.Rejected markerEpoch(
            ProducerState known, ProducerAppend.Marker marker, short transactionVersion, TopicPartition partition) {
        if (known == null || marker.producerEpoch() > known.epoch()) {
            return null;
        }
        if (marker.producerEpoch() == known.epoch()) {
            boolean repeatable = !known.inTransaction() || known.epoch() == Short.MAX_VALUE;
            if (transactionVersion < EPOCH_BUMP_TRANSACTIONS || repeatable) {
                return null;
            }
        }
        return reject(
                ErrorCode.INVALID_PRODUCER_EPOCH,
                marker,
                partition,
                "the marker's epoch is " + marker.producerEpoch() + ", but the latest one is " + known.epoch()
                        + " (transaction version " + transactionVersion + ")");
    }

    /** Refuses a marker from a coordinator that has been replaced. */
    static AppendVerdict.Rejected coordinatorEpoch(
            ProducerState known, ProducerAppend.Marker marker, TopicPartition partition) {
        int latest = known == null ? NO_COORDINATOR_EPOCH : known.coordinatorEpoch();
        if (latest > marker.coordinatorEpoch()) {
            return reject(
                    ErrorCode.TRANSACTION_COORDINATOR_FENCED,
                    marker,
                    partition,
                    "the coordinator's epoch is " + marker.coordinatorEpoch() + ", but the latest one is " + latest);
        }
        return null;
    }

    /** Refuses non-transactional records while the producer has a transaction open. */
    static AppendVerdict.Rejected outsideTransaction(
            ProducerState known, ProducerAppend.Records records, TopicPartition partition) {
        if (known != null && known.inTransaction() && !records.transactional()) {
            return reject(
                    ErrorCode.INVALID_TXN_STATE,
                    records,
                    partition,
                    "the records are not transactional, but a transaction of the producer is open");
        }
        return null;
    }

    /**
     * Refuses records whose first sequence is not the expected one.
     *
     * @param pending the producer's batches that wait for the transaction coordinator; null when there are none
     */
    static AppendVerdict.Rejected sequence(
            ProducerState known,
            ProducerAppend.Records records,
            VerificationTable.Pending pending,
            TopicPartition partition) {
        int first = records.firstSequence();
        if (pending != null && pending.supportsEpochBump() && first != 0 && (known == null || known.isEmpty())) {
            return outOfOrder(records, partition, "the producer is unknown and has to start with 0");
        }
        if (pending != null && first > pending.lowestSequence()) {
            return outOfOrder(
                    records, partition, "the batch with sequence " + pending.lowestSequence() + " comes first");
        }
        if (known == null || known.epoch() == RecordBatch.NO_PRODUCER_EPOCH) {
            return null;
        }
        if (records.producerEpoch() != known.epoch()) {
            return first == 0
                    ? null
                    : outOfOrder(
                            records,
                            partition,
                            "epoch " + records.producerEpoch() + " is new (the latest one is " + known.epoch()
                                    + ") and has to start with 0");
        }
        return Sequence.follows(known.lastSequence(), first)
                ? null
                : outOfOrder(records, partition, "the last sequence is " + known.lastSequence());
    }

    private static AppendVerdict.Rejected outOfOrder(
            ProducerAppend.Records records, TopicPartition partition, String because) {
        return reject(
                ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
                records,
                partition,
                "the records' first sequence is " + records.firstSequence() + ", but " + because);
    }

    private static AppendVerdict.Rejected reject(
            ErrorCode error, ProducerAppend append, TopicPartition partition, String because) {
        return new AppendVerdict.Rejected(
                error,
                "producer " + append.producerId() + " at offset " + append.firstOffset() + " of " + partition + ": "
                        + because);
    }
}
