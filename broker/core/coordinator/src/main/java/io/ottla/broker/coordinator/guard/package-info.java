/**
 * Transactions as partitions see them (KIP-98, KIP-890). {@link io.ottla.broker.coordinator.guard.TransactionGuards} admit a
 * record only if the producer's transaction includes the partition, unless the configuration turns this check off.
 * {@link io.ottla.broker.coordinator.guard.Markers} end the transaction in the partition.
 *
 * <p>The first batch of a transaction in a partition waits until the coordinator has confirmed that the transaction
 * includes the partition. The guards then pass the batch on with a ticket. The partition refuses a first batch without
 * a ticket.
 *
 * <pre>
 *   Produce, TxnOffsetCommit ──► TransactionGuards ──verify or add──► coordinator
 *                                       │ ticket                          │
 *                                       ▼                                 ▼
 *                                 partition's log ◄──────marker──────── Markers
 * </pre>
 */
package io.ottla.broker.coordinator.guard;
