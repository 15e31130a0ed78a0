package io.ottla.broker.coordinator.group.classic;

import io.ottla.broker.coordinator.group.classic.state.ClassicGroup;
import io.ottla.broker.coordinator.group.classic.state.ClassicState;
import io.ottla.broker.coordinator.group.part.CommitClaim;
import io.ottla.broker.coordinator.group.part.OffsetExpiry;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Decides who may commit and delete the offsets of a classic group. The caller handles groups that do not exist. */
public final class OffsetChecks {
    private OffsetChecks() {}

    /** Tells why an OffsetCommit is refused; empty when it is allowed. */
    public static Optional<ErrorCode> commitRefusal(ClassicGroup group, CommitClaim claim) {
        if (isOutsider(group, claim)) {
            return Optional.empty();
        }
        if (!namesMember(claim)) {
            return group.is(ClassicState.EMPTY) ? Optional.empty() : Optional.of(ErrorCode.UNKNOWN_MEMBER_ID);
        }
        Optional<ErrorCode> refusal = memberRefusal(group, claim);
        if (refusal.isEmpty() && group.is(ClassicState.COMPLETING_REBALANCE)) {
            // The member knows the new generation, but not its assignment yet.
            return Optional.of(ErrorCode.REBALANCE_IN_PROGRESS);
        }
        return refusal;
    }

    /**
     * Tells why a TxnOffsetCommit is refused; empty when it is allowed. Before version 3, producers do not name a
     * member, so there is nothing to check.
     */
    public static Optional<ErrorCode> transactionalCommitRefusal(ClassicGroup group, CommitClaim claim) {
        return isOutsider(group, claim) || !namesMember(claim) ? Optional.empty() : memberRefusal(group, claim);
    }

    /**
     * Tells if the group is empty and the commit comes from outside, such as from an admin tool or a consumer without
     * subscription.
     */
    private static boolean isOutsider(ClassicGroup group, CommitClaim claim) {
        return claim.generationOrEpoch() < 0 && group.is(ClassicState.EMPTY);
    }

    private static boolean namesMember(CommitClaim claim) {
        return claim.generationOrEpoch() >= 0 || !claim.memberId().isEmpty() || claim.instanceId() != null;
    }

    private static Optional<ErrorCode> memberRefusal(ClassicGroup group, CommitClaim claim) {
        Optional<ErrorCode> refusal = MemberCheck.refusal(group, claim.memberId(), claim.instanceId());
        if (refusal.isPresent()) {
            return refusal;
        }
        return claim.generationOrEpoch() == group.generation().id()
                ? Optional.empty()
                : Optional.of(ErrorCode.ILLEGAL_GENERATION);
    }

    /** The timers that a permitted OffsetCommit sets. It counts as a heartbeat of the member. */
    public static List<TimerCommand> timersOfCommit(ClassicGroup group, CommitClaim claim, long nowMs) {
        boolean keepsSession = group.is(ClassicState.STABLE) || group.is(ClassicState.PREPARING_REBALANCE);
        return keepsSession && group.roster().contains(claim.memberId())
                ? List.of(Heartbeat.sessionTimer(group, claim.memberId(), nowMs))
                : List.of();
    }

    /**
     * Tells why an OffsetDelete is refused as a whole; empty when it is allowed. An empty group allows it, and so does
     * a group of consumers. The caller then refuses to delete the offsets of topics to which the consumers subscribe.
     * The members of other groups, such as Kafka Connect's workers, name no topics. Such a group refuses the whole
     * request while it has members.
     */
    public static Optional<ErrorCode> deleteRefusal(ClassicGroup group) {
        return group.is(ClassicState.EMPTY) || group.generation().isConsumers()
                ? Optional.empty()
                : Optional.of(ErrorCode.NON_EMPTY_GROUP);
    }

    /**
     * Tells when the retention time of a group's offsets starts. The caller never expires offsets of subscribed topics.
     * While the group has members whose topics are unknown, as during a rebalance, no offset expires.
     */
    public static OffsetExpiry expiry(ClassicGroup group) {
        if (group.generation().protocolType().isEmpty()) {
            return new OffsetExpiry.SinceCommit();
        }
        if (group.is(ClassicState.EMPTY)) {
            OptionalLong sinceMs = group.stateSinceMs();
            return sinceMs.isPresent() ? new OffsetExpiry.Since(sinceMs.getAsLong()) : new OffsetExpiry.SinceCommit();
        }
        boolean isReadable = group.generation().isConsumers()
                && group.subscribedTopics().isPresent()
                && group.is(ClassicState.STABLE);
        return isReadable ? new OffsetExpiry.SinceCommit() : new OffsetExpiry.Never();
    }
}
