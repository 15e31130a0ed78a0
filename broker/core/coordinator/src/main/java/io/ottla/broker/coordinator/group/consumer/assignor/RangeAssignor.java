package io.ottla.broker.coordinator.group.consumer.assignor;

import io.ottla.broker.coordinator.group.part.PartitionSet;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Assigns a range of each topic's partitions to each subscriber. If the partitions do not divide evenly, the first
 * members get one partition more.
 *
 * <p>Members have the same order for every topic. For example, two members share two topics of four partitions each.
 * The first member gets partitions 0 and 1 of both topics, and can join their records.
 *
 * <p>Static members come first, sorted by instance id, so that they get the same partitions after a restart.
 */
public final class RangeAssignor implements Assignor {
    public static final String NAME = "range";
    static final String KAFKA_CLASS = "org.apache.kafka.coordinator.group.assignor.RangeAssignor";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Map<String, PartitionSet> assign(AssignmentProblem problem) {
        List<AssignmentProblem.Member> members = new ArrayList<>(problem.members());
        members.sort(Comparator.comparing(
                        (AssignmentProblem.Member member) -> member.instanceId().isEmpty())
                .thenComparing(member -> member.instanceId().orElse(""))
                .thenComparing(AssignmentProblem.Member::memberId));
        Map<Uuid, Ranges> rangesByTopic = new HashMap<>();
        for (AssignmentProblem.Member member : members) {
            for (Uuid topic : member.topics()) {
                rangesByTopic.computeIfAbsent(topic, absent -> new Ranges()).membersLeft++;
            }
        }
        rangesByTopic.forEach(
                (topic, ranges) -> ranges.end = problem.partitionCounts().get(topic));
        Map<String, PartitionSet> assigned = new TreeMap<>();
        for (AssignmentProblem.Member member : members) {
            PartitionSet.Builder partitions = new PartitionSet.Builder();
            for (Uuid topic : member.topics()) {
                rangesByTopic.get(topic).cutInto(partitions, topic);
            }
            assigned.put(member.memberId(), partitions.build());
        }
        return assigned;
    }

    /** The remaining partitions and members of a topic. */
    private static final class Ranges {
        private int start;
        private int end;
        private int membersLeft;

        /** Gives the next member its share, rounded up. */
        void cutInto(PartitionSet.Builder partitions, Uuid topic) {
            int share = Math.ceilDiv(end - start, membersLeft);
            for (int partition = start; partition < start + share; partition++) {
                partitions.add(topic, partition);
            }
            start += share;
            membersLeft--;
        }
    }
}
