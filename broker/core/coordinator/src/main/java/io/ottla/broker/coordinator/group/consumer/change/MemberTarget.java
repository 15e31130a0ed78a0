package io.ottla.broker.coordinator.group.consumer.change;

import io.ottla.broker.coordinator.group.part.PartitionSet;

/**
 * The partitions that a member should have. Immutable.
 *
 * @param epoch the group's epoch for which they were computed
 */
record MemberTarget(int epoch, PartitionSet partitions) {}
