/**
 * The rules by which consumer groups change: how a member joins, changes its subscription, takes over the partitions
 * assigned to it, and leaves, and how a group is converted from or to the classic protocol.
 *
 * <pre>
 *   ConsumerGroup ──► rule ──► Draft: events, wakes, timers ──► decision
 * </pre>
 *
 * <p>A rule reads the state and changes nothing. It collects its events, wakes and timers in a {@code Draft}, which
 * belongs to a single call. A wake answers a waiting request. The classes for requests and timers in {@code consumer}
 * call the rules, on the coordinator's shard.
 */
package io.ottla.broker.coordinator.group.consumer.change;
