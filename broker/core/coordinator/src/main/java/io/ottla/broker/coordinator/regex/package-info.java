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
 */
package io.ottla.broker.coordinator.regex;
