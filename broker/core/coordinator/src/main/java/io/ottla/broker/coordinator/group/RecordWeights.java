package io.ottla.broker.coordinator.group;

import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.group.part.Weight;
import io.ottla.broker.coordinator.group.part.Weight.Aspect;
import io.ottla.broker.coordinator.runtime.CoordinatorRecord;
import io.ottla.wire.record.group.ConsumerGroupCurrentMemberAssignmentKey;
import io.ottla.wire.record.group.ConsumerGroupMemberMetadataKey;
import io.ottla.wire.record.group.ConsumerGroupMemberMetadataValue;
import io.ottla.wire.record.group.ConsumerGroupMetadataKey;
import io.ottla.wire.record.group.ConsumerGroupRegularExpressionKey;
import io.ottla.wire.record.group.ConsumerGroupRegularExpressionValue;
import io.ottla.wire.record.group.ConsumerGroupTargetAssignmentMemberKey;
import io.ottla.wire.record.group.GroupRecordType;
import io.ottla.wire.record.group.ShareGroupCurrentMemberAssignmentKey;
import io.ottla.wire.record.group.ShareGroupMemberMetadataKey;
import io.ottla.wire.record.group.ShareGroupMemberMetadataValue;
import io.ottla.wire.record.group.ShareGroupMetadataKey;
import io.ottla.wire.record.group.ShareGroupStatePartitionMetadataKey;
import io.ottla.wire.record.group.ShareGroupTargetAssignmentMemberKey;
import io.ottla.wire.record.group.StreamsGroupCurrentMemberAssignmentKey;
import io.ottla.wire.record.group.StreamsGroupMemberMetadataKey;
import io.ottla.wire.record.group.StreamsGroupMemberMetadataValue;
import io.ottla.wire.record.group.StreamsGroupMetadataKey;
import io.ottla.wire.record.group.StreamsGroupTargetAssignmentMemberKey;
import io.ottla.wire.record.group.StreamsGroupTopologyKey;
import io.ottla.wire.record.group.StreamsGroupTopologyValue;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Estimates the heap that the content of a record takes in a consumer group, share group or streams group, with the
 * indexes and timers that follow from it. {@code EndlessStateTest} compares the numbers with a real heap.
 */
record RecordWeights(CoordinatorRecord record) {
    private static final int GROUP = 1_600;
    private static final int MEMBER = 1_200;
    /** Any other item, with its own entry in the {@link GroupWeights}. */
    private static final int ITEM = 300;
    /** A name in a list, with its entries in sets and maps. */
    private static final int NAME = 160;

    private static final int SUBTOPOLOGY = 400;

    // Lists of partitions and tasks grow by these factors when they are read. Arrays grow less than trees.
    private static final int AS_ARRAYS = 8;
    private static final int AS_TREE = 18;
    private static final int AS_INDEXED_TREES = 44;

    /** The weights that the record sets. Offsets and classic groups weigh themselves. */
    List<Weight> all() {
        return switch (GroupRecordType.find(record.key().apiKey())) {
            case LEGACY_OFFSET_COMMIT,
                    OFFSET_COMMIT,
                    GROUP_METADATA,
                    CONSUMER_GROUP_PARTITION_METADATA,
                    CONSUMER_GROUP_TARGET_ASSIGNMENT_METADATA,
                    SHARE_GROUP_TARGET_ASSIGNMENT_METADATA,
                    STREAMS_GROUP_TARGET_ASSIGNMENT_METADATA -> List.of();
            case CONSUMER_GROUP_METADATA,
                    CONSUMER_GROUP_MEMBER_METADATA,
                    CONSUMER_GROUP_TARGET_ASSIGNMENT_MEMBER,
                    CONSUMER_GROUP_CURRENT_MEMBER_ASSIGNMENT,
                    CONSUMER_GROUP_REGULAR_EXPRESSION -> List.of(ofConsumerGroup());
            case SHARE_GROUP_METADATA,
                    SHARE_GROUP_MEMBER_METADATA,
                    SHARE_GROUP_TARGET_ASSIGNMENT_MEMBER,
                    SHARE_GROUP_CURRENT_MEMBER_ASSIGNMENT,
                    SHARE_GROUP_STATE_PARTITION_METADATA -> List.of(ofShareGroup());
            case STREAMS_GROUP_METADATA,
                    STREAMS_GROUP_TARGET_ASSIGNMENT_MEMBER,
                    STREAMS_GROUP_CURRENT_MEMBER_ASSIGNMENT,
                    STREAMS_GROUP_TOPOLOGY -> List.of(ofStreamsGroup());
            case STREAMS_GROUP_MEMBER_METADATA -> ofStreamsMember();
        };
    }

    private Weight ofConsumerGroup() {
        return switch (record.key()) {
            case ConsumerGroupMetadataKey key -> weight(key.groupId(), Aspect.GROUP, "", GROUP);
            case ConsumerGroupMemberMetadataKey key -> {
                long names = count(ConsumerGroupMemberMetadataValue.class, RecordWeights::namesOf);
                yield weight(key.groupId(), Aspect.MEMBER, key.memberId(), MEMBER + NAME * names);
            }
            case ConsumerGroupTargetAssignmentMemberKey key ->
                list(key.groupId(), Aspect.TARGET, key.memberId(), AS_ARRAYS);
            case ConsumerGroupCurrentMemberAssignmentKey key ->
                list(key.groupId(), Aspect.ASSIGNMENT, key.memberId(), AS_TREE);
            default -> {
                var key = (ConsumerGroupRegularExpressionKey) record.key();
                long names = count(
                        ConsumerGroupRegularExpressionValue.class,
                        value -> value.topics().size());
                yield weight(key.groupId(), Aspect.REGEX, key.regularExpression(), ITEM + NAME * names);
            }
        };
    }

    private static long namesOf(ConsumerGroupMemberMetadataValue member) {
        var classic = member.classicMemberMetadata();
        return member.subscribedTopicNames().size()
                + (classic == null ? 0 : 2L * classic.supportedProtocols().size());
    }

    private Weight ofShareGroup() {
        return switch (record.key()) {
            case ShareGroupMetadataKey key -> weight(key.groupId(), Aspect.GROUP, "", GROUP);
            case ShareGroupMemberMetadataKey key -> {
                long names = count(
                        ShareGroupMemberMetadataValue.class,
                        value -> value.subscribedTopicNames().size());
                yield weight(key.groupId(), Aspect.MEMBER, key.memberId(), MEMBER + NAME * names);
            }
            case ShareGroupTargetAssignmentMemberKey key ->
                list(key.groupId(), Aspect.TARGET, key.memberId(), AS_ARRAYS);
            case ShareGroupCurrentMemberAssignmentKey key ->
                list(key.groupId(), Aspect.ASSIGNMENT, key.memberId(), AS_ARRAYS);
            default ->
                list(
                        ((ShareGroupStatePartitionMetadataKey) record.key()).groupId(),
                        Aspect.SHARE_PARTITIONS,
                        "",
                        AS_ARRAYS);
        };
    }

    private Weight ofStreamsGroup() {
        return switch (record.key()) {
            case StreamsGroupMetadataKey key -> weight(key.groupId(), Aspect.GROUP, "", GROUP);
            case StreamsGroupTargetAssignmentMemberKey key ->
                list(key.groupId(), Aspect.TARGET, key.memberId(), AS_TREE);
            case StreamsGroupCurrentMemberAssignmentKey key ->
                list(key.groupId(), Aspect.ASSIGNMENT, key.memberId(), AS_INDEXED_TREES);
            default -> {
                long parts = count(
                        StreamsGroupTopologyValue.class,
                        value -> value.subtopologies().stream()
                                .mapToLong(RecordWeights::bytesOf)
                                .sum());
                yield weight(((StreamsGroupTopologyKey) record.key()).groupId(), Aspect.TOPOLOGY, "", ITEM + parts);
            }
        };
    }

    private static long bytesOf(StreamsGroupTopologyValue.Subtopology subtopology) {
        long names = (long) subtopology.sourceTopics().size()
                + subtopology.repartitionSinkTopics().size();
        for (var topics : List.of(subtopology.repartitionSourceTopics(), subtopology.stateChangelogTopics())) {
            names += topics.stream()
                    .mapToLong(topic -> 2 + 2L * topic.topicConfigs().size())
                    .sum();
        }
        for (var group : subtopology.copartitionGroups()) {
            names += 1L
                    + group.sourceTopics().size()
                    + group.sourceTopicRegex().size()
                    + group.repartitionSourceTopics().size();
        }
        return SUBTOPOLOGY + NAME * names;
    }

    /** A member's report is kept in memory only, and goes with the member. */
    private List<Weight> ofStreamsMember() {
        var key = (StreamsGroupMemberMetadataKey) record.key();
        long tags = count(
                StreamsGroupMemberMetadataValue.class,
                value -> value.clientTags().size());
        Weight member = weight(key.groupId(), Aspect.MEMBER, key.memberId(), MEMBER + NAME * tags);
        return record.value().isPresent()
                ? List.of(member)
                : List.of(member, weight(key.groupId(), Aspect.REPORT, key.memberId(), 0));
    }

    private <V> long count(Class<V> type, ToLongFunction<V> counting) {
        return record.value()
                .map(value -> counting.applyAsLong(type.cast(value.message())))
                .orElse(0L);
    }

    private Weight list(String groupId, Aspect aspect, String memberId, int factor) {
        return weight(groupId, aspect, memberId, ITEM + (factor - 2) * valueSize());
    }

    /** Adds the record's texts to {@code objectBytes}. Each byte of a text may become a character of two bytes. */
    private Weight weight(String groupId, Aspect aspect, String name, long objectBytes) {
        long bytes =
                record.value().isEmpty() ? 0 : objectBytes + 2 * (record.key().size(0) + valueSize());
        GroupType type = GroupTypes.ofRecord(record.key());
        return new Weight(type, groupId, new Weight.Item(aspect, name), bytes);
    }

    private long valueSize() {
        return record.value()
                .map(value -> value.message().size(value.version()))
                .orElse(0);
    }
}
