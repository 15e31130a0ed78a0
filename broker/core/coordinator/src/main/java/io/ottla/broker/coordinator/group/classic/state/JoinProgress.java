package io.ottla.broker.coordinator.group.classic.state;

import java.util.Optional;
import org.pcollections.PSet;
import org.pcollections.TreePSet;

/**
 * The progress of a classic group's rebalance. {@link ClassicMember.Progress} has the progress of each member.
 * Immutable. Not stored in the log.
 *
 * @param pendingJoin new members that have got an id, but have not joined with it yet. The join phase waits for them
 * @param pendingSync members of the new generation that have not sent SyncGroup yet
 * @param firstDelay the delay of the group's first rebalance, while it lasts
 * @param memberAdded whether a new member has joined during this delay
 * @param pendingChars the length of all ids in {@code pendingJoin}. An id begins with the client's, which may be long
 */
public record JoinProgress(
        PSet<String> pendingJoin,
        PSet<String> pendingSync,
        Optional<RebalanceDelay> firstDelay,
        boolean memberAdded,
        long pendingChars) {
    static final JoinProgress NONE = new JoinProgress(TreePSet.empty(), TreePSet.empty(), Optional.empty(), false, 0);

    JoinProgress awaitingJoinOf(String memberId) {
        return new JoinProgress(
                pendingJoin.plus(memberId), pendingSync, firstDelay, memberAdded, pendingChars + memberId.length());
    }

    JoinProgress joined(String memberId) {
        return new JoinProgress(
                pendingJoin.minus(memberId),
                pendingSync,
                firstDelay,
                memberAdded || firstDelay.isPresent(),
                charsWithout(memberId));
    }

    JoinProgress forgetting(String memberId) {
        return new JoinProgress(
                pendingJoin.minus(memberId),
                pendingSync.minus(memberId),
                firstDelay,
                memberAdded,
                charsWithout(memberId));
    }

    private long charsWithout(String memberId) {
        return pendingJoin.contains(memberId) ? pendingChars - memberId.length() : pendingChars;
    }

    JoinProgress synced(String memberId) {
        return new JoinProgress(pendingJoin, pendingSync.minus(memberId), firstDelay, memberAdded, pendingChars);
    }

    JoinProgress replaced(String oldMemberId, String newMemberId) {
        if (!pendingSync.contains(oldMemberId)) {
            return this;
        }
        return awaitingSyncOf(pendingSync.minus(oldMemberId).plus(newMemberId));
    }

    JoinProgress rebalancing(Optional<RebalanceDelay> delay) {
        return new JoinProgress(pendingJoin, TreePSet.empty(), delay, false, pendingChars);
    }

    JoinProgress awaitingSyncOf(PSet<String> memberIds) {
        return new JoinProgress(pendingJoin, memberIds, Optional.empty(), false, pendingChars);
    }
}
