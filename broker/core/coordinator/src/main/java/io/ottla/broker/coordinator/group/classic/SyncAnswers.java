package io.ottla.broker.coordinator.group.classic;

import io.ottla.broker.coordinator.group.classic.state.ClassicGroup;
import io.ottla.broker.coordinator.group.classic.state.ClassicMember;
import io.ottla.broker.coordinator.group.classic.state.MemberBytes;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.SyncGroupResponse;

/** Builds SyncGroup responses. */
final class SyncAnswers {
    private SyncAnswers() {}

    static SyncGroupResponse error(ErrorCode error) {
        return new SyncGroupResponse().errorCode(error.code()).assignment(MemberBytes.EMPTY);
    }

    /** The member's assignment in a stable group. */
    static SyncGroupResponse assigned(ClassicGroup group, ClassicMember member) {
        return new SyncGroupResponse()
                .protocolType(group.generation().protocolType().orElse(null))
                .protocolName(group.generation().protocolName().orElse(null))
                .assignment(member.assignment());
    }
}
