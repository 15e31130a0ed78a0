package io.ottla.broker.coordinator.group.consumer;

import io.ottla.broker.coordinator.group.consumer.change.MemberRemovals;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroup;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerMember;
import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.LeaveGroupRequest;
import io.ottla.wire.message.LeaveGroupRequest.MemberIdentity;
import io.ottla.wire.message.LeaveGroupResponse;
import io.ottla.wire.message.LeaveGroupResponse.MemberResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides on LeaveGroup, versions 0 to 5, for consumer groups. The leaving members may use the classic or the consumer
 * protocol. A request may name a static member by its instance id alone. Used by {@link ConsumerGroupPart}; changes no
 * state itself.
 */
final class ClassicLeaves {
    /** The first version with several members. Earlier versions have one member and one error. */
    private static final int SEVERAL_VERSION = 3;

    private final MemberRemovals removals;

    ClassicLeaves(MemberRemovals removals) {
        this.removals = removals;
    }

    CoordinatorDecision<GroupEvent, ApiMessage> decide(
            ConsumerGroup group, LeaveGroupRequest request, int version, long nowMs) {
        List<MemberIdentity> identities = version < SEVERAL_VERSION
                ? List.of(new MemberIdentity().memberId(request.memberId()))
                : request.members();
        List<ConsumerMember> leaving = new ArrayList<>();
        List<MemberResponse> answers = new ArrayList<>();
        for (MemberIdentity identity : identities) {
            ErrorCode error = leave(group, identity, leaving);
            answers.add(new MemberResponse()
                    .memberId(identity.memberId())
                    .groupInstanceId(identity.groupInstanceId())
                    .errorCode(error.code()));
        }
        Draft draft = new Draft(nowMs);
        removals.remove(group, leaving, draft);
        return draft.reply(
                version < SEVERAL_VERSION
                        ? new LeaveGroupResponse().errorCode(answers.getFirst().errorCode())
                        : new LeaveGroupResponse().members(answers));
    }

    private static ErrorCode leave(ConsumerGroup group, MemberIdentity identity, List<ConsumerMember> leaving) {
        boolean isStatic = identity.groupInstanceId() != null;
        Optional<ConsumerMember> found =
                isStatic ? group.staticMember(identity.groupInstanceId()) : group.member(identity.memberId());
        if (found.isEmpty()) {
            return ErrorCode.UNKNOWN_MEMBER_ID;
        }
        boolean isNamed = !isStatic || !identity.memberId().isEmpty();
        if (isNamed && !found.get().memberId().equals(identity.memberId())) {
            return ErrorCode.FENCED_INSTANCE_ID;
        }
        if (!leaving.contains(found.get())) {
            leaving.add(found.get());
        }
        return ErrorCode.NONE;
    }
}
