package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.transaction.TransactionCommand.InitialiseProducer;
import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.broker.coordinator.transaction.state.Transaction;
import io.ottla.broker.coordinator.transaction.state.TransactionBook;
import io.ottla.broker.coordinator.transaction.state.TransactionEvent;
import io.ottla.broker.coordinator.transaction.state.TransactionState;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Optional;

/**
 * Decides on InitProducerId requests with a transactional id. A new producer gets a higher epoch, and so fences the
 * previous producer. When the epochs are used up, the new producer gets a new id.
 *
 * <p>After an error, a producer may go on by naming its old id and epoch (KIP-360). It is refused if another producer
 * has taken its place.
 *
 * <p>Used by {@link TransactionMachine}. Changes no state itself.
 */
final class ProducerInitialisation {
    private final TransactionBook book;
    private final TransactionSettings settings;
    private final Completion completion;

    ProducerInitialisation(TransactionBook book, TransactionSettings settings, Completion completion) {
        this.book = book;
        this.settings = settings;
        this.completion = completion;
    }

    CoordinatorDecision<TransactionEvent, TransactionAnswer> decide(InitialiseProducer request, long nowMs) {
        if (request.timeoutMs() <= 0 || request.timeoutMs() > settings.timeoutMaxMs()) {
            return CoordinatorDecision.reject(ErrorCode.INVALID_TRANSACTION_TIMEOUT);
        }
        Optional<Transaction> known = book.find(request.transactionalId());
        if (known.isEmpty()) {
            return request.freshProducerId().isEmpty()
                    ? CoordinatorDecision.reply(new TransactionAnswer.ProducerIdNeeded())
                    : raiseEpoch(
                            Transaction.unused(
                                    request.transactionalId(),
                                    request.freshProducerId().getAsLong(),
                                    request.timeoutMs(),
                                    nowMs),
                            request,
                            nowMs);
        }
        Transaction transaction = known.get();
        if (transaction.state().isPreparing()) {
            return CoordinatorDecision.reject(ErrorCode.CONCURRENT_TRANSACTIONS);
        }
        if (!request.expected().map(expected -> isKnown(expected, transaction)).orElse(true)) {
            return CoordinatorDecision.reject(ErrorCode.PRODUCER_FENCED);
        }
        if (transaction.state() == TransactionState.ONGOING) {
            return abortFirst(transaction, request, nowMs);
        }
        boolean isLatest = request.expected()
                .map(expected -> expected.epoch() == transaction.producerEpoch())
                .orElse(true);
        return transaction.isEpochExhausted() && isLatest
                ? takeFreshId(transaction, request, nowMs)
                : raiseEpoch(transaction, request, nowMs);
    }

    /**
     * Tells if the expected producer id belongs to the transactional id. A producer that has not received its new id
     * still names the previous one, whose epochs are used up.
     */
    private static boolean isKnown(ProducerIdAndEpoch expected, Transaction transaction) {
        return transaction.producerEpoch() == ProducerIdAndEpoch.NO_EPOCH
                || expected.id() == transaction.producerId()
                || (expected.id() == transaction.previous().id() && ProducerIdAndEpoch.isExhausted(expected.epoch()));
    }

    /**
     * Aborts the open transaction, which also raises the epoch. The producer must repeat its request. As in Kafka, even
     * a producer with an outdated epoch aborts the transaction, and is fenced only when it repeats the request.
     */
    private CoordinatorDecision<TransactionEvent, TransactionAnswer> abortFirst(
            Transaction transaction, InitialiseProducer request, long nowMs) {
        return ForcedAbort.abort(transaction, book.version(), request.freshProducerId(), nowMs)
                .map(aborted ->
                        completion.begin(aborted, new Outcome.Reject<>(ErrorCode.CONCURRENT_TRANSACTIONS), nowMs))
                .orElseGet(() -> CoordinatorDecision.reply(new TransactionAnswer.ProducerIdNeeded()));
    }

    private CoordinatorDecision<TransactionEvent, TransactionAnswer> takeFreshId(
            Transaction transaction, InitialiseProducer request, long nowMs) {
        if (request.freshProducerId().isEmpty()) {
            return CoordinatorDecision.reply(new TransactionAnswer.ProducerIdNeeded());
        }
        short lastEpoch = request.expected().isPresent() ? transaction.producerEpoch() : ProducerIdAndEpoch.NO_EPOCH;
        return initialised(transaction.initialised(
                new ProducerIdAndEpoch(request.freshProducerId().getAsLong(), (short) 0),
                lastEpoch,
                request.timeoutMs(),
                nowMs));
    }

    private CoordinatorDecision<TransactionEvent, TransactionAnswer> raiseEpoch(
            Transaction transaction, InitialiseProducer request, long nowMs) {
        short current = transaction.producerEpoch();
        ProducerIdAndEpoch raised = new ProducerIdAndEpoch(transaction.producerId(), (short) (current + 1));
        if (request.expected().isEmpty()) {
            return initialised(
                    transaction.initialised(raised, ProducerIdAndEpoch.NO_EPOCH, request.timeoutMs(), nowMs));
        }
        short expected = request.expected().get().epoch();
        if (current == ProducerIdAndEpoch.NO_EPOCH || expected == current) {
            return initialised(transaction.initialised(raised, current, request.timeoutMs(), nowMs));
        }
        if (expected == transaction.previous().epoch()) {
            // An earlier request of this producer raised the epoch, but the producer does not know the new one.
            return initialised(transaction.initialised(
                    transaction.producer(), transaction.previous().epoch(), request.timeoutMs(), nowMs));
        }
        return CoordinatorDecision.reject(ErrorCode.PRODUCER_FENCED);
    }

    private CoordinatorDecision<TransactionEvent, TransactionAnswer> initialised(Transaction now) {
        return CoordinatorDecision.reply(
                List.of(new TransactionEvent.Changed(now, book.version())),
                new TransactionAnswer.Initialised(now.producer()));
    }
}
