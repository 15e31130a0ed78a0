/**
 * Connects partitions and transaction coordinators that are on different brokers. Before a partition takes the first
 * batch of a transaction, the coordinator is asked if the transaction includes the partition. When a transaction ends,
 * its coordinator sends a marker to each of its partitions. Brokers send each other the same requests as Kafka's
 * brokers do.
 *
 * <pre>
 *   check before a batch ──► RemoteTransactions ──► coordinator here, or AddPartitionsToTxn to another broker
 *   coordinator's marker ──► RemoteMarkers      ──► partitions here, or WriteTxnMarkers to other brokers
 * </pre>
 */
package io.ottla.broker.coordinator.guard.remote;
