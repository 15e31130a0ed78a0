package io.ottla.broker.coordinator.group.classic;

import io.ottla.broker.coordinator.group.classic.state.ClassicGroup;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroupRecords;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroups;
import io.ottla.broker.coordinator.group.classic.state.ClassicState;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.wire.api.ErrorCode;
import java.util.Optional;

/** Deletes classic groups, for DeleteGroups requests and for groups whose last offset has expired. */
final class DeleteGroup {
    private DeleteGroup() {}

    /** Tells why a group cannot be deleted; empty when it can. */
    static Optional<ErrorCode> refusal(ClassicGroups groups, String groupId) {
        Optional<ClassicGroup> group = groups.find(groupId);
        if (group.isEmpty()) {
            return Optional.of(ErrorCode.GROUP_ID_NOT_FOUND);
        }
        return group.get().is(ClassicState.EMPTY) ? Optional.empty() : Optional.of(ErrorCode.NON_EMPTY_GROUP);
    }

    /** The event that removes a group. Its offsets need events of their own. */
    static GroupEvent deleted(ClassicGroup group) {
        return ClassicGroupRecords.removed(group.groupId());
    }
}
