package io.ottla.broker.coordinator.group.classic;

import io.ottla.broker.coordinator.group.classic.ClassicTimer.JoinPhase;
import io.ottla.broker.coordinator.group.classic.ClassicTimer.PendingSync;
import io.ottla.broker.coordinator.group.classic.state.ClassicEvent;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroup;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroupRecords;
import io.ottla.broker.coordinator.group.classic.state.ClassicMember;
import io.ottla.broker.coordinator.group.classic.state.MemberProtocol;
import io.ottla.broker.coordinator.group.classic.state.ProtocolSelection;
import io.ottla.broker.coordinator.group.classic.state.Roster;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Ends a classic group that becomes a consumer group, and creates a classic group from a consumer group (KIP-848). The
 * decisions returned here change only the classic group. The caller adds the changes of the consumer group.
 */
public final class GroupConversion {
    private final Rebalance rebalance;

    public GroupConversion(ClassicSettings settings) {
        this.rebalance = new Rebalance(settings);
    }

    /**
     * Ends a classic group that becomes a consumer group. Waiting requests get {@code REBALANCE_IN_PROGRESS}, so that
     * their members join again. Cancels all timers of the group.
     */
    public CoordinatorDecision<GroupEvent, ApiMessage> leaveClassic(ClassicGroup group, long nowMs) {
        GroupDraft draft = GroupDraft.of(group, nowMs);
        for (ClassicMember member : group.roster().members()) {
            if (member.awaitsJoin()) {
                draft.wakeJoin(
                        member.memberId(), JoinAnswers.error(ErrorCode.REBALANCE_IN_PROGRESS, member.memberId()));
            }
            if (member.awaitsSync()) {
                draft.wakeSync(member.memberId(), SyncAnswers.error(ErrorCode.REBALANCE_IN_PROGRESS));
            }
            draft.cancelHeartbeatOf(member.memberId());
        }
        group.joining().pendingJoin().forEach(draft::cancelHeartbeatOf);
        draft.cancel(new JoinPhase(group.groupId()));
        draft.cancel(new PendingSync(group.groupId()));
        CoordinatorDecision<GroupEvent, ApiMessage> ended = draft.nothing();
        return new CoordinatorDecision<>(
                List.of(ClassicGroupRecords.removed(group.groupId())), ended.outcome(), ended.wakes(), ended.timers());
    }

    /** The assignment protocol, such as {@code range}, that these members would choose in a classic group. */
    public static String protocolFor(Collection<ClassicMember> members) {
        return ProtocolSelection.select(roster(members));
    }

    /**
     * Creates a stable classic group from a consumer group. All remaining members must use the classic protocol.
     *
     * @param generationId the consumer group's epoch
     * @param members the members with their assignments
     * @param rebalanceReason set if a rebalance must follow at once
     */
    public CoordinatorDecision<GroupEvent, ApiMessage> becomeClassic(
            String groupId,
            int generationId,
            Collection<ClassicMember> members,
            Optional<String> rebalanceReason,
            long nowMs) {
        ClassicGroup group = ClassicGroup.ofConsumers(groupId, generationId, roster(members), nowMs);
        GroupDraft draft = GroupDraft.ofNew(ClassicGroupRecords.unchanged(group), nowMs);
        Map<String, List<MemberProtocol>> protocols = new LinkedHashMap<>();
        for (ClassicMember member : group.roster().members()) {
            protocols.put(member.memberId(), member.protocols());
            draft.expectHeartbeatOf(member);
        }
        draft.happened(new ClassicEvent.ProtocolsLearned(groupId, protocols));
        rebalanceReason.ifPresent(reason -> rebalance.begin(draft, reason));
        return draft.nothing();
    }

    private static Roster roster(Collection<ClassicMember> members) {
        Roster roster = Roster.EMPTY;
        for (ClassicMember member : members) {
            roster = roster.with(member);
        }
        return roster;
    }
}
