package io.ottla.broker.coordinator.group.classic;

import io.ottla.broker.coordinator.group.classic.state.ClassicEvent;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroup;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroupRecords;
import io.ottla.broker.coordinator.group.classic.state.ClassicMember;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.broker.coordinator.runtime.Wake;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.record.group.GroupMetadataKey;
import io.ottla.wire.record.group.GroupMetadataValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Collects the events, answers and timers of one decision about a classic group. Each event changes a copy of the group
 * at once. The next step of the decision reads this copy.
 */
final class GroupDraft {
    private final long nowMs;
    private final List<GroupEvent> events = new ArrayList<>();
    private final List<Wake<ApiMessage>> wakes = new ArrayList<>();
    private final List<TimerCommand> timers = new ArrayList<>();
    private ClassicGroup group;

    private GroupDraft(ClassicGroup group, long nowMs) {
        this.group = group;
        this.nowMs = nowMs;
    }

    static GroupDraft of(ClassicGroup group, long nowMs) {
        return new GroupDraft(group, nowMs);
    }

    /** A draft for a new group. Its first event is {@code record}. */
    static GroupDraft ofNew(GroupEvent.Stored record, long nowMs) {
        GroupDraft draft = new GroupDraft(null, nowMs);
        draft.happened(record);
        return draft;
    }

    ClassicGroup group() {
        return group;
    }

    String groupId() {
        return group.groupId();
    }

    long nowMs() {
        return nowMs;
    }

    void happened(ClassicEvent event) {
        events.add(event);
        group = group.after(event);
    }

    void happened(GroupEvent.Stored record) {
        events.add(record);
        GroupMetadataKey key = (GroupMetadataKey) record.stored().key();
        GroupMetadataValue value =
                (GroupMetadataValue) record.stored().value().orElseThrow().message();
        group = ClassicGroupRecords.after(Optional.ofNullable(group), key, value);
    }

    /** Stores the new id of a static member, if the log has another id for its instance. */
    void storeStaticMember(String memberId) {
        ClassicGroup stored = group.stored();
        group.member(memberId)
                .instanceId()
                .flatMap(stored.roster()::memberIdOf)
                .filter(oldMemberId -> !oldMemberId.equals(memberId))
                .ifPresent(oldMemberId -> happened(new ClassicEvent.StaticMemberStored(
                        groupId(),
                        oldMemberId,
                        memberId,
                        ClassicGroupRecords.unchanged(stored.replaced(oldMemberId, memberId))
                                .stored())));
    }

    void wakeJoin(String memberId, ApiMessage response) {
        wakes.add(new Wake<>(WaiterKeys.join(groupId(), memberId), response));
    }

    void wakeSync(String memberId, ApiMessage response) {
        wakes.add(new Wake<>(WaiterKeys.sync(groupId(), memberId), response));
    }

    void expectWithin(ClassicTimer timer, long delayMs) {
        timers.add(new TimerCommand.Set(timer, nowMs + delayMs));
    }

    void expectHeartbeatOf(ClassicMember member) {
        expectWithin(
                new ClassicTimer.Session(groupId(), member.memberId()),
                member.timeouts().sessionMs());
    }

    void cancel(ClassicTimer timer) {
        timers.add(new TimerCommand.Cancel(timer));
    }

    void cancelHeartbeatOf(String memberId) {
        cancel(new ClassicTimer.Session(groupId(), memberId));
    }

    CoordinatorDecision<GroupEvent, ApiMessage> reply(ApiMessage response) {
        return decided(new Outcome.Reply<>(response));
    }

    /**
     * Lets the request wait until a later decision answers it. If this decision already has an answer for {@code
     * waiterKey}, the request gets this answer at once.
     */
    CoordinatorDecision<GroupEvent, ApiMessage> park(String waiterKey) {
        for (Wake<ApiMessage> wake : wakes) {
            if (wake.waiterKey().equals(waiterKey)) {
                return reply(wake.response());
            }
        }
        return decided(new Outcome.Park<>(waiterKey));
    }

    CoordinatorDecision<GroupEvent, ApiMessage> nothing() {
        return decided(new Outcome.Nothing<>());
    }

    private CoordinatorDecision<GroupEvent, ApiMessage> decided(Outcome<ApiMessage> outcome) {
        return new CoordinatorDecision<>(List.copyOf(events), outcome, List.copyOf(wakes), List.copyOf(timers));
    }
}
