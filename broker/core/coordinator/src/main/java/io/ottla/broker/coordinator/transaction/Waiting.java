package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.broker.coordinator.runtime.Wake;
import io.ottla.broker.coordinator.transaction.state.TransactionBook;
import io.ottla.broker.coordinator.transaction.state.TransactionEvent;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Lets requests wait until the producer's last transaction is completed. The client gets the answer to EndTxn before
 * all markers are written. So the first request of its next transaction can come too early. The markers rarely take
 * long, so waiting saves the client a retry. Used by {@link TransactionMachine}; changes no state itself.
 */
final class Waiting {
    private final TransactionBook book;
    private final TransactionSettings settings;

    Waiting(TransactionBook book, TransactionSettings settings) {
        this.book = book;
        this.settings = settings;
    }

    /**
     * Lets a request wait until the producer's last transaction is completed.
     *
     * @param waiterKey identifies the waiting request; if empty, the request is refused instead, and the client retries
     */
    CoordinatorDecision<TransactionEvent, TransactionAnswer> begin(
            String transactionalId, Optional<String> waiterKey, long nowMs) {
        return waiterKey
                .map(key -> new CoordinatorDecision<TransactionEvent, TransactionAnswer>(
                        List.of(new TransactionEvent.WaitBegun(transactionalId, key)),
                        new Outcome.Park<>(key),
                        List.of(),
                        List.of(new TimerCommand.Set(
                                new TransactionTimer.WaitTimeout(transactionalId, key), nowMs + settings.waitMaxMs()))))
                .orElseGet(() -> CoordinatorDecision.reject(ErrorCode.CONCURRENT_TRANSACTIONS));
    }

    /** Wakes all requests that wait for this transaction. {@link TransactionCoordinators} then sends them again. */
    List<Wake<TransactionAnswer>> wakes(String transactionalId) {
        return keys(transactionalId).stream()
                .map(key -> new Wake<TransactionAnswer>(key, new TransactionAnswer.WaitOver()))
                .toList();
    }

    /** Cancels the timeouts of all requests that wait for this transaction. */
    List<TimerCommand> cancellations(String transactionalId) {
        return keys(transactionalId).stream()
                .<TimerCommand>map(
                        key -> new TimerCommand.Cancel(new TransactionTimer.WaitTimeout(transactionalId, key)))
                .toList();
    }

    private SortedSet<String> keys(String transactionalId) {
        return book.waiterKeys(transactionalId);
    }

    CoordinatorDecision<TransactionEvent, TransactionAnswer> giveUp(TransactionTimer.WaitTimeout timer) {
        if (!keys(timer.transactionalId()).contains(timer.waiterKey())) {
            return CoordinatorDecision.nothing();
        }
        return new CoordinatorDecision<>(
                List.of(new TransactionEvent.WaitEnded(timer.transactionalId(), timer.waiterKey())),
                new Outcome.Nothing<>(),
                List.of(new Wake<>(timer.waiterKey(), new TransactionAnswer.WaitTimedOut())),
                List.of());
    }
}
