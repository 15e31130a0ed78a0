/**
 * Copies partitions from their leaders on other brokers.
 *
 * <pre>
 *   PartitionTable ──changed partitions──► ShardFollower ──► LeaderFetcher, one for each leader
 *                                                               │ FetchRequest: where each log ends (LeaderSession)
 *                                                               ▼
 *                                                            LeaderConnections ──► leader
 *                                                               │ FetchResponse
 *                                                               ▼
 *                                                            LogCopier: append, or cut off what the leader lacks
 * </pre>
 *
 * <p>Each {@link io.ottla.broker.shard.Shard} copies its own partitions. It appends all batches of an answer before it
 * sends the next request, because that request tells the leader that this broker has the batches.
 */
package io.ottla.broker.data.follow;
