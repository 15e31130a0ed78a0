package io.ottla.broker.coordinator.group.consumer.assignor;

import io.ottla.broker.coordinator.group.part.PartitionSet;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * The input of an assignor. Immutable.
 *
 * @param members the group's members, without duplicates
 * @param partitionCounts the number of partitions of each subscribed topic
 */
public record AssignmentProblem(List<Member> members, SortedMap<Uuid, Integer> partitionCounts) {

    /**
     * @param topics the existing topics that the member subscribes to
     * @param former the member's previous assignment
     */
    public record Member(String memberId, Optional<String> instanceId, SortedSet<Uuid> topics, PartitionSet former) {}

    /** Tells if all members subscribe to the same topics. */
    boolean isHomogeneous() {
        SortedSet<Uuid> first = members.getFirst().topics();
        return members.stream()
                .allMatch(member -> member.topics() == first || member.topics().equals(first));
    }
}
