package io.ottla.broker.coordinator.group.share;

import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.group.part.PartitionSet;
import io.ottla.broker.coordinator.group.part.Refusal;
import io.ottla.broker.coordinator.group.part.Surroundings;
import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestTopic;
import io.ottla.wire.message.ShareGroupDescribeResponse;
import io.ottla.wire.message.ShareGroupDescribeResponse.Assignment;
import io.ottla.wire.message.ShareGroupDescribeResponse.DescribedGroup;
import io.ottla.wire.message.ShareGroupDescribeResponse.Member;
import io.ottla.wire.message.ShareGroupDescribeResponse.TopicPartitions;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Describes share groups, without deleted topics. Used by {@link ShareGroupPart}. */
record ShareDescriptions(ShareGroups groups, Surroundings surroundings) {
    ShareGroupDescribeResponse describe(String groupId) {
        DescribedGroup described = groups.find(groupId).map(this::describe).orElseGet(() -> {
            Refusal refusal = surroundings.notFound(groupId, GroupType.SHARE);
            return new DescribedGroup().errorCode(refusal.error().code()).errorMessage(refusal.message());
        });
        return new ShareGroupDescribeResponse().groups(List.of(described.groupId(groupId)));
    }

    private DescribedGroup describe(ShareGroup group) {
        return new DescribedGroup()
                .groupState(group.stateName())
                .groupEpoch(group.epoch())
                .assignmentEpoch(group.targetEpoch())
                .assignorName(SimpleAssignor.NAME)
                .members(group.members().values().stream().map(this::describe).toList());
    }

    private Member describe(ShareMember member) {
        List<TopicPartitions> assigned = byTopic(
                member.assigned().partitions(),
                (topic, partitions) -> new TopicPartitions()
                        .topicId(topic.id())
                        .topicName(topic.name())
                        .partitions(partitions));
        return new Member()
                .memberId(member.memberId())
                .memberEpoch(member.assigned().epoch())
                .rackId(member.client().rackId())
                .clientId(member.client().id())
                .clientHost(member.client().host())
                .subscribedTopicNames(List.copyOf(member.client().topicNames()))
                .assignment(new Assignment().topicPartitions(assigned));
    }

    /**
     * Turns a request for all offsets of a group into one that names the group's partitions. The offsets themselves are
     * known only to share coordinators.
     */
    DescribeShareGroupOffsetsRequest namePartitions(String groupId) {
        PartitionSet initialized =
                groups.find(groupId).map(group -> group.states().initialized()).orElse(PartitionSet.EMPTY);
        var topics = byTopic(
                initialized,
                (topic, partitions) -> new DescribeShareGroupOffsetsRequestTopic()
                        .topicName(topic.name())
                        .partitions(partitions));
        return new DescribeShareGroupOffsetsRequest()
                .groups(List.of(new DescribeShareGroupOffsetsRequestGroup()
                        .groupId(groupId)
                        .topics(topics)));
    }

    private <T> List<T> byTopic(PartitionSet partitions, BiFunction<TopicsView.Topic, List<Integer>, T> item) {
        return partitions.topics().stream()
                .map(surroundings.topics()::byId)
                .flatMap(Optional::stream)
                .map(topic -> item.apply(topic, partitions.of(topic.id())))
                .toList();
    }
}
