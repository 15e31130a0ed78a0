/**
 * Compiles and matches the regular expressions of clients, on a thread that does nothing else. One expression can take
 * seconds for the names of a cluster, so no shard and no I/O loop does this work.
 *
 * <pre>
 *   ConsumerGroupHeartbeat: is it valid? ──┐
 *   a group's coordinator: which topics? ──┼─► RegexSearch ──► RegexQueue ──► result, on the queue's thread
 *   ListTransactions: which ids? ──────────┘
 * </pre>
 *
 * <p>Work is counted in steps, and never by a clock. So a simulation takes the same course in each run.
 *
 * <p>A heartbeat with an expression goes to its coordinator once the expression is compiled. The coordinator responds,
 * and then asks for a search of all topics. A later heartbeat gets the partitions. Only heartbeats cause searches, also
 * after a topic is created. A single match cannot be interrupted, so a client that overruns its turn sits out the next
 * turns. A request that loses its place in the queue gets {@code COORDINATOR_LOAD_IN_PROGRESS}, which clients retry.
 */
package io.ottla.broker.coordinator.regex;
