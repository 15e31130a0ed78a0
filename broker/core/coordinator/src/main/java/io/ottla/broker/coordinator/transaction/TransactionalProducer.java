package io.ottla.broker.coordinator.transaction;

/** A producer as named in its request. The coordinator checks if the id and epoch are current. */
public record TransactionalProducer(String transactionalId, long producerId, short producerEpoch) {}
