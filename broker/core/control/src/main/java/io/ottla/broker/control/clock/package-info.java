/**
 * Decides which time a broker may delete by. A clock that runs ahead would make all data look old, and one that is behind
 * would stamp new data as old.
 *
 * <pre>
 *   other brokers ──clocks──► Witnesses ──Testimony──► ClockJudge ──TrustedTime──► ClockWatch ──► each turn of a shard
 * </pre>
 *
 * <p>All clocks are described by their offset from this machine's steady clock. So a trusted time goes on between two
 * comparisons, and each use notices a jump of the machine's clock by itself.
 */
package io.ottla.broker.control.clock;
