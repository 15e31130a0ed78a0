package io.ottla.broker.coordinator.group.streams.state;

import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.group.part.Weight;
import io.ottla.broker.coordinator.group.streams.topology.TopicPlan;
import io.ottla.storage.budget.HeapBytes;
import io.ottla.wire.message.StreamsGroupDescribeResponse.TopologyDescription;
import java.util.List;
import java.util.Optional;

/** Events of streams groups that are not stored, and so are lost when the coordinator moves. */
public sealed interface StreamsEvent extends GroupEvent.Volatile {
    String groupId();

    private static Optional<Weight> weigh(StreamsEvent event, Weight.Aspect aspect, String name, long bytes) {
        return Optional.of(new Weight(GroupType.STREAMS, event.groupId(), new Weight.Item(aspect, name), bytes));
    }

    /** The group has got its first member, and waits for more. */
    record Opened(String groupId, long atMs) implements StreamsEvent {}

    /** The topology was matched against topics with this hash. */
    record Planned(String groupId, long topicsHash, TopicPlan plan) implements StreamsEvent {
        @Override
        public Optional<Weight> weight() {
            return weigh(this, Weight.Aspect.PLAN, "", plan.heapBytes());
        }
    }

    /** The controller was asked to create internal topics. */
    record CreationAsked(String groupId, long atMs) implements StreamsEvent {}

    /** @param failures each topic that was not created, with the reason */
    record CreationEnded(String groupId, List<String> failures) implements StreamsEvent {
        @Override
        public Optional<Weight> weight() {
            return weigh(
                    this,
                    Weight.Aspect.FAILURES,
                    "",
                    failures.stream().mapToLong(HeapBytes::of).sum());
        }
    }

    /** A member was asked for the graph of its processors. */
    record GraphAsked(String groupId, long atMs) implements StreamsEvent {}

    /** @param graph never changed, since answers share it */
    record GraphSent(String groupId, TopologyDescription graph, int sentBytes) implements StreamsEvent {
        @Override
        public Optional<Weight> weight() {
            // A graph consists of short names, each of which becomes a string in a list.
            return weigh(this, Weight.Aspect.GRAPH, "", 16L * sentBytes);
        }
    }

    record Reported(String groupId, String memberId, MemberReport report) implements StreamsEvent {
        @Override
        public Optional<Weight> weight() {
            return weigh(this, Weight.Aspect.REPORT, memberId, report.heapBytes());
        }
    }

    /** A member has asked all members to shut down. This holds until the group is empty. */
    record ShutdownAsked(String groupId, String memberId) implements StreamsEvent {}
}
