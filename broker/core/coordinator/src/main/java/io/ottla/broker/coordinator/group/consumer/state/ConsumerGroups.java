package io.ottla.broker.coordinator.group.consumer.state;

import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupTiming;
import io.ottla.broker.coordinator.group.part.PartitionSet;
import io.ottla.broker.coordinator.group.part.TopicHashes;
import io.ottla.broker.coordinator.group.part.TopicsChanged;
import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.broker.coordinator.runtime.CoordinatorRecord;
import io.ottla.broker.coordinator.runtime.CoordinatorRecord.VersionedValue;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ConfigsImage;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.record.group.ConsumerGroupCurrentMemberAssignmentKey;
import io.ottla.wire.record.group.ConsumerGroupCurrentMemberAssignmentValue;
import io.ottla.wire.record.group.ConsumerGroupMemberMetadataKey;
import io.ottla.wire.record.group.ConsumerGroupMemberMetadataValue;
import io.ottla.wire.record.group.ConsumerGroupMetadataKey;
import io.ottla.wire.record.group.ConsumerGroupMetadataValue;
import io.ottla.wire.record.group.ConsumerGroupPartitionMetadataKey;
import io.ottla.wire.record.group.ConsumerGroupRegularExpressionKey;
import io.ottla.wire.record.group.ConsumerGroupRegularExpressionValue;
import io.ottla.wire.record.group.ConsumerGroupTargetAssignmentMemberKey;
import io.ottla.wire.record.group.ConsumerGroupTargetAssignmentMemberValue;
import io.ottla.wire.record.group.ConsumerGroupTargetAssignmentMetadataKey;
import io.ottla.wire.record.group.ConsumerGroupTargetAssignmentMetadataValue;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The consumer groups of one coordinator. Owned by its {@code GroupMachine}. Only {@link #apply} changes them.
 *
 * <p>Compaction removes outdated records, so the log may lack the record that first created a group or member. Any
 * record for an unknown group or member therefore creates it, and a tombstone for an unknown one is ignored.
 */
public final class ConsumerGroups {
    private final TreeMap<String, ConsumerGroup> groups = new TreeMap<>();
    private final TopicHashes topicHashes = new TopicHashes();
    private TopicsView topics = TopicsView.NOTHING;
    private long newestTopicsVersion = -1;
    private ConsumerGroupSettings settings;
    private Function<String, GroupTiming> timings;

    /** @param timings finds the timing of a group by its id */
    public ConsumerGroups(ConsumerGroupSettings settings, Function<String, GroupTiming> timings) {
        this.settings = settings;
        this.timings = timings;
    }

    public ConsumerGroupSettings settings() {
        return settings;
    }

    /** The member's session timeout. Members of the classic protocol choose their own. */
    public int sessionTimeoutMs(ConsumerGroup group, ConsumerMember member) {
        return member.metadata()
                .classic()
                .map(ClassicProtocols::sessionTimeoutMs)
                .orElseGet(() -> timing(group.groupId()).sessionTimeoutMs());
    }

    /** Tells if the present timings come from these configurations. */
    public boolean isConfiguredBy(BrokerConfigs broker, ConfigsImage groupConfigs) {
        return timings instanceof ConfiguredTimings known && known.areOf(broker, groupConfigs);
    }

    public GroupTiming timing(String groupId) {
        return timings.apply(groupId);
    }

    /** The time until a new target may be computed for the group; 0 if that is now. */
    public long targetDueInMs(ConsumerGroup group, long nowMs) {
        return timing(group.groupId()).targetDueInMs(group.targetComputedAtMs(), nowMs);
    }

    public Optional<ConsumerGroup> find(String groupId) {
        return Optional.ofNullable(groups.get(groupId));
    }

    /** All groups, sorted by id. */
    public Collection<ConsumerGroup> all() {
        return Collections.unmodifiableCollection(groups.values());
    }

    public SortedSet<String> ids() {
        return Collections.unmodifiableSortedSet(groups.navigableKeySet());
    }

    /** The cluster's topics in the newest image. */
    public TopicsView topics() {
        return topics;
    }

    /** The version of {@link #topics} when a topic was last created; -1 before the first image. */
    public long newestTopicsVersion() {
        return newestTopicsVersion;
    }

    /** A hash of the subscribed topics, which differs when one of them changes. */
    public long hashOf(Subscriptions wanted) {
        return topicHashes.of(wanted.topics(), topics);
    }

    /**
     * Converts a classic group with these members to a consumer group. Each member's target is its current partitions.
     * Does not add the group to this coordinator.
     *
     * <p>These targets may be outdated. For example, they lack partitions that the leader has not noticed yet. Then the
     * consumer group gets no hash of its topics, so the topics count as changed. The heartbeat that converts the group
     * therefore raises the epoch, and computes a target with all partitions.
     *
     * @param epoch the epoch of the group and of its target
     * @param wasStable false if the classic group was in a rebalance
     */
    public ConsumerGroup converted(String groupId, int epoch, List<ConsumerMember> members, boolean wasStable) {
        ConsumerGroup group = new ConsumerGroup(groupId);
        for (ConsumerMember member : members) {
            group.put(member);
            group.setTarget(member.memberId(), member.current().assigned().partitions());
        }
        group.setEpoch(epoch, wasStable && holdsExactlyItsTopics(group) ? hashOf(group.subscriptions()) : 0);
        group.setTargetEpoch(epoch, 0);
        return group;
    }

    /** Tells if each subscribed partition is with exactly one of its subscribers, and the members hold nothing else. */
    private boolean holdsExactlyItsTopics(ConsumerGroup group) {
        long held =
                group.targets().values().stream().mapToLong(PartitionSet::size).sum();
        long wanted = 0;
        for (String name : group.subscriptions().topics()) {
            TopicsView.Topic topic = topics.byName(name).orElse(null);
            for (int partition = 0; topic != null && partition < topic.partitionCount(); partition++) {
                Optional<ConsumerMember> owner =
                        group.owner(topic.id(), partition).flatMap(group::member);
                if (owner.isEmpty() || !owner.get().metadata().topicNames().contains(name)) {
                    return false;
                }
                wanted++;
            }
        }
        return held == wanted;
    }

    /** Applies an event if it concerns consumer groups, and ignores it otherwise. */
    public void apply(GroupEvent event) {
        if (event instanceof GroupEvent.Stored stored) {
            apply(stored.stored());
        } else if (event instanceof TopicsChanged changed) {
            apply(changed);
        } else if (event instanceof ConsumerGroupEvent own) {
            apply(own);
        }
    }

    private void apply(ConsumerGroupEvent event) {
        switch (event) {
            case ConsumerGroupEvent.TopicsCompared compared ->
                find(compared.groupId()).ifPresent(group -> group.setTopicsDue(compared.dueMs()));
            case ConsumerGroupEvent.ToldToJoin told ->
                find(told.groupId()).ifPresent(group -> group.toldToJoin(told.memberId()));
            case ConsumerGroupEvent.JoinedAgain joined ->
                find(joined.groupId()).ifPresent(group -> group.joinedAgain(joined.memberId()));
            case ConsumerGroupEvent.SettingsChanged changed -> {
                settings = changed.settings();
                timings = changed.timings();
            }
        }
    }

    private void apply(TopicsChanged changed) {
        topics = changed.topics();
        if (changed.created() || newestTopicsVersion < 0) {
            newestTopicsVersion = topics.version();
        }
        topicHashes.forget(changed.changed());
        for (ConsumerGroup group : groups.values()) {
            if (group.subscriptions().wantsAny(changed.changed())) {
                group.setTopicsDue(0);
            }
        }
    }

    private void apply(CoordinatorRecord stored) {
        Optional<ApiMessage> value = stored.value().map(VersionedValue::message);
        switch (stored.key()) {
            case ConsumerGroupMetadataKey key -> applyEpoch(key.groupId(), value);
            case ConsumerGroupPartitionMetadataKey key ->
                group(key.groupId(), value).ifPresent(group -> group.setLegacyTopics(value.isPresent()));
            case ConsumerGroupMemberMetadataKey key ->
                group(key.groupId(), value).ifPresent(group -> applyMetadata(group, key.memberId(), value));
            case ConsumerGroupTargetAssignmentMetadataKey key ->
                group(key.groupId(), value).ifPresent(group -> applyTargetEpoch(group, value));
            case ConsumerGroupTargetAssignmentMemberKey key ->
                group(key.groupId(), value).ifPresent(group -> applyTarget(group, key.memberId(), value));
            case ConsumerGroupCurrentMemberAssignmentKey key ->
                group(key.groupId(), value).ifPresent(group -> applyCurrent(group, key.memberId(), value));
            case ConsumerGroupRegularExpressionKey key ->
                group(key.groupId(), value).ifPresent(group -> applyRegex(group, key.regularExpression(), value));
            default -> {
                // Other records, such as those of classic groups and of offsets.
            }
        }
    }

    /** The group, which is created if it is unknown and the record has a value. */
    private Optional<ConsumerGroup> group(String groupId, Optional<ApiMessage> value) {
        return value.isPresent()
                ? Optional.of(groups.computeIfAbsent(groupId, ConsumerGroup::new))
                : Optional.ofNullable(groups.get(groupId));
    }

    private void applyEpoch(String groupId, Optional<ApiMessage> value) {
        if (value.isEmpty()) {
            groups.remove(groupId);
            return;
        }
        ConsumerGroupMetadataValue stored = (ConsumerGroupMetadataValue) value.get();
        groups.computeIfAbsent(groupId, ConsumerGroup::new).setEpoch(stored.epoch(), stored.metadataHash());
    }

    private static void applyMetadata(ConsumerGroup group, String memberId, Optional<ApiMessage> value) {
        if (value.isEmpty()) {
            group.remove(memberId);
            return;
        }
        ConsumerMember member = group.member(memberId).orElseGet(() -> ConsumerMember.joining(memberId));
        group.put(member.with(MemberMetadata.read((ConsumerGroupMemberMetadataValue) value.get())));
    }

    private static void applyCurrent(ConsumerGroup group, String memberId, Optional<ApiMessage> value) {
        if (value.isEmpty()) {
            group.member(memberId).ifPresent(member -> group.put(member.with(CurrentAssignment.GONE)));
            return;
        }
        ConsumerMember member = group.member(memberId).orElseGet(() -> ConsumerMember.joining(memberId));
        group.put(member.with(CurrentAssignment.read((ConsumerGroupCurrentMemberAssignmentValue) value.get())));
    }

    private static void applyTargetEpoch(ConsumerGroup group, Optional<ApiMessage> value) {
        if (value.isEmpty()) {
            group.setTargetEpoch(-1, 0);
            return;
        }
        ConsumerGroupTargetAssignmentMetadataValue stored = (ConsumerGroupTargetAssignmentMetadataValue) value.get();
        group.setTargetEpoch(stored.assignmentEpoch(), stored.assignmentTimestamp());
    }

    private static void applyTarget(ConsumerGroup group, String memberId, Optional<ApiMessage> value) {
        if (value.isEmpty()) {
            group.removeTarget(memberId);
            return;
        }
        ConsumerGroupTargetAssignmentMemberValue stored = (ConsumerGroupTargetAssignmentMemberValue) value.get();
        PartitionSet.Builder target = new PartitionSet.Builder();
        stored.topicPartitions().forEach(topic -> target.addAll(topic.topicId(), topic.partitions()));
        group.setTarget(memberId, target.build());
    }

    private static void applyRegex(ConsumerGroup group, String regex, Optional<ApiMessage> value) {
        if (value.isEmpty()) {
            group.subscriptions().forget(regex);
            return;
        }
        group.subscriptions().resolve(regex, ResolvedRegex.read((ConsumerGroupRegularExpressionValue) value.get()));
    }

    /** The stored part of all groups, so that tests can compare them. */
    @Override
    public String toString() {
        StringBuilder stored = new StringBuilder();
        groups.forEach((groupId, group) ->
                stored.append(groupId).append(": ").append(group.stored()).append('\n'));
        return stored.toString();
    }
}
