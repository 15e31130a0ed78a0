package io.ottla.broker.coordinator.group.part;

/** An offset that a group has committed in a topic, for an undelete of that topic. */
public record FormerOffset(String groupId, int partition, long offset, String metadata) {}
