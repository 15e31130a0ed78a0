/**
 * The messages between this node and the other members of the controller quorum. This package turns the messages of
 * {@link io.ottla.controller.raft.RaftCore}, the core of the quorum, into Kafka's requests and responses, and back:
 *
 * <pre>
 *   request to another node   core ──► QuorumConnections.send ──► peer.Peers ──► answer or failure ──► core
 *   request of another node   api.vote and others ──► InboundRequests ──► core
 *                             core ──► QuorumConnections.send ──► InboundRequests ──► response
 *   request to change voters  api.addraftvoter and others ──► InboundRequests ──► controller ──► response
 * </pre>
 *
 * <p>Connections and waiting requests belong to one event loop. This event loop must not run shards, which read and
 * write the logs of partitions. A slow disk would delay the quorum's messages, and could cause an election.
 *
 * <p>{@link io.ottla.broker.control.quorum.BrokerWatch} asks the controller to fence brokers whose process has ended.
 */
package io.ottla.broker.control.quorum;
