package io.ottla.broker.coordinator.group.consumer.change;

import io.ottla.broker.coordinator.group.consumer.assignor.AssignmentProblem;
import io.ottla.broker.coordinator.group.consumer.assignor.Assignor;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroup;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerMember;
import io.ottla.broker.coordinator.group.consumer.state.MemberMetadata;
import io.ottla.broker.coordinator.group.consumer.state.Subscriptions;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.PartitionSet;
import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.storage.Invariant;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The partitions that each member of a group should have. Does not change once it is computed.
 *
 * @param events the changed targets and the new epoch, for the coordinator's log
 */
public record TargetAssignment(int epoch, Map<String, PartitionSet> targets, List<GroupEvent> events) {

    /** Computes the target of a group in which one member was changed or added. */
    static TargetAssignment compute(
            ConsumerGroup group, int epoch, MemberChange change, Assignor assignor, TopicsView topics, long nowMs) {
        TreeMap<String, ConsumerMember> members = new TreeMap<>();
        group.members().forEach(member -> members.put(member.memberId(), member));
        members.remove(change.knownId());
        members.put(change.after().memberId(), change.after());

        TopicIds topicIds = new TopicIds(group.subscriptions(), topics);
        List<AssignmentProblem.Member> problem = new ArrayList<>();
        for (ConsumerMember member : members.values()) {
            // A static member that has returned with a new id still has its target under the old one.
            String heldBy = member == change.after() ? change.knownId() : member.memberId();
            problem.add(new AssignmentProblem.Member(
                    member.memberId(),
                    member.metadata().instanceId(),
                    topicIds.wantedBy(member.metadata()),
                    group.target(heldBy)));
        }
        Map<String, PartitionSet> targets = assignor.assign(new AssignmentProblem(problem, topicIds.partitionCounts));
        long seats = targets.values().stream().mapToLong(PartitionSet::size).sum();
        long partitions = topicIds.partitionCounts.values().stream()
                .mapToLong(count -> count)
                .sum();
        Invariant.check(seats == partitions, "a target has each partition once", seats, partitions);
        List<GroupEvent> events = new ArrayList<>();
        targets.forEach((memberId, target) -> {
            if (!target.equals(group.targets().get(memberId))) {
                events.add(ConsumerRecords.target(group.groupId(), memberId, target));
            }
        });
        events.add(ConsumerRecords.targetEpoch(group.groupId(), epoch, nowMs));
        return new TargetAssignment(epoch, targets, events);
    }

    MemberTarget of(String memberId) {
        return new MemberTarget(epoch, targets.get(memberId));
    }

    /** Finds the ids of subscribed topics that exist. Members with equal subscriptions share a set. */
    private static final class TopicIds {
        private final Subscriptions subscriptions;
        private final TopicsView topics;
        private final Map<SortedSet<String>, SortedSet<Uuid>> byNames = new HashMap<>();
        private final SortedMap<Uuid, Integer> partitionCounts = new TreeMap<>();

        TopicIds(Subscriptions subscriptions, TopicsView topics) {
            this.subscriptions = subscriptions;
            this.topics = topics;
        }

        SortedSet<Uuid> wantedBy(MemberMetadata member) {
            return byNames.computeIfAbsent(subscriptions.topicsOf(member), this::idsOf);
        }

        private SortedSet<Uuid> idsOf(SortedSet<String> names) {
            SortedSet<Uuid> ids = new TreeSet<>();
            for (String name : names) {
                topics.byName(name).ifPresent(topic -> {
                    ids.add(topic.id());
                    partitionCounts.put(topic.id(), topic.partitionCount());
                });
            }
            return ids;
        }
    }
}
