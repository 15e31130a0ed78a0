package io.ottla.broker.coordinator.runtime;

import io.ottla.storage.budget.Account;
import java.util.Collection;
import java.util.List;

/**
 * The state and the rules of a coordinator that takes part in clients' transactions. For example, a transaction can
 * commit the offsets of a group. The events of a transaction stay pending until its marker is in the coordinator's log.
 */
public interface TransactionalMachine<C, E extends CoordinatorEvent, R> extends CoordinatorMachine<C, E, R> {

    /**
     * Notes an event of a transaction, new or replayed. A commit of the transaction applies the event, and an abort
     * drops it.
     */
    void applyPending(long producerId, E event);

    /** Does the same as {@link #admits}, for the events of a transaction. */
    boolean admitsPending(List<E> events, Account account);

    /** Does the same as {@link #keysOf}, for the pending events of a producer. */
    default Collection<String> pendingKeysOf(long producerId) {
        return List.of();
    }

    /** Ends a producer's transaction, which may have no pending events here. */
    void endTransaction(long producerId, boolean committed);
}
