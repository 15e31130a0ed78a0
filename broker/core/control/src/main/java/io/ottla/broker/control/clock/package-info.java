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
 *
 * <p>While its clock differs from the majority's by over 30 s, a broker expires all data by the earlier of the two
 * times. It stamps records and offsets with the majority's time, or else with the later time, since an early stamp
 * expires early on all replicas. Authentication and new delegation tokens go by the machine's clock.
 *
 * <p>A broker without witnesses accepts a jump after a wait. The file {@code ottla-clock} has the time waited so far,
 * so short runs add up. The broker marks the time that it tells during this wait. If all told times are marked and
 * agree with its own, they may come from one machine's clock, so the broker goes on waiting.
 */
package io.ottla.broker.control.clock;
