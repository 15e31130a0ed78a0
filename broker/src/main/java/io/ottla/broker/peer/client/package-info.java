/**
 * The client inside the broker, for threads that may wait for an answer.
 *
 * <pre>
 *   PartitionReads ──► BrokerCalls ─┬─ ClusterClient ──► BrokerConnection   as a user, at a listener for clients
 *                                   └─ NodeClient ─────► PeerCalls          as this node, at the listener for brokers
 * </pre>
 */
package io.ottla.broker.peer.client;
