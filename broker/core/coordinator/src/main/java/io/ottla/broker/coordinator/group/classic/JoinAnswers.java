package io.ottla.broker.coordinator.group.classic;

import io.ottla.broker.coordinator.group.classic.state.ClassicGroup;
import io.ottla.broker.coordinator.group.classic.state.ClassicMember;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.JoinGroupResponse;
import io.ottla.wire.message.JoinGroupResponse.JoinGroupResponseMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds JoinGroup responses. */
final class JoinAnswers {
    /** The first version whose response may have no protocol (null). Earlier ones use the empty string. */
    private static final int NULLABLE_PROTOCOL_FROM = 7;

    private JoinAnswers() {}

    static JoinGroupResponse error(ErrorCode error, String memberId) {
        return new JoinGroupResponse().errorCode(error.code()).memberId(memberId);
    }

    /** Like {@link #error}, but from version 7 on, the protocol is null instead of the empty string. */
    static JoinGroupResponse refused(ErrorCode error, String memberId, int version) {
        return error(error, memberId).protocolName(version < NULLABLE_PROTOCOL_FROM ? "" : null);
    }

    /** The current generation, for one of its members. Only the leader gets the list of members. */
    static JoinGroupResponse current(ClassicGroup group, String memberId) {
        return generation(group, memberId).members(group.isLeader(memberId) ? members(group) : new ArrayList<>());
    }

    /** The current generation without its members. */
    static JoinGroupResponse generation(ClassicGroup group, String memberId) {
        Optional<String> leader = group.generation().leaderId();
        return new JoinGroupResponse()
                .memberId(memberId)
                .generationId(group.generation().id())
                .protocolType(group.generation().protocolType().orElse(null))
                .protocolName(group.generation().protocolName().orElseThrow())
                .leader(leader.orElseThrow());
    }

    private static List<JoinGroupResponseMember> members(ClassicGroup group) {
        String protocol = group.generation().protocolName().orElseThrow();
        List<JoinGroupResponseMember> members = new ArrayList<>(group.roster().size());
        for (ClassicMember member : group.roster().members()) {
            members.add(new JoinGroupResponseMember()
                    .memberId(member.memberId())
                    .groupInstanceId(member.instanceId().orElse(null))
                    .metadata(member.metadata(protocol)));
        }
        return members;
    }
}
