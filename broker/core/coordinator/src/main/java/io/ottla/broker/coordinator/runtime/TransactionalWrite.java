package io.ottla.broker.coordinator.runtime;

/**
 * The transaction that a command's events are part of. For example, offsets can be committed in a transaction.
 *
 * @param ticket proves that the transaction was verified ({@link io.ottla.storage.producer.Verification})
 */
public record TransactionalWrite(long producerId, short producerEpoch, long ticket) {}
