package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.broker.coordinator.transaction.state.Transaction;
import io.ottla.broker.coordinator.transaction.state.TransactionBook;
import io.ottla.broker.coordinator.transaction.state.TransactionEvent;
import io.ottla.wire.api.ErrorCode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Decides on the requests of leaders that have a transaction open for long. Used by {@link TransactionMachine}; changes
 * no state itself.
 */
final class Disowning {

    private final TransactionBook book;
    private final Completion completion;

    Disowning(TransactionBook book, Completion completion) {
        this.book = book;
        this.completion = completion;
    }

    /** Finds the transactional ids whose present, previous or next producer id is one of these. */
    CoordinatorDecision<TransactionEvent, TransactionAnswer> find(Set<Long> producerIds) {
        Map<Long, Transaction> found = new HashMap<>();
        for (Transaction transaction : book.all()) {
            for (long id :
                    new long[] {transaction.producerId(), transaction.previous().id(), transaction.nextProducerId()}) {
                if (id != ProducerIdAndEpoch.NO_ID && producerIds.contains(id)) {
                    found.put(id, transaction);
                }
            }
        }
        return CoordinatorDecision.reply(new TransactionAnswer.ProducersFound(found));
    }

    /**
     * Makes sure that a producer can commit nothing more in an epoch. If the coordinator has lost records, its own epoch
     * may be lower. It then skips ahead, or the producer's epoch would become valid again.
     */
    CoordinatorDecision<TransactionEvent, TransactionAnswer> disown(TransactionCommand.Disown request, long nowMs) {
        Optional<Transaction> known = book.find(request.transactionalId());
        if (known.isEmpty()) {
            return CoordinatorDecision.reject(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
        }
        Transaction transaction = known.get();
        if (transaction.claims(request.producer(), request.partition())) {
            return CoordinatorDecision.reject(ErrorCode.CONCURRENT_TRANSACTIONS);
        }
        TransactionAnswer over = new TransactionAnswer.Ended(ProducerIdAndEpoch.NONE);
        if (transaction.hasFenced(request.producer())) {
            return CoordinatorDecision.reply(over);
        }
        if (transaction.state().isPreparing()) {
            return CoordinatorDecision.reject(ErrorCode.CONCURRENT_TRANSACTIONS);
        }
        Transaction caughtUp = transaction.heldBy(request.producer());
        Transaction aborted = ForcedAbort.abort(caughtUp, book.version(), OptionalLong.empty(), nowMs)
                .orElseGet(() -> caughtUp.fenced(nowMs));
        return completion.begin(aborted, new Outcome.Reply<>(over), nowMs);
    }
}
