package io.ottla.broker.coordinator.group.classic;

import io.ottla.broker.coordinator.group.classic.state.ClassicEvent;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroup;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroupRecords;
import io.ottla.broker.coordinator.group.classic.state.ClassicMember;
import io.ottla.broker.coordinator.group.classic.state.ClassicState;
import io.ottla.broker.coordinator.group.classic.state.ProtocolSelection;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.JoinGroupResponse;

/**
 * Decides on the JoinGroup request of a static member that has restarted and lost its member id (KIP-345). The member
 * gets a new id, and its old id is fenced. If the group is stable and its protocol stays the same, no rebalance is
 * needed. Used by {@link JoinGroup}.
 */
final class JoinStaticMember {
    private final Rebalance rebalance;

    JoinStaticMember(Rebalance rebalance) {
        this.rebalance = rebalance;
    }

    CoordinatorDecision<GroupEvent, ApiMessage> decide(
            GroupDraft draft, Joining joining, String oldMemberId, String newMemberId) {
        ClassicGroup before = draft.group();
        fence(draft, before.member(oldMemberId));
        draft.happened(new ClassicEvent.StaticMemberReplaced(draft.groupId(), oldMemberId, newMemberId));
        draft.cancelHeartbeatOf(oldMemberId);
        draft.expectHeartbeatOf(draft.group().member(newMemberId));
        if (before.is(ClassicState.STABLE)) {
            return returnToStable(draft, joining, before, newMemberId);
        }
        draft.storeStaticMember(newMemberId);
        joinAgain(draft, joining, newMemberId);
        if (before.is(ClassicState.COMPLETING_REBALANCE)) {
            // The leader may already have the list of members, with the old id. It would then assign partitions to a
            // member that no longer exists.
            rebalance.begin(draft, reason(joining, newMemberId));
        } else {
            rebalance.continueJoinPhase(draft);
        }
        return draft.park(WaiterKeys.join(draft.groupId(), newMemberId));
    }

    private static void fence(GroupDraft draft, ClassicMember old) {
        old.progress()
                .joinParkedVersion()
                .ifPresent(version -> draft.wakeJoin(
                        old.memberId(), JoinAnswers.refused(ErrorCode.FENCED_INSTANCE_ID, old.memberId(), version)));
        if (old.awaitsSync()) {
            draft.wakeSync(old.memberId(), SyncAnswers.error(ErrorCode.FENCED_INSTANCE_ID));
        }
    }

    private CoordinatorDecision<GroupEvent, ApiMessage> returnToStable(
            GroupDraft draft, Joining joining, ClassicGroup before, String newMemberId) {
        draft.happened(new ClassicEvent.TermsChanged(draft.groupId(), newMemberId, joining.terms()));
        String selected = ProtocolSelection.select(draft.group().roster());
        if (!selected.equals(before.generation().protocolName().orElseThrow())) {
            draft.storeStaticMember(newMemberId);
            joinAgain(draft, joining, newMemberId);
            rebalance.begin(draft, reason(joining, newMemberId));
            return draft.park(WaiterKeys.join(draft.groupId(), newMemberId));
        }
        draft.happened(ClassicGroupRecords.unchanged(draft.group()));
        return draft.reply(welcomeBack(draft.group(), joining, before, newMemberId));
    }

    /**
     * Answers a member that returned without a rebalance. A returning leader must not assign partitions again, because
     * no member waits for them. Since version 9, the response can tell the leader to skip the assignment (KIP-814).
     * Earlier versions name the leader's old id, so that the leader takes itself for a follower.
     */
    private static JoinGroupResponse welcomeBack(
            ClassicGroup group, Joining joining, ClassicGroup before, String newMemberId) {
        if (joining.canSkipAssignment()) {
            return JoinAnswers.current(group, newMemberId).skipAssignment(group.isLeader(newMemberId));
        }
        return JoinAnswers.generation(group, newMemberId)
                .leader(before.generation().leaderId().orElseThrow());
    }

    private static void joinAgain(GroupDraft draft, Joining joining, String newMemberId) {
        draft.happened(
                new ClassicEvent.MemberRejoined(draft.groupId(), newMemberId, joining.terms(), joining.version()));
    }

    private static String reason(Joining joining, String newMemberId) {
        return "static member " + newMemberId + " returned with changes; client's reason: " + joining.reason();
    }
}
