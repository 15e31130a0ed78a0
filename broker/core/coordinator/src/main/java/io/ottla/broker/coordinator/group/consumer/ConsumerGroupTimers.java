package io.ottla.broker.coordinator.group.consumer;

import io.ottla.broker.coordinator.group.consumer.change.ConsumerGroupTimer;
import io.ottla.broker.coordinator.group.consumer.change.MemberRemovals;
import io.ottla.broker.coordinator.group.consumer.change.RegexLookups;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroup;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroups;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerMember;
import io.ottla.broker.coordinator.group.consumer.state.MemberState;
import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.wire.io.ApiMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides what happens when a timer of a consumer group is due. For example, a member is removed when its session ends.
 * Used by {@link ConsumerGroupPart}; changes no state itself.
 */
final class ConsumerGroupTimers {
    private final ConsumerGroups groups;
    private final RegexLookups lookups;
    private final MemberRemovals removals;

    ConsumerGroupTimers(ConsumerGroups groups, RegexLookups lookups, MemberRemovals removals) {
        this.groups = groups;
        this.lookups = lookups;
        this.removals = removals;
    }

    /** The timers to set once the groups have been loaded from the log. Each member gets its full time again. */
    public List<TimerCommand> loaded(long nowMs) {
        List<TimerCommand> timers = new ArrayList<>();
        for (ConsumerGroup group : groups.all()) {
            for (ConsumerMember member : group.members()) {
                timers.add(new TimerCommand.Set(
                        new ConsumerGroupTimer.Session(group.groupId(), member.memberId()),
                        nowMs + groups.sessionTimeoutMs(group, member)));
                if (mustRevoke(member)) {
                    timers.add(new TimerCommand.Set(
                            new ConsumerGroupTimer.Revocation(group.groupId(), member.memberId()),
                            nowMs + member.metadata().rebalanceTimeoutMs()));
                }
            }
        }
        return timers;
    }

    private static boolean mustRevoke(ConsumerMember member) {
        return member.current().state() == MemberState.UNREVOKED_PARTITIONS
                && member.epoch() >= 0
                && !member.isClassic();
    }

    public CoordinatorDecision<GroupEvent, ApiMessage> due(ConsumerGroupTimer timer, long nowMs) {
        return switch (timer) {
            case ConsumerGroupTimer.Session session ->
                fence(session.groupId(), session.memberId(), member -> true, nowMs);
            case ConsumerGroupTimer.Revocation revocation ->
                fence(revocation.groupId(), revocation.memberId(), ConsumerGroupTimers::mustRevoke, nowMs);
            case ConsumerGroupTimer.ClassicJoin join -> fence(join.groupId(), join.memberId(), member -> true, nowMs);
            case ConsumerGroupTimer.ClassicSync sync -> fence(sync.groupId(), sync.memberId(), member -> true, nowMs);
            case ConsumerGroupTimer.RegexLookup lookup -> lookups.decide(lookup, nowMs);
        };
    }

    private CoordinatorDecision<GroupEvent, ApiMessage> fence(
            String groupId, String memberId, Predicate<ConsumerMember> condition, long nowMs) {
        Draft draft = new Draft(nowMs);
        groups.find(groupId)
                .ifPresent(group -> group.member(memberId)
                        .filter(condition)
                        .ifPresent(member -> removals.remove(group, List.of(member), draft)));
        return draft.nothing();
    }
}
