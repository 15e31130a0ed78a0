/**
 * The state of consumer groups: members, subscriptions, assignments and settings. Each coordinator has one
 * {@link io.ottla.broker.coordinator.group.consumer.state.ConsumerGroups}. Only {@code ConsumerGroups.apply} changes a
 * group. It takes new events, and the events of the log when the coordinator starts.
 *
 * <p>The packages {@code consumer} and {@code consumer.change} read the state to decide on requests. They do so on the
 * {@link io.ottla.broker.shard.Shard} that runs the coordinator. This package uses neither of them.
 */
package io.ottla.broker.coordinator.group.consumer.state;
