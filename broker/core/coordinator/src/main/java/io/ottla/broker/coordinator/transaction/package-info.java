/**
 * Transaction coordinators (KIP-98, KIP-360, KIP-890). A coordinator stores the transactional ids of one partition of
 * {@code __transaction_state}, and decides on their requests. When a transaction ends, the coordinator sends a marker
 * to each partition of the transaction.
 *
 * <p>{@link io.ottla.broker.coordinator.transaction.TransactionCoordinators} is the way in, from any thread.
 * {@link io.ottla.broker.coordinator.transaction.TransactionMachine} passes each request to the class that decides on
 * it, for example {@code ProducerInitialisation}. All state of transactions is in the package {@code state}.
 */
package io.ottla.broker.coordinator.transaction;
