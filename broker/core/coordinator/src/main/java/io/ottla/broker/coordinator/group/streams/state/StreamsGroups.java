package io.ottla.broker.coordinator.group.streams.state;

import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.streams.task.HeldTasks;
import io.ottla.broker.coordinator.group.streams.topology.Topology;
import io.ottla.broker.coordinator.runtime.CoordinatorRecord;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.record.group.StreamsGroupCurrentMemberAssignmentKey;
import io.ottla.wire.record.group.StreamsGroupCurrentMemberAssignmentValue;
import io.ottla.wire.record.group.StreamsGroupMemberMetadataKey;
import io.ottla.wire.record.group.StreamsGroupMemberMetadataValue;
import io.ottla.wire.record.group.StreamsGroupMetadataKey;
import io.ottla.wire.record.group.StreamsGroupMetadataValue;
import io.ottla.wire.record.group.StreamsGroupTargetAssignmentMemberKey;
import io.ottla.wire.record.group.StreamsGroupTargetAssignmentMemberValue;
import io.ottla.wire.record.group.StreamsGroupTargetAssignmentMetadataKey;
import io.ottla.wire.record.group.StreamsGroupTargetAssignmentMetadataValue;
import io.ottla.wire.record.group.StreamsGroupTopologyKey;
import io.ottla.wire.record.group.StreamsGroupTopologyValue;
import java.util.Collection;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * The streams groups of one coordinator. Owned by its {@code GroupMachine}. Only {@link #apply} changes them.
 *
 * <p>After compaction, any record may be the first of its group or member, and then creates it.
 */
public final class StreamsGroups {
    private final NavigableMap<String, StreamsGroup> groups = new TreeMap<>();

    public Optional<StreamsGroup> find(String groupId) {
        return Optional.ofNullable(groups.get(groupId));
    }

    /** All groups, sorted by id. */
    public Collection<StreamsGroup> all() {
        return Collections.unmodifiableCollection(groups.values());
    }

    public SortedSet<String> ids() {
        return Collections.unmodifiableSortedSet(groups.navigableKeySet());
    }

    /** Applies an event if it concerns streams groups, and ignores it otherwise. */
    public void apply(GroupEvent event) {
        if (event instanceof GroupEvent.Stored written) {
            CoordinatorRecord stored = written.stored();
            stored.value().ifPresentOrElse(value -> put(stored.key(), value.message()), () -> remove(stored.key()));
        } else if (event instanceof StreamsEvent own) {
            find(own.groupId()).ifPresent(group -> group.apply(own));
        }
    }

    private void put(ApiMessage anyKey, ApiMessage value) {
        switch (anyKey) {
            case StreamsGroupMetadataKey key -> group(key.groupId()).setMetadata((StreamsGroupMetadataValue) value);
            case StreamsGroupTopologyKey key ->
                group(key.groupId()).setTopology(Optional.of(new Topology((StreamsGroupTopologyValue) value)));
            case StreamsGroupMemberMetadataKey key -> {
                MemberProfile profile = MemberRecords.read((StreamsGroupMemberMetadataValue) value);
                group(key.groupId()).change(key.memberId(), member -> member.with(profile));
            }
            case StreamsGroupCurrentMemberAssignmentKey key -> {
                HeldTasks held = MemberRecords.read((StreamsGroupCurrentMemberAssignmentValue) value);
                group(key.groupId()).change(key.memberId(), member -> member.with(held));
            }
            case StreamsGroupTargetAssignmentMetadataKey key -> {
                var target = (StreamsGroupTargetAssignmentMetadataValue) value;
                group(key.groupId()).setTargetEpoch(target.assignmentEpoch(), target.assignmentTimestamp());
            }
            case StreamsGroupTargetAssignmentMemberKey key ->
                group(key.groupId())
                        .setTarget(
                                key.memberId(), StreamsRecords.read((StreamsGroupTargetAssignmentMemberValue) value));
            default -> {
                // A record of another type of group.
            }
        }
    }

    private StreamsGroup group(String groupId) {
        return groups.computeIfAbsent(groupId, StreamsGroup::new);
    }

    private void remove(ApiMessage anyKey) {
        switch (anyKey) {
            case StreamsGroupMetadataKey key -> groups.remove(key.groupId());
            case StreamsGroupTopologyKey key ->
                find(key.groupId()).ifPresent(group -> group.setTopology(Optional.empty()));
            case StreamsGroupMemberMetadataKey key ->
                find(key.groupId()).ifPresent(group -> group.remove(key.memberId()));
            case StreamsGroupCurrentMemberAssignmentKey key ->
                find(key.groupId())
                        .filter(group -> group.member(key.memberId()).isPresent())
                        .ifPresent(group -> group.change(key.memberId(), member -> member.with(HeldTasks.NONE)));
            case StreamsGroupTargetAssignmentMetadataKey key ->
                find(key.groupId()).ifPresent(group -> group.setTargetEpoch(StreamsGroup.FIRST_EPOCH, 0));
            case StreamsGroupTargetAssignmentMemberKey key ->
                find(key.groupId()).ifPresent(group -> group.removeTarget(key.memberId()));
            default -> {
                // A record of another type of group.
            }
        }
    }
}
