package io.ottla.broker.coordinator.group.classic;

import io.ottla.broker.coordinator.group.classic.ClassicTimer.Session;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroup;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroups;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.HeartbeatRequest;
import io.ottla.wire.message.HeartbeatResponse;
import java.util.List;
import java.util.Optional;

/**
 * Decides on Heartbeat, versions 0 to 4. The only effect is a restart of the member's session timer, so retries are
 * harmless. Used by {@link ClassicPart}, and has no state.
 */
final class Heartbeat {

    CoordinatorDecision<GroupEvent, ApiMessage> decide(ClassicGroups groups, HeartbeatRequest request, long nowMs) {
        if (request.groupId().isEmpty()) {
            return answer(ErrorCode.INVALID_GROUP_ID);
        }
        Optional<ClassicGroup> found = groups.find(request.groupId());
        if (found.isEmpty()) {
            return answer(ErrorCode.UNKNOWN_MEMBER_ID);
        }
        ClassicGroup group = found.get();
        Optional<ErrorCode> refusal = MemberCheck.refusal(group, request.memberId(), request.groupInstanceId());
        if (refusal.isPresent()) {
            return answer(refusal.get());
        }
        if (request.generationId() != group.generation().id()) {
            return answer(ErrorCode.ILLEGAL_GENERATION);
        }
        ErrorCode error = switch (group.state()) {
            case EMPTY, DEAD -> ErrorCode.UNKNOWN_MEMBER_ID;
            case PREPARING_REBALANCE -> ErrorCode.REBALANCE_IN_PROGRESS;
            // Members start their heartbeats as soon as they have joined, before they get their assignment.
            case COMPLETING_REBALANCE, STABLE -> ErrorCode.NONE;
        };
        return answer(error).withTimers(List.of(sessionTimer(group, request.memberId(), nowMs)));
    }

    /** Restarts the session timer after any sign of life from a member. */
    static TimerCommand sessionTimer(ClassicGroup group, String memberId, long nowMs) {
        int sessionMs = group.member(memberId).timeouts().sessionMs();
        return new TimerCommand.Set(new Session(group.groupId(), memberId), nowMs + sessionMs);
    }

    private static CoordinatorDecision<GroupEvent, ApiMessage> answer(ErrorCode error) {
        return CoordinatorDecision.reply(new HeartbeatResponse().errorCode(error.code()));
    }
}
