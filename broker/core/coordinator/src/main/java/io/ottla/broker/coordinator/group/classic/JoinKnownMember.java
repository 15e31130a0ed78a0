package io.ottla.broker.coordinator.group.classic;

import io.ottla.broker.coordinator.group.classic.state.ClassicEvent;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroup;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import java.util.Optional;

/** Decides on a JoinGroup request with a member id. Used by {@link JoinGroup}. */
final class JoinKnownMember {
    private final Rebalance rebalance;

    JoinKnownMember(Rebalance rebalance) {
        this.rebalance = rebalance;
    }

    CoordinatorDecision<GroupEvent, ApiMessage> decide(GroupDraft draft, Joining joining) {
        ClassicGroup group = draft.group();
        String memberId = joining.memberId();
        if (group.isPending(memberId)) {
            if (joining.instanceId() != null) {
                // Only dynamic members are given ids in advance, so this request breaks the protocol.
                return draft.reply(JoinAnswers.error(ErrorCode.UNKNOWN_SERVER_ERROR, MemberIds.UNKNOWN));
            }
            return JoinNewMember.add(draft, joining, memberId, rebalance);
        }
        Optional<ErrorCode> refusal = MemberCheck.refusal(group, memberId, joining.instanceId());
        if (refusal.isPresent()) {
            return draft.reply(JoinAnswers.refused(refusal.get(), memberId, joining.version()));
        }
        boolean hasChanges =
                !group.member(memberId).protocols().equals(joining.terms().protocols());
        return switch (group.state()) {
            case PREPARING_REBALANCE -> joinAgain(draft, joining, "joins the rebalance");
            case COMPLETING_REBALANCE ->
                hasChanges ? joinAgain(draft, joining, "changed its protocols") : tellAgain(draft, joining);
            case STABLE -> {
                if (group.isLeader(memberId)) {
                    // The leader may need a new assignment although its protocols are the same. For example, a topic
                    // may have new partitions.
                    yield joinAgain(draft, joining, "leads and asks for a rebalance");
                }
                yield hasChanges ? joinAgain(draft, joining, "changed its protocols") : tellAgain(draft, joining);
            }
            case EMPTY, DEAD -> draft.reply(JoinAnswers.error(ErrorCode.UNKNOWN_MEMBER_ID, memberId));
        };
    }

    private CoordinatorDecision<GroupEvent, ApiMessage> joinAgain(GroupDraft draft, Joining joining, String action) {
        String memberId = joining.memberId();
        draft.happened(new ClassicEvent.MemberRejoined(draft.groupId(), memberId, joining.terms(), joining.version()));
        rebalance.beginOrContinue(
                draft, "member " + memberId + ' ' + action + "; client's reason: " + joining.reason());
        return draft.park(WaiterKeys.join(draft.groupId(), memberId));
    }

    /** Repeats the answer for a member that may have missed it. Changes nothing. */
    private static CoordinatorDecision<GroupEvent, ApiMessage> tellAgain(GroupDraft draft, Joining joining) {
        return draft.reply(JoinAnswers.current(draft.group(), joining.memberId()));
    }
}
