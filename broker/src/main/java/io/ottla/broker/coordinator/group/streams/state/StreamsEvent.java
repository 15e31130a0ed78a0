package io.ottla.broker.coordinator.group.streams.state;

import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.streams.topology.TopicPlan;
import io.ottla.wire.message.StreamsGroupDescribeResponse.TopologyDescription;
import java.util.List;

/** Events of streams groups that are not stored, and so are lost when the coordinator moves. */
public sealed interface StreamsEvent extends GroupEvent.Volatile {
    String groupId();

    /** The group has got its first member, and waits for more. */
    record Opened(String groupId, long atMs) implements StreamsEvent {}

    /** The topology was matched against topics with this hash. */
    record Planned(String groupId, long topicsHash, TopicPlan plan) implements StreamsEvent {}

    /** The controller was asked to create internal topics. */
    record CreationAsked(String groupId, long atMs) implements StreamsEvent {}

    /** @param failures each topic that was not created, with the reason */
    record CreationEnded(String groupId, List<String> failures) implements StreamsEvent {}

    /** A member was asked for the graph of its processors. */
    record GraphAsked(String groupId, long atMs) implements StreamsEvent {}

    /** @param graph never changed, since answers share it */
    record GraphSent(String groupId, TopologyDescription graph) implements StreamsEvent {}

    record Reported(String groupId, String memberId, MemberReport report) implements StreamsEvent {}

    /** A member has asked all members to shut down. This holds until the group is empty. */
    record ShutdownAsked(String groupId, String memberId) implements StreamsEvent {}
}
