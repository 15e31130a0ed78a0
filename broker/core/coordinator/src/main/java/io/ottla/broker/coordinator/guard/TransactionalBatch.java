package io.ottla.broker.coordinator.guard;

import io.ottla.broker.coordinator.transaction.TransactionalProducer;

/**
 * A batch that a client wants to write as part of a transaction: its own records, or a group's offsets.
 *
 * @param firstSequence the sequence number of the first record; {@code RecordBatch.NO_SEQUENCE} for offsets
 */
public record TransactionalBatch(TransactionalProducer producer, int firstSequence, ClientProtocol protocol) {}
