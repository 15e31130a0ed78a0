package io.ottla.broker.coordinator.group.classic;

import io.ottla.broker.coordinator.group.classic.state.ClassicGroupRecords;
import io.ottla.broker.coordinator.group.part.GroupEvent;

/**
 * Makes a record for a group that no member has joined. Without the record, such a group exists only while it has
 * committed offsets. The record is stored when a client deletes some of these offsets. If none are left, the record
 * keeps the group until the next check for expired offsets.
 */
public final class UnjoinedGroup {
    private UnjoinedGroup() {}

    /** The event that stores the record. */
    public static GroupEvent stored(String groupId, long nowMs) {
        return ClassicGroupRecords.created(groupId, nowMs);
    }
}
