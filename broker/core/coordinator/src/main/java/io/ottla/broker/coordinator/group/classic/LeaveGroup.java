package io.ottla.broker.coordinator.group.classic;

import io.ottla.broker.coordinator.group.classic.state.ClassicGroup;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroups;
import io.ottla.broker.coordinator.group.part.GroupCommand.Request;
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
 * Decides on LeaveGroup, versions 0 to 5. From version 3 on, a request may name several members. Admin tools remove
 * static members by their instance ids. Used by {@link ClassicPart}; changes no state itself.
 */
final class LeaveGroup {
    private static final int SEVERAL_FROM = 3;

    private final Rebalance rebalance;

    LeaveGroup(ClassicSettings settings) {
        this.rebalance = new Rebalance(settings);
    }

    CoordinatorDecision<GroupEvent, ApiMessage> decide(
            ClassicGroups groups, Request<LeaveGroupRequest> request, long nowMs) {
        LeaveGroupRequest message = request.message();
        int version = request.caller().apiVersion();
        if (message.groupId().isEmpty()) {
            return CoordinatorDecision.reply(new LeaveGroupResponse().errorCode(ErrorCode.INVALID_GROUP_ID.code()));
        }
        List<MemberIdentity> leaving = leaving(message, version);
        Optional<ClassicGroup> group = groups.find(message.groupId());
        if (group.isEmpty()) {
            List<MemberResponse> unknown = new ArrayList<>();
            leaving.forEach(member -> unknown.add(answer(member, ErrorCode.UNKNOWN_MEMBER_ID)));
            return CoordinatorDecision.reply(shaped(unknown, version));
        }
        GroupDraft draft = GroupDraft.of(group.get(), nowMs);
        List<MemberResponse> answers = new ArrayList<>();
        boolean hasAnyLeft = false;
        for (MemberIdentity member : leaving) {
            ErrorCode error = leave(draft, member);
            answers.add(answer(member, error));
            hasAnyLeft |= error == ErrorCode.NONE;
        }
        if (hasAnyLeft) {
            rebalanceOthers(draft);
        }
        return draft.reply(shaped(answers, version));
    }

    /** The members that a request names, in the form of version 3 and later. */
    private static List<MemberIdentity> leaving(LeaveGroupRequest request, int version) {
        return version >= SEVERAL_FROM ? request.members() : List.of(new MemberIdentity().memberId(request.memberId()));
    }

    /** A response in the form that the version requires. Before version 3 it has a single error. */
    private static LeaveGroupResponse shaped(List<MemberResponse> answers, int version) {
        return version >= SEVERAL_FROM
                ? new LeaveGroupResponse().members(answers)
                : new LeaveGroupResponse().errorCode(answers.getFirst().errorCode());
    }

    /** The entry for one member in the response. */
    private static MemberResponse answer(MemberIdentity member, ErrorCode error) {
        return new MemberResponse()
                .memberId(member.memberId())
                .groupInstanceId(member.groupInstanceId())
                .errorCode(error.code());
    }

    private ErrorCode leave(GroupDraft draft, MemberIdentity leaving) {
        ClassicGroup group = draft.group();
        String memberId = leaving.memberId();
        if (memberId.equals(MemberIds.UNKNOWN)) {
            Optional<String> current =
                    Optional.ofNullable(leaving.groupInstanceId()).flatMap(group.roster()::memberIdOf);
            if (current.isEmpty()) {
                return ErrorCode.UNKNOWN_MEMBER_ID;
            }
            memberId = current.get();
        } else if (!group.isPending(memberId)) {
            Optional<ErrorCode> refusal = MemberCheck.refusal(group, memberId, leaving.groupInstanceId());
            if (refusal.isPresent()) {
                return refusal.get();
            }
        }
        String reason = leaving.reason() == null ? "not provided" : leaving.reason();
        draft.cancelHeartbeatOf(memberId);
        rebalance.remove(draft, memberId, "left; client's reason: " + reason);
        return ErrorCode.NONE;
    }

    private void rebalanceOthers(GroupDraft draft) {
        switch (draft.group().state()) {
            case STABLE, COMPLETING_REBALANCE -> rebalance.begin(draft, "members have left");
            case PREPARING_REBALANCE -> rebalance.continueJoinPhase(draft);
            case EMPTY, DEAD -> {
                // No rebalance is needed. The group had no members, and the clients that left had only asked for an id.
            }
        }
    }
}
