package io.ottla.broker.coordinator.group.classic;

import io.ottla.broker.coordinator.group.classic.state.ClassicGroup;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroups;
import io.ottla.broker.coordinator.group.classic.state.ClassicState;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.wire.io.ApiMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides what happens when a timer of a classic group is due, and starts the session timers after a log has been
 * loaded. Changes no state itself. Used by {@link ClassicPart}.
 */
final class ClassicTimeouts {
    private final ClassicSettings settings;
    private final Rebalance rebalance;

    ClassicTimeouts(ClassicSettings settings) {
        this.settings = settings;
        this.rebalance = new Rebalance(settings);
    }

    CoordinatorDecision<GroupEvent, ApiMessage> due(ClassicGroups groups, ClassicTimer timer, long nowMs) {
        Optional<ClassicGroup> group = groups.find(timer.groupId());
        if (group.isEmpty()) {
            return CoordinatorDecision.nothing();
        }
        GroupDraft draft = GroupDraft.of(group.get(), nowMs);
        switch (timer) {
            case ClassicTimer.Session session -> sessionEnded(draft, session.memberId());
            case ClassicTimer.JoinPhase ignored -> {
                if (draft.group().is(ClassicState.PREPARING_REBALANCE)) {
                    rebalance.joinPhaseTimedOut(draft);
                }
            }
            case ClassicTimer.PendingSync ignored -> syncTimedOut(draft);
        }
        return draft.nothing();
    }

    private void sessionEnded(GroupDraft draft, String memberId) {
        ClassicGroup group = draft.group();
        if (group.isPending(memberId)) {
            rebalance.remove(draft, memberId, "did not join with the id it was given");
        } else if (group.roster().contains(memberId) && !group.member(memberId).excusedFromHeartbeat()) {
            rebalance.remove(draft, memberId, "sent no heartbeat within its session timeout");
            if (!group.is(ClassicState.PREPARING_REBALANCE)) {
                rebalance.begin(draft, "member " + memberId + " sent no heartbeat within its session timeout");
            }
        } else {
            return;
        }
        // As in Kafka, this can end the first rebalance of an empty group before group.initial.rebalance.delay.ms has
        // passed.
        if (draft.group().is(ClassicState.PREPARING_REBALANCE) && draft.group().allJoined()) {
            rebalance.endJoinPhase(draft);
        }
    }

    private void syncTimedOut(GroupDraft draft) {
        ClassicGroup group = draft.group();
        boolean expected = group.is(ClassicState.COMPLETING_REBALANCE) || group.is(ClassicState.STABLE);
        if (!expected || group.allSynced()) {
            return;
        }
        List<String> silent = new ArrayList<>(group.joining().pendingSync());
        for (String memberId : silent) {
            rebalance.remove(draft, memberId, "did not send SyncGroup");
            draft.cancelHeartbeatOf(memberId);
        }
        rebalance.begin(draft, silent + " did not send SyncGroup");
    }

    /** Starts the session timers of all members, and begins a rebalance of each group that exceeds the size limit. */
    CoordinatorDecision<GroupEvent, ApiMessage> loaded(ClassicGroups groups, long nowMs) {
        List<GroupEvent> events = new ArrayList<>();
        List<TimerCommand> timers = new ArrayList<>();
        for (ClassicGroup group : groups.all()) {
            GroupDraft draft = GroupDraft.of(group, nowMs);
            group.roster().members().forEach(draft::expectHeartbeatOf);
            if (group.roster().size() > settings.maxSize()) {
                // The rebalance lets all members commit their offsets before some are refused.
                rebalance.begin(draft, "the group exceeds its maximum size");
            }
            CoordinatorDecision<GroupEvent, ApiMessage> decision = draft.nothing();
            events.addAll(decision.events());
            timers.addAll(decision.timers());
        }
        return new CoordinatorDecision<>(events, new Outcome.Nothing<>(), List.of(), timers);
    }
}
