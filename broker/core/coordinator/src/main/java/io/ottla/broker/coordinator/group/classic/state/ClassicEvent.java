package io.ottla.broker.coordinator.group.classic.state;

import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A change to a classic group. Most changes are kept in memory only. After a rebalance, the coordinator's log gets a
 * record of the whole group. Changes after that record are lost when the coordinator moves to another broker. Each
 * {@code reason} is for log files and debugging.
 */
public sealed interface ClassicEvent extends GroupEvent {
    String groupId();

    @Override
    default Optional<CoordinatorRecord> record() {
        return Optional.empty();
    }

    /** A new member was given an id, and must repeat its request with it (KIP-394). */
    record MemberIdHandedOut(String groupId, String memberId) implements ClassicEvent {}

    /** A new member has joined. Its request waits for the end of the join phase. */
    record MemberJoined(String groupId, String protocolType, ClassicMember member) implements ClassicEvent {}

    /** A known member has joined again. Its request waits for the end of the join phase. */
    record MemberRejoined(String groupId, String memberId, Terms terms, int joinVersion) implements ClassicEvent {}

    /** A static member has returned without its member id (KIP-345). It got a new id, and the old id is fenced. */
    record StaticMemberReplaced(String groupId, String oldMemberId, String newMemberId) implements ClassicEvent {}

    /**
     * Stores the new id of a static member before the rebalance ends. If another broker takes over the group, it finds
     * this id in the log. With only the old id, it would fence the member.
     *
     * @param group the last stored record of the group, but with the new id
     */
    record StaticMemberStored(String groupId, String oldMemberId, String newMemberId, CoordinatorRecord group)
            implements ClassicEvent {
        @Override
        public Optional<CoordinatorRecord> record() {
            return Optional.of(group);
        }
    }

    /** A member has sent new timeouts or protocols, but stays in the generation. */
    record TermsChanged(String groupId, String memberId, Terms terms) implements ClassicEvent {}

    /** A member has left or was removed, or has never joined with the id it was given. */
    record MemberRemoved(String groupId, String memberId, String reason) implements ClassicEvent {}

    /** All members have to join again. {@code delay} is set for the first rebalance of an empty group. */
    record RebalanceBegan(String groupId, long atMs, Optional<RebalanceDelay> delay, String reason)
            implements ClassicEvent {}

    /** More members have joined during the delay of a first rebalance, so it is extended. */
    record RebalanceDelayed(String groupId, RebalanceDelay delay) implements ClassicEvent {}

    /** The join phase has ended. The new generation waits for the assignment by its leader. */
    record GenerationBegan(String groupId, long atMs, String leaderId) implements ClassicEvent {}

    /** A member's SyncGroup request waits for the leader's. */
    record SyncParked(String groupId, String memberId) implements ClassicEvent {}

    /** A member has sent its SyncGroup request and got its answer. */
    record SyncReceived(String groupId, String memberId) implements ClassicEvent {}

    /**
     * A consumer group has become a classic group. This event adds all protocols of its members, since the group's
     * record holds only the chosen one.
     */
    record ProtocolsLearned(String groupId, Map<String, List<MemberProtocol>> byMemberId) implements ClassicEvent {}

    /** The timeouts and protocols in a member's JoinGroup request. */
    record Terms(ClassicMember.Timeouts timeouts, List<MemberProtocol> protocols) {}
}
