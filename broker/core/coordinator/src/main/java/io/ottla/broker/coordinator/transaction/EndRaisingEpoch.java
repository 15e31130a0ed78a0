package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.transaction.TransactionCommand.EndTransaction;
import io.ottla.broker.coordinator.transaction.state.Transaction;
import io.ottla.broker.coordinator.transaction.state.TransactionEvent;
import io.ottla.broker.coordinator.transaction.state.TransactionState;
import io.ottla.wire.api.ErrorCode;
import java.util.OptionalLong;

/**
 * EndTxn from version 5 on, for clients that get a new epoch for each transaction (KIP-890). A client that missed the
 * answer repeats its request, with the previous epoch. The table shows the answers. "Same" is the earlier answer again.
 * "Raised" is a new epoch. "Fenced" and "invalid" are errors. Used by {@link TransactionMachine}; changes no state
 * itself.
 *
 * <pre>
 *                     abort                  commit
 *   epoch        previous  current      previous  current
 *   ONGOING      fenced    raised       fenced    raised
 *   EMPTY        fenced    raised       fenced    invalid
 *   COMPLETE_    same      raised       fenced    invalid
 *     ABORT
 *   COMPLETE_    invalid   raised       same      invalid
 *     COMMIT
 * </pre>
 *
 * <p>An abort raises the epoch even without a transaction. Records that the client sent before may arrive later. They
 * are then refused, since they have the old epoch.
 *
 * <p>A commit that finds an abort in its place has come after the transaction's timeout, or after another producer.
 * Applications recover from being fenced, but not from an invalid state (KAFKA-20785).
 */
final class EndRaisingEpoch {
    private static final short LAST_EPOCH_OF_PRODUCERS = Short.MAX_VALUE - 1;

    private final Completion completion;

    EndRaisingEpoch(Completion completion) {
        this.completion = completion;
    }

    CoordinatorDecision<TransactionEvent, TransactionAnswer> decide(
            Transaction transaction, EndTransaction request, long nowMs) {
        if (transaction.state().isPreparing()) {
            // This check comes first, because the client may already use its next producer id. The checks below know
            // this id only after the transaction is complete.
            return CoordinatorDecision.reject(ErrorCode.CONCURRENT_TRANSACTIONS);
        }
        TransactionalProducer producer = request.producer();
        boolean repeatsOnOldId = isRepetitionOnOldId(producer, transaction);
        if (producer.producerId() != transaction.producerId() && !repeatsOnOldId) {
            return CoordinatorDecision.reject(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
        }
        if (producer.producerEpoch() == transaction.producerEpoch() && !repeatsOnOldId) {
            return end(transaction, request, nowMs);
        }
        boolean repeats = repeatsOnOldId || transaction.producerEpoch() == producer.producerEpoch() + 1;
        return switch (transaction.state()) {
            case COMPLETE_COMMIT -> repeats ? afterCommit(request, transaction) : fenced();
            case COMPLETE_ABORT -> repeats && !request.commit() ? repeated(transaction) : fenced();
            case EMPTY, ONGOING -> fenced();
            case PREPARE_COMMIT, PREPARE_ABORT, DEAD, PREPARE_EPOCH_FENCE ->
                throw new IllegalStateException("EndTxn found an unexpected state: " + transaction);
        };
    }

    /**
     * Tells if a request repeats the EndTxn whose answer had a new producer id. The client missed that answer, so it
     * still uses the old id with its last epoch.
     */
    private static boolean isRepetitionOnOldId(TransactionalProducer producer, Transaction transaction) {
        return producer.producerId() == transaction.previous().id()
                && producer.producerEpoch() == LAST_EPOCH_OF_PRODUCERS
                && transaction.producerEpoch() == 0;
    }

    private CoordinatorDecision<TransactionEvent, TransactionAnswer> end(
            Transaction transaction, EndTransaction request, long nowMs) {
        boolean mayEnd = transaction.state() == TransactionState.ONGOING || !request.commit();
        if (!mayEnd) {
            return CoordinatorDecision.reject(ErrorCode.INVALID_TXN_STATE);
        }
        if (transaction.isEpochExhausted() && request.freshProducerId().isEmpty()) {
            return CoordinatorDecision.reply(new TransactionAnswer.ProducerIdNeeded());
        }
        OptionalLong nextId = transaction.isEpochExhausted() ? request.freshProducerId() : OptionalLong.empty();
        Transaction prepared = transaction.preparedWithEpoch(request.commit(), nextId, request.clientVersion(), nowMs);
        return completion.begin(
                prepared, new Outcome.Reply<>(new TransactionAnswer.Ended(prepared.afterCompletion())), nowMs);
    }

    private static CoordinatorDecision<TransactionEvent, TransactionAnswer> afterCommit(
            EndTransaction request, Transaction transaction) {
        return request.commit() ? repeated(transaction) : CoordinatorDecision.reject(ErrorCode.INVALID_TXN_STATE);
    }

    private static CoordinatorDecision<TransactionEvent, TransactionAnswer> repeated(Transaction transaction) {
        return CoordinatorDecision.reply(new TransactionAnswer.Ended(transaction.producer()));
    }

    private static CoordinatorDecision<TransactionEvent, TransactionAnswer> fenced() {
        return CoordinatorDecision.reject(ErrorCode.PRODUCER_FENCED);
    }
}
