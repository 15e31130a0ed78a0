package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.broker.coordinator.transaction.TransactionCommand.AbortWith;
import io.ottla.broker.coordinator.transaction.state.Transaction;
import io.ottla.broker.coordinator.transaction.state.TransactionBook;
import io.ottla.broker.coordinator.transaction.state.TransactionEvent;
import io.ottla.broker.coordinator.transaction.state.TransactionState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Aborts transactions that are open for longer than their producer's timeout, and fences the producers. Used by
 * {@link TransactionMachine}; changes no state itself.
 */
final class Overdue {
    private final TransactionBook book;
    private final TransactionSettings settings;
    private final Completion completion;

    Overdue(TransactionBook book, TransactionSettings settings, Completion completion) {
        this.book = book;
        this.settings = settings;
        this.completion = completion;
    }

    TimerCommand nextTimer(long nowMs) {
        return new TimerCommand.Set(new TransactionTimer.Overdue(), nowMs + settings.overdueCheckIntervalMs());
    }

    /**
     * Orders the abort of each overdue transaction, by a timer that is due at once. Each abort is a separate decision,
     * because its record may fill a whole batch.
     */
    CoordinatorDecision<TransactionEvent, TransactionAnswer> orderAborts(long nowMs) {
        List<TransactionEvent> events = new ArrayList<>();
        List<TimerCommand> timers = new ArrayList<>();
        for (Transaction transaction : book.unfinished()) {
            if (transaction.state() == TransactionState.ONGOING
                    && book.startedMs(transaction, nowMs).isEmpty()) {
                // The clock was set back. The transaction now begins in the future, so its timeout restarts.
                events.add(new TransactionEvent.TimeoutRestarted(transaction.transactionalId(), nowMs));
            } else if (isOverdue(transaction, nowMs)) {
                timers.add(
                        new TimerCommand.Set(new TransactionTimer.AbortOverdue(transaction.transactionalId()), nowMs));
            }
        }
        timers.add(nextTimer(nowMs));
        return new CoordinatorDecision<>(events, new Outcome.Nothing<>(), List.of(), timers);
    }

    private boolean isOverdue(Transaction transaction, long nowMs) {
        return transaction.state() == TransactionState.ONGOING
                && !transaction.isTwoPhase()
                && nowMs - book.startedMs(transaction, nowMs).orElse(nowMs) > transaction.timeoutMs();
    }

    CoordinatorDecision<TransactionEvent, TransactionAnswer> abort(String transactionalId, long nowMs) {
        return book.find(transactionalId)
                .filter(transaction -> isOverdue(transaction, nowMs))
                .map(transaction -> abort(transaction, OptionalLong.empty(), nowMs))
                .orElseGet(CoordinatorDecision::nothing);
    }

    /**
     * Aborts a transaction whose producer id has no epochs left. The command has a fresh id for the producer. Does
     * nothing if the transaction has ended meanwhile.
     */
    CoordinatorDecision<TransactionEvent, TransactionAnswer> abort(AbortWith command, long nowMs) {
        return book.find(command.transactionalId())
                .filter(transaction -> transaction.producer().equals(command.producer()))
                .filter(transaction -> isOverdue(transaction, nowMs))
                .map(transaction -> abort(transaction, OptionalLong.of(command.freshProducerId()), nowMs))
                .orElseGet(CoordinatorDecision::nothing);
    }

    private CoordinatorDecision<TransactionEvent, TransactionAnswer> abort(
            Transaction transaction, OptionalLong freshProducerId, long nowMs) {
        Optional<Transaction> aborted = ForcedAbort.abort(transaction, book.version(), freshProducerId, nowMs);
        if (aborted.isPresent()) {
            return completion.begin(aborted.get(), new Outcome.Nothing<>(), nowMs);
        }
        return CoordinatorDecision.<TransactionEvent, TransactionAnswer>nothing()
                .withEffects(List.of(
                        new TransactionEffect.FetchProducerId(transaction.transactionalId(), transaction.producer())));
    }
}
