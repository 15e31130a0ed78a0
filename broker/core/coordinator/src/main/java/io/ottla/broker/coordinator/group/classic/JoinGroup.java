package io.ottla.broker.coordinator.group.classic;

import io.ottla.broker.coordinator.group.classic.state.ClassicEvent;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroup;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroupRecords;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroups;
import io.ottla.broker.coordinator.group.classic.state.ClassicMember;
import io.ottla.broker.coordinator.group.part.GroupCommand.Request;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupProtocols;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.JoinGroupRequest;
import io.ottla.wire.message.JoinGroupResponse;
import java.util.Optional;

/**
 * Decides on JoinGroup, versions 0 to 9, for classic groups. A new or returning member usually starts a rebalance. Its
 * request is answered when the join phase ends. Used by {@link ClassicPart}; changes no state itself.
 */
final class JoinGroup {
    private final ClassicSettings settings;
    private final Rebalance rebalance;
    private final JoinNewMember newMember;
    private final JoinKnownMember knownMember;

    JoinGroup(ClassicSettings settings, MemberIds memberIds) {
        this.settings = settings;
        this.rebalance = new Rebalance(settings);
        this.newMember = new JoinNewMember(memberIds, rebalance);
        this.knownMember = new JoinKnownMember(rebalance);
    }

    /** Checks the parts of a request that do not depend on the group. */
    Optional<ErrorCode> refusal(JoinGroupRequest request) {
        if (request.groupId().isEmpty()) {
            return Optional.of(ErrorCode.INVALID_GROUP_ID);
        }
        return settings.allowsSessionTimeout(request.sessionTimeoutMs())
                ? Optional.empty()
                : Optional.of(ErrorCode.INVALID_SESSION_TIMEOUT);
    }

    CoordinatorDecision<GroupEvent, ApiMessage> decide(
            ClassicGroups groups, Request<JoinGroupRequest> request, long nowMs) {
        JoinGroupRequest message = request.message();
        Optional<ErrorCode> refusal = refusal(message);
        if (refusal.isPresent()) {
            return CoordinatorDecision.reply(JoinAnswers.error(refusal.get(), message.memberId()));
        }
        Joining joining = Joining.of(request);
        Optional<ClassicGroup> group = groups.find(message.groupId());
        if (group.isEmpty() && !joining.isNew()) {
            return CoordinatorDecision.reply(JoinAnswers.error(ErrorCode.UNKNOWN_MEMBER_ID, message.memberId()));
        }
        GroupDraft draft = group.map(existing -> GroupDraft.of(existing, nowMs))
                .orElseGet(() -> GroupDraft.ofNew(ClassicGroupRecords.created(message.groupId(), nowMs), nowMs));
        return decide(draft, joining);
    }

    private CoordinatorDecision<GroupEvent, ApiMessage> decide(GroupDraft draft, Joining joining) {
        if (!hasRoomFor(draft.group(), joining.memberId())) {
            if (draft.group().roster().contains(joining.memberId())
                    || draft.group().isPending(joining.memberId())) {
                draft.happened(new ClassicEvent.MemberRemoved(
                        draft.groupId(), joining.memberId(), "the group has reached its maximum size"));
                // The others may have waited only for this member.
                rebalance.continueJoinPhase(draft);
            }
            return draft.reply(JoinAnswers.error(ErrorCode.GROUP_MAX_SIZE_REACHED, MemberIds.UNKNOWN));
        }
        if (!draft.group().supports(joining.protocolType(), joining.terms().protocols())) {
            JoinGroupResponse refusal = JoinAnswers.error(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, joining.memberId());
            ClassicGroup group = draft.group();
            group.generation()
                    .protocolType()
                    .ifPresent(type ->
                            GroupProtocols.addTo(refusal, type, group.roster().commonProtocols()));
            return draft.reply(refusal);
        }
        return joining.isNew() ? newMember.decide(draft, joining) : knownMember.decide(draft, joining);
    }

    /**
     * Tells if the group has a place for this member. During the join phase only members that have joined count. So if
     * the limit was lowered, the last to join are refused.
     */
    private boolean hasRoomFor(ClassicGroup group, String memberId) {
        return switch (group.state()) {
            case EMPTY, DEAD -> true;
            case PREPARING_REBALANCE ->
                group.roster().awaitingJoin() < settings.maxSize()
                        || group.roster()
                                .find(memberId)
                                .map(ClassicMember::awaitsJoin)
                                .orElse(false);
            case COMPLETING_REBALANCE, STABLE ->
                group.roster().size() < settings.maxSize() || group.roster().contains(memberId);
        };
    }
}
