package io.ottla.broker.coordinator.group.streams;

import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.streams.state.MemberRecords;
import io.ottla.broker.coordinator.group.streams.state.StreamsGroup;
import io.ottla.broker.coordinator.group.streams.state.StreamsMember;
import io.ottla.broker.coordinator.group.streams.state.StreamsRecords;

/** Decides what happens when a member leaves a streams group, or is removed from it. */
final class Departures {
    private Departures() {}

    /** Removes a member. Its tasks are free at once, and the next heartbeat of another member shares them out. */
    static void remove(StreamsGroup group, String memberId, Draft draft) {
        erase(group.groupId(), memberId, draft);
        draft.happens(StreamsRecords.nextEpoch(group, group.basis()));
        if (group.members().size() == 1) {
            draft.happens(StreamsRecords.targetEpoch(group.groupId(), group.epoch() + 1, draft.nowMs()));
        }
    }

    /** Deletes the records and timers of a member, and leaves the group's epoch alone. */
    static void erase(String groupId, String memberId, Draft draft) {
        draft.happens(MemberRecords.removal(groupId, memberId));
        draft.cancel(new StreamsTimer.Session(groupId, memberId));
        draft.cancel(new StreamsTimer.Revocation(groupId, memberId));
    }

    /** Keeps the tasks of a static member until it comes back, or its session ends. */
    static void goAway(String groupId, StreamsMember member, Draft draft) {
        draft.happens(
                MemberRecords.held(groupId, member.memberId(), member.held().away()));
        draft.cancel(new StreamsTimer.Revocation(groupId, member.memberId()));
    }
}
