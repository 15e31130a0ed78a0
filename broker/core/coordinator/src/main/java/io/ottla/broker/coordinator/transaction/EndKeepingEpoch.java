package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.transaction.TransactionCommand.EndTransaction;
import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.broker.coordinator.transaction.state.Transaction;
import io.ottla.broker.coordinator.transaction.state.TransactionEvent;
import io.ottla.wire.api.ErrorCode;
import java.util.List;

/**
 * Decides on EndTxn, versions 0 to 4, whose clients keep their epoch from one transaction to the next. A client may
 * repeat a request whose answer was lost. The repetition succeeds if the transaction has ended in the requested way.
 * Used by {@link TransactionMachine}; changes no state itself.
 */
final class EndKeepingEpoch {
    private final Completion completion;

    EndKeepingEpoch(Completion completion) {
        this.completion = completion;
    }

    CoordinatorDecision<TransactionEvent, TransactionAnswer> decide(
            Transaction transaction, EndTransaction request, long nowMs) {
        if (request.producer().producerId() != transaction.producerId()) {
            return CoordinatorDecision.reject(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
        }
        if (request.producer().producerEpoch() != transaction.producerEpoch()) {
            return CoordinatorDecision.reject(ErrorCode.PRODUCER_FENCED);
        }
        return switch (transaction.state()) {
            case ONGOING -> completion.begin(transaction.prepared(request.commit(), nowMs), ended(), nowMs);
            case PREPARE_COMMIT, PREPARE_ABORT -> CoordinatorDecision.reject(ErrorCode.CONCURRENT_TRANSACTIONS);
            case COMPLETE_COMMIT -> repeated(request.commit());
            case COMPLETE_ABORT -> repeated(!request.commit());
            case EMPTY -> CoordinatorDecision.reject(ErrorCode.INVALID_TXN_STATE);
            case DEAD, PREPARE_EPOCH_FENCE ->
                throw new IllegalStateException("EndTxn found an unexpected state: " + transaction);
        };
    }

    private static CoordinatorDecision<TransactionEvent, TransactionAnswer> repeated(boolean sameOutcome) {
        return sameOutcome
                ? new CoordinatorDecision<>(List.of(), ended(), List.of(), List.of())
                : CoordinatorDecision.reject(ErrorCode.INVALID_TXN_STATE);
    }

    private static Outcome<TransactionAnswer> ended() {
        return new Outcome.Reply<>(new TransactionAnswer.Ended(ProducerIdAndEpoch.NONE));
    }
}
