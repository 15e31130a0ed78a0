/**
 * Assigns partitions to the members of consumer groups. An assignor always gives the same result for the same members,
 * topics and former assignment. It ignores racks, like Kafka's assignors since 4.0.
 */
package io.ottla.broker.coordinator.group.consumer.assignor;
