package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.broker.coordinator.transaction.state.Transaction;
import io.ottla.broker.coordinator.transaction.state.TransactionBook;
import io.ottla.broker.coordinator.transaction.state.TransactionEvent;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides which transactional ids are removed: those that have not been used for
 * {@code transactional.id.expiration.ms} and have no open transaction. Used by {@link TransactionMachine}; changes no
 * state itself.
 */
final class IdExpiry {
    /** Limits the work of one turn, so that requests are served in between. */
    private static final int IDS_AT_ONCE_MAX = 500;

    private final TransactionBook book;
    private final TransactionSettings settings;

    IdExpiry(TransactionBook book, TransactionSettings settings) {
        this.book = book;
        this.settings = settings;
    }

    TimerCommand nextTimer(long nowMs) {
        return new TimerCommand.Set(new TransactionTimer.Expiry(""), nowMs + settings.expiryCheckIntervalMs());
    }

    /** Looks at up to {@link #IDS_AT_ONCE_MAX} ids. If there are more, the timer fires again at once. */
    CoordinatorDecision<TransactionEvent, TransactionAnswer> removeExpired(String fromId, long nowMs, long expiryMs) {
        List<TransactionEvent> expired = new ArrayList<>();
        int visited = 0;
        for (Transaction transaction : book.from(fromId)) {
            String id = transaction.transactionalId();
            if (visited == IDS_AT_ONCE_MAX) {
                return decision(expired, new TimerCommand.Set(new TransactionTimer.Expiry(id), nowMs));
            }
            visited++;
            if (isExpired(transaction, expiryMs)) {
                expired.add(new TransactionEvent.Expired(id));
            }
        }
        return decision(expired, nextTimer(nowMs));
    }

    private boolean isExpired(Transaction transaction, long expiryMs) {
        return transaction.state().isAtRest() && transaction.updatedMs() <= expiryMs - settings.idExpirationMs();
    }

    private static CoordinatorDecision<TransactionEvent, TransactionAnswer> decision(
            List<TransactionEvent> events, TimerCommand next) {
        return new CoordinatorDecision<TransactionEvent, TransactionAnswer>(
                        events, new Outcome.Nothing<>(), List.of(), List.of(next))
                .divisible();
    }
}
