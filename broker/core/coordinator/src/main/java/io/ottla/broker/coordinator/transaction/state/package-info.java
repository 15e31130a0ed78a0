/**
 * The state of transactional ids, and the events that change this state. Each transaction coordinator owns a
 * {@link io.ottla.broker.coordinator.transaction.state.TransactionBook}, which holds the current state. Only
 * {@code TransactionBook.apply} changes the state, both live and when the log is replayed.
 */
package io.ottla.broker.coordinator.transaction.state;
