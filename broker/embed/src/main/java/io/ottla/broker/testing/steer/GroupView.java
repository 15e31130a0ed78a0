package io.ottla.broker.testing.steer;

import io.ottla.broker.coordinator.group.classic.state.ConsumerMetadata;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.peer.client.GroupMembers;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.testing.call.NotYetException;
import io.ottla.broker.testing.fault.TopicName;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.LeaveGroupRequest;
import io.ottla.wire.message.ShareGroupHeartbeatRequest;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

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
        for (Groups.Listed listed : brokers.ask(calls -> Groups.list(calls, at)).value()) {
            if (listed.id().equals(id)) {
                GroupMembers.Group group = brokers.ask(
                                calls -> new GroupMembers(calls, at, ConsumerMetadata::assignment)
                                        .describe(listed.type(), List.of(id)))
                        .getFirst()
                        .value();
                var type = GroupType.valueOf(listed.type().toUpperCase(Locale.ROOT));
                var memberIds = group.members().stream().map(GroupMembers.Member::id);
                return Optional.of(new GroupView(id, at, type, group.state(), memberIds.toList(), group.topics()));
            }
        }
        return Optional.empty();
    }

    void checkSettled() throws NotYetException {
        NotYetException.unless(state.equals("Stable") || state.equals("Empty"), "its state is " + state);
    }

    /** The first offset of each partition that the group has not dealt with, where it has one. */
    Map<TopicPartition, Long> offsets(Brokers brokers) throws NotYetException {
        var reply = brokers.ask(calls -> new GroupOffsets(calls, coordinator, id, type == GroupType.SHARE).read(false));
        Map<TopicPartition, Long> offsets = new TreeMap<>();
        for (GroupOffsets.Offset offset : reply.value()) {
            TopicPartition name = offset.named(topicId ->
                            new TopicName(null, topicId).in(brokers.image().topics()))
                    .orElseThrow(() -> new NotYetException("it has offsets of a deleted topic"));
            offsets.put(name, offset.next());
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
