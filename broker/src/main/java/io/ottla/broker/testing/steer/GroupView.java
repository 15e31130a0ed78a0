package io.ottla.broker.testing.steer;

import io.ottla.broker.coordinator.group.classic.state.ConsumerMetadata;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.testing.call.NotYetException;
import io.ottla.broker.testing.fault.TopicName;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.ConsumerGroupDescribeRequest;
import io.ottla.wire.message.ConsumerGroupDescribeResponse;
import io.ottla.wire.message.DescribeGroupsRequest;
import io.ottla.wire.message.DescribeGroupsResponse;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest;
import io.ottla.wire.message.DescribeShareGroupOffsetsResponse;
import io.ottla.wire.message.LeaveGroupRequest;
import io.ottla.wire.message.ListGroupsRequest;
import io.ottla.wire.message.ListGroupsResponse;
import io.ottla.wire.message.OffsetFetchRequest;
import io.ottla.wire.message.OffsetFetchResponse;
import io.ottla.wire.message.ShareGroupDescribeRequest;
import io.ottla.wire.message.ShareGroupDescribeResponse;
import io.ottla.wire.message.ShareGroupHeartbeatRequest;
import io.ottla.wire.message.StreamsGroupDescribeRequest;
import io.ottla.wire.message.StreamsGroupDescribeResponse;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A group of any protocol, as its coordinator describes it.
 *
 * @param topics the topics that its members are assigned
 */
record GroupView(
        String id, int coordinator, GroupType type, String state, List<String> memberIds, List<String> topics) {
    static final String OFFSETS_TOPIC = "__consumer_offsets";

    private static final int LEAVING_EPOCH = -1;

    /** Empty if there is no such group. */
    static Optional<GroupView> of(Brokers brokers, String id) throws NotYetException {
        OptionalInt coordinator = brokers.coordinator(OFFSETS_TOPIC, id);
        if (coordinator.isEmpty()) {
            return Optional.empty();
        }
        int at = coordinator.getAsInt();
        for (var listed : brokers.ask(at, new ListGroupsRequest(), ListGroupsResponse.class)
                .groups()) {
            if (listed.groupId().equals(id)) {
                return Optional.of(
                        switch (GroupType.valueOf(listed.groupType().toUpperCase(Locale.ROOT))) {
                            case CLASSIC -> classic(brokers, at, id);
                            case CONSUMER -> consumer(brokers, at, id);
                            case SHARE -> share(brokers, at, id);
                            case STREAMS -> streams(brokers, at, id);
                        });
            }
        }
        return Optional.empty();
    }

    private static GroupView classic(Brokers brokers, int at, String id) throws NotYetException {
        var request = new DescribeGroupsRequest().groups(List.of(id));
        var group =
                brokers.ask(at, request, DescribeGroupsResponse.class).groups().getFirst();
        var members = group.members().stream().map(member -> member.memberId());
        var topics = group.members().stream()
                .flatMap(member -> ConsumerMetadata.assignment(member.memberAssignment()).stream())
                .flatMap(assignment -> assignment.assignedPartitions().stream())
                .map(assigned -> assigned.topic());
        return new GroupView(id, at, GroupType.CLASSIC, group.groupState(), members.toList(), topics.toList());
    }

    private static GroupView consumer(Brokers brokers, int at, String id) throws NotYetException {
        var request = new ConsumerGroupDescribeRequest().groupIds(List.of(id));
        var group = brokers.ask(at, request, ConsumerGroupDescribeResponse.class)
                .groups()
                .getFirst();
        var members = group.members().stream().map(member -> member.memberId());
        var topics = group.members().stream()
                .flatMap(member -> member.targetAssignment().topicPartitions().stream())
                .map(assigned -> assigned.topicName());
        return new GroupView(id, at, GroupType.CONSUMER, group.groupState(), members.toList(), topics.toList());
    }

    private static GroupView share(Brokers brokers, int at, String id) throws NotYetException {
        var request = new ShareGroupDescribeRequest().groupIds(List.of(id));
        var group = brokers.ask(at, request, ShareGroupDescribeResponse.class)
                .groups()
                .getFirst();
        var members = group.members().stream().map(member -> member.memberId());
        var topics = group.members().stream().flatMap(member -> member.subscribedTopicNames().stream());
        return new GroupView(id, at, GroupType.SHARE, group.groupState(), members.toList(), topics.toList());
    }

    private static GroupView streams(Brokers brokers, int at, String id) throws NotYetException {
        var request = new StreamsGroupDescribeRequest().groupIds(List.of(id));
        var group = brokers.ask(at, request, StreamsGroupDescribeResponse.class)
                .groups()
                .getFirst();
        var members = group.members().stream().map(member -> member.memberId());
        var topics =
                Optional.ofNullable(group.topology())
                        .map(topology -> topology.subtopologies())
                        .orElse(List.of())
                        .stream()
                        .flatMap(part -> Stream.concat(
                                part.sourceTopics().stream(),
                                part.repartitionSourceTopics().stream().map(topic -> topic.name())));
        return new GroupView(id, at, GroupType.STREAMS, group.groupState(), members.toList(), topics.toList());
    }

    void checkSettled() throws NotYetException {
        NotYetException.unless(state.equals("Stable") || state.equals("Empty"), "its state is " + state);
    }

    /** The first offset of each partition that the group has not dealt with, where it has one. */
    Map<TopicPartition, Long> offsets(Brokers brokers) throws NotYetException {
        Map<TopicPartition, Long> offsets = new TreeMap<>();
        if (type == GroupType.SHARE) {
            var all = new DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup()
                    .groupId(id)
                    .topics(null);
            var response = brokers.ask(
                    coordinator,
                    new DescribeShareGroupOffsetsRequest().groups(List.of(all)),
                    DescribeShareGroupOffsetsResponse.class);
            for (var topic : response.groups().getFirst().topics()) {
                topic.partitions()
                        .forEach(one -> offsets.put(
                                new TopicPartition(topic.topicName(), one.partitionIndex()), one.startOffset()));
            }
            return offsets;
        }
        var all = new OffsetFetchRequest.OffsetFetchRequestGroup()
                .groupId(id)
                .memberEpoch(-1)
                .topics(null);
        var response =
                brokers.ask(coordinator, new OffsetFetchRequest().groups(List.of(all)), OffsetFetchResponse.class);
        for (var topic : response.groups().getFirst().topics()) {
            String name = new TopicName(topic.name(), topic.topicId())
                    .in(brokers.image().topics());
            NotYetException.unless(name != null, "it has offsets of a deleted topic");
            topic.partitions()
                    .forEach(one -> offsets.put(new TopicPartition(name, one.partitionIndex()), one.committedOffset()));
        }
        return offsets;
    }

    /** The request by which a member leaves. */
    ApiMessage leaving(String memberId) {
        return switch (type) {
            case CLASSIC, CONSUMER ->
                new LeaveGroupRequest()
                        .groupId(id)
                        .members(List.of(new LeaveGroupRequest.MemberIdentity()
                                .memberId(memberId)
                                .reason("a test has ended its session")));
            case SHARE ->
                new ShareGroupHeartbeatRequest().groupId(id).memberId(memberId).memberEpoch(LEAVING_EPOCH);
            case STREAMS ->
                new StreamsGroupHeartbeatRequest()
                        .groupId(id)
                        .memberId(memberId)
                        .memberEpoch(LEAVING_EPOCH);
        };
    }
}
