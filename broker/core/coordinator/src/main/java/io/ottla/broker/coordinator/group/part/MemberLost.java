package io.ottla.broker.coordinator.group.part;

import io.ottla.storage.TopicPartition;
import java.util.List;

/** A member has left, timed out or been replaced while it had these partitions. They need not exist. */
public record MemberLost(String groupId, List<TopicPartition> partitions, long atMs) implements GroupEvent.Volatile {}
