package io.ottla.broker.coordinator.group.share;

import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.PartitionSet;
import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.group.ShareGroupCurrentMemberAssignmentKey;
import io.ottla.wire.record.group.ShareGroupCurrentMemberAssignmentValue;
import io.ottla.wire.record.group.ShareGroupCurrentMemberAssignmentValue.TopicPartitions;
import io.ottla.wire.record.group.ShareGroupMemberMetadataKey;
import io.ottla.wire.record.group.ShareGroupMemberMetadataValue;
import io.ottla.wire.record.group.ShareGroupMetadataKey;
import io.ottla.wire.record.group.ShareGroupMetadataValue;
import io.ottla.wire.record.group.ShareGroupStatePartitionMetadataKey;
import io.ottla.wire.record.group.ShareGroupStatePartitionMetadataValue;
import io.ottla.wire.record.group.ShareGroupStatePartitionMetadataValue.TopicInfo;
import io.ottla.wire.record.group.ShareGroupStatePartitionMetadataValue.TopicPartitionsInfo;
import io.ottla.wire.record.group.ShareGroupTargetAssignmentMemberKey;
import io.ottla.wire.record.group.ShareGroupTargetAssignmentMemberValue;
import io.ottla.wire.record.group.ShareGroupTargetAssignmentMemberValue.TopicPartition;
import io.ottla.wire.record.group.ShareGroupTargetAssignmentMetadataKey;
import io.ottla.wire.record.group.ShareGroupTargetAssignmentMetadataValue;
import java.util.List;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Builds and reads the records that store share groups. Kafka loads tombstones only in the order that they have here. */
final class ShareRecords {
    private static final int VERSION = 0;

    private ShareRecords() {}

    static GroupEvent epoch(String groupId, int epoch, long topicsHash) {
        return GroupEvent.stored(
                new ShareGroupMetadataKey().groupId(groupId),
                new ShareGroupMetadataValue().epoch(epoch).metadataHash(topicsHash),
                VERSION);
    }

    static GroupEvent targetEpoch(String groupId, int epoch, long computedAtMs) {
        return GroupEvent.stored(
                new ShareGroupTargetAssignmentMetadataKey().groupId(groupId),
                new ShareGroupTargetAssignmentMetadataValue()
                        .assignmentEpoch(epoch)
                        .assignmentTimestamp(computedAtMs),
                VERSION);
    }

    /** A new epoch of a group without members. It has nothing to assign, so its target is complete. */
    static List<GroupEvent> epochOfEmpty(String groupId, int epoch) {
        return List.of(epoch(groupId, epoch, 0), targetEpoch(groupId, epoch, 0));
    }

    static GroupEvent client(String groupId, ShareMember member) {
        ShareMember.Client client = member.client();
        return GroupEvent.stored(
                new ShareGroupMemberMetadataKey().groupId(groupId).memberId(member.memberId()),
                new ShareGroupMemberMetadataValue()
                        .clientId(client.id())
                        .clientHost(client.host())
                        .rackId(client.rackId())
                        .subscribedTopicNames(List.copyOf(client.topicNames())),
                VERSION);
    }

    static GroupEvent assigned(String groupId, String memberId, ShareMember.Assigned assigned) {
        List<TopicPartitions> topics = assigned.partitions()
                .byTopic((id, partitions) -> new TopicPartitions().topicId(id).partitions(partitions));
        return GroupEvent.stored(
                new ShareGroupCurrentMemberAssignmentKey().groupId(groupId).memberId(memberId),
                new ShareGroupCurrentMemberAssignmentValue()
                        .memberEpoch(assigned.epoch())
                        .previousMemberEpoch(assigned.previousEpoch())
                        .assignedPartitions(topics),
                VERSION);
    }

    static GroupEvent target(String groupId, String memberId, PartitionSet target) {
        List<TopicPartition> topics = target.byTopic(
                (id, partitions) -> new TopicPartition().topicId(id).partitions(partitions));
        return GroupEvent.stored(
                new ShareGroupTargetAssignmentMemberKey().groupId(groupId).memberId(memberId),
                new ShareGroupTargetAssignmentMemberValue().topicPartitions(topics),
                VERSION);
    }

    static GroupEvent states(String groupId, StatePartitions states, TopicsView topics) {
        Function<Uuid, String> name =
                id -> topics.byId(id).map(TopicsView.Topic::name).orElse("<UNKNOWN>");
        BiFunction<Uuid, List<Integer>, TopicPartitionsInfo> info = (id, partitions) ->
                new TopicPartitionsInfo().topicId(id).topicName(name.apply(id)).partitions(partitions);
        return GroupEvent.stored(
                new ShareGroupStatePartitionMetadataKey().groupId(groupId),
                new ShareGroupStatePartitionMetadataValue()
                        .initializingTopics(states.initializing().byTopic(info))
                        .initializedTopics(states.initialized().byTopic(info))
                        .deletingTopics(states.deleting().stream()
                                .map(id -> new TopicInfo().topicId(id).topicName(name.apply(id)))
                                .toList()),
                VERSION);
    }

    static List<GroupEvent> noMember(String groupId, String memberId) {
        return List.of(
                GroupEvent.removed(new ShareGroupCurrentMemberAssignmentKey()
                        .groupId(groupId)
                        .memberId(memberId)),
                GroupEvent.removed(new ShareGroupTargetAssignmentMemberKey()
                        .groupId(groupId)
                        .memberId(memberId)),
                GroupEvent.removed(
                        new ShareGroupMemberMetadataKey().groupId(groupId).memberId(memberId)));
    }

    /** The tombstones of a group without members. */
    static List<GroupEvent> noGroup(String groupId) {
        return List.of(
                GroupEvent.removed(new ShareGroupTargetAssignmentMetadataKey().groupId(groupId)),
                GroupEvent.removed(new ShareGroupStatePartitionMetadataKey().groupId(groupId)),
                GroupEvent.removed(new ShareGroupMetadataKey().groupId(groupId)));
    }

    static ShareMember.Client read(ShareGroupMemberMetadataValue value) {
        return new ShareMember.Client(
                value.clientId(), value.clientHost(), value.rackId(), new TreeSet<>(value.subscribedTopicNames()));
    }

    static ShareMember.Assigned read(ShareGroupCurrentMemberAssignmentValue value) {
        return new ShareMember.Assigned(
                value.memberEpoch(),
                value.previousMemberEpoch(),
                PartitionSet.read(value.assignedPartitions(), TopicPartitions::topicId, TopicPartitions::partitions));
    }

    static PartitionSet read(ShareGroupTargetAssignmentMemberValue value) {
        return PartitionSet.read(value.topicPartitions(), TopicPartition::topicId, TopicPartition::partitions);
    }

    static StatePartitions read(ShareGroupStatePartitionMetadataValue value) {
        return new StatePartitions(
                PartitionSet.read(
                        value.initializingTopics(), TopicPartitionsInfo::topicId, TopicPartitionsInfo::partitions),
                PartitionSet.read(
                        value.initializedTopics(), TopicPartitionsInfo::topicId, TopicPartitionsInfo::partitions),
                new TreeSet<>(
                        value.deletingTopics().stream().map(TopicInfo::topicId).toList()));
    }
}
