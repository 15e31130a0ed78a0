package io.ottla.broker.coordinator.group.share;

import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorRecord;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.record.group.ShareGroupCurrentMemberAssignmentKey;
import io.ottla.wire.record.group.ShareGroupCurrentMemberAssignmentValue;
import io.ottla.wire.record.group.ShareGroupMemberMetadataKey;
import io.ottla.wire.record.group.ShareGroupMemberMetadataValue;
import io.ottla.wire.record.group.ShareGroupMetadataKey;
import io.ottla.wire.record.group.ShareGroupMetadataValue;
import io.ottla.wire.record.group.ShareGroupStatePartitionMetadataKey;
import io.ottla.wire.record.group.ShareGroupStatePartitionMetadataValue;
import io.ottla.wire.record.group.ShareGroupTargetAssignmentMemberKey;
import io.ottla.wire.record.group.ShareGroupTargetAssignmentMemberValue;
import io.ottla.wire.record.group.ShareGroupTargetAssignmentMetadataKey;
import io.ottla.wire.record.group.ShareGroupTargetAssignmentMetadataValue;
import java.util.Collection;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * The share groups of one coordinator. Only {@link #apply} changes them. Owned by the {@link ShareGroupPart}.
 *
 * <p>Compaction may remove the record that first created a group or member. So any record with a value creates them,
 * and a tombstone for an unknown one is ignored.
 */
final class ShareGroups {
    private final NavigableMap<String, ShareGroup> groups = new TreeMap<>();

    /** A group has begun or ended a job. */
    record JobChanged(String groupId, Optional<StateJob> job) implements GroupEvent.Volatile {}

    /** A group needs a {@link StateJob.Check}, or has passed it. */
    record CheckChanged(String groupId, boolean isNeeded) implements GroupEvent.Volatile {}

    Optional<ShareGroup> find(String groupId) {
        return Optional.ofNullable(groups.get(groupId));
    }

    /** All groups, sorted by id. */
    Collection<ShareGroup> all() {
        return Collections.unmodifiableCollection(groups.values());
    }

    public SortedSet<String> ids() {
        return Collections.unmodifiableSortedSet(groups.navigableKeySet());
    }

    /** Applies an event if it concerns share groups, and ignores it otherwise. */
    void apply(GroupEvent event) {
        if (event instanceof GroupEvent.Stored written) {
            CoordinatorRecord stored = written.stored();
            stored.value().ifPresentOrElse(value -> put(stored.key(), value.message()), () -> remove(stored.key()));
        } else if (event instanceof JobChanged changed) {
            groups.get(changed.groupId()).setJob(changed.job());
        } else if (event instanceof CheckChanged changed) {
            groups.get(changed.groupId()).setNeedsCheck(changed.isNeeded());
        }
    }

    private void put(ApiMessage recordKey, ApiMessage value) {
        switch (recordKey) {
            case ShareGroupMetadataKey key -> {
                var stored = (ShareGroupMetadataValue) value;
                group(key.groupId()).setEpoch(stored.epoch(), stored.metadataHash());
            }
            case ShareGroupMemberMetadataKey key -> {
                ShareGroup group = group(key.groupId());
                group.put(group.memberOrNew(key.memberId())
                        .with(ShareRecords.read((ShareGroupMemberMetadataValue) value)));
            }
            case ShareGroupCurrentMemberAssignmentKey key -> {
                ShareGroup group = group(key.groupId());
                group.put(group.memberOrNew(key.memberId())
                        .with(ShareRecords.read((ShareGroupCurrentMemberAssignmentValue) value)));
            }
            case ShareGroupTargetAssignmentMetadataKey key -> {
                var stored = (ShareGroupTargetAssignmentMetadataValue) value;
                group(key.groupId()).setTargetEpoch(stored.assignmentEpoch(), stored.assignmentTimestamp());
            }
            case ShareGroupTargetAssignmentMemberKey key ->
                group(key.groupId())
                        .setTarget(key.memberId(), ShareRecords.read((ShareGroupTargetAssignmentMemberValue) value));
            case ShareGroupStatePartitionMetadataKey key ->
                group(key.groupId()).setStates(ShareRecords.read((ShareGroupStatePartitionMetadataValue) value));
            default -> {
                // A record of another type of group.
            }
        }
    }

    private ShareGroup group(String groupId) {
        return groups.computeIfAbsent(groupId, ShareGroup::new);
    }

    private void remove(ApiMessage recordKey) {
        switch (recordKey) {
            case ShareGroupMetadataKey key -> groups.remove(key.groupId());
            case ShareGroupMemberMetadataKey key ->
                find(key.groupId()).ifPresent(group -> group.remove(key.memberId()));
            case ShareGroupTargetAssignmentMetadataKey key ->
                find(key.groupId()).ifPresent(group -> group.setTargetEpoch(-1, 0));
            case ShareGroupTargetAssignmentMemberKey key ->
                find(key.groupId()).ifPresent(group -> group.removeTarget(key.memberId()));
            case ShareGroupStatePartitionMetadataKey key ->
                find(key.groupId()).ifPresent(group -> group.setStates(StatePartitions.NONE));
            default -> {
                // A record of another type of group, or a member's assignment, which goes with the member.
            }
        }
    }
}
