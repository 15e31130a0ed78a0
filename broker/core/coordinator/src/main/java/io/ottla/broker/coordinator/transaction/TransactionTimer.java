package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.runtime.TimerCommand;

/** The timers of a transaction coordinator. */
sealed interface TransactionTimer extends TimerCommand.Key {
    /** Looks for open transactions whose timeout has passed. */
    record Overdue() implements TransactionTimer {}

    /**
     * Aborts an open transaction whose timeout has passed. Each transaction has its own timer, because all records for
     * one timer must fit into one batch. The record of an abort lists the transaction's partitions, and may fill a
     * batch alone.
     */
    record AbortOverdue(String transactionalId) implements TransactionTimer {}

    /** Removes transactional ids that were not used for a long time, from {@code fromId} on. */
    record Expiry(String fromId) implements TransactionTimer {}

    /** Sends a transaction's marker again to the partitions that have not confirmed it. */
    record RepeatMarkers(String transactionalId) implements TransactionTimer {}

    /** Refuses a request that has waited too long for the producer's last transaction to complete. */
    record WaitTimeout(String transactionalId, String waiterKey) implements TransactionTimer {}
}
