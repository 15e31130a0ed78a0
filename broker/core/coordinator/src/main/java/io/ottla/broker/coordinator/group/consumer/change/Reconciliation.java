package io.ottla.broker.coordinator.group.consumer.change;

import io.ottla.broker.coordinator.group.consumer.state.CurrentAssignment;
import io.ottla.broker.coordinator.group.consumer.state.HeldPartitions;
import io.ottla.broker.coordinator.group.consumer.state.MemberState;
import io.ottla.storage.Invariant;
import io.ottla.wire.io.Uuid;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Computes the next step of a member towards its target. First, the member gives up the partitions outside of the
 * target. Then it reaches the target's epoch, and gets each new partition that no other member holds. An instance
 * serves one step. {@code MemberState} shows the states.
 */
final class Reconciliation {
    private final CurrentAssignment current;
    private final MemberTarget target;
    private final Predicate<Uuid> isWanted;
    private final WithAnother isWithAnother;
    private final Optional<ReportedPartitions> reported;

    private Reconciliation(
            CurrentAssignment current,
            MemberTarget target,
            Predicate<Uuid> isWanted,
            WithAnother isWithAnother,
            Optional<ReportedPartitions> reported) {
        this.current = current;
        this.target = target;
        this.isWanted = isWanted;
        this.isWithAnother = isWithAnother;
        this.reported = reported;
    }

    /** Tells if another member holds a partition. */
    @FunctionalInterface
    interface WithAnother {
        boolean test(Uuid topic, int partition);
    }

    /**
     * Returns the assignment after the step; empty if the member must be fenced.
     *
     * @param isWanted tells if the member subscribes to a topic. Other topics of the target are ignored, since the
     *     target can be older than the subscription
     * @param wantsOthers true if the member has just changed its subscription. It may then hold partitions of topics
     *     that it no longer subscribes to
     * @param reported the partitions that the member's request lists; empty if the request has no list
     */
    static Optional<CurrentAssignment> next(
            CurrentAssignment current,
            MemberTarget target,
            Predicate<Uuid> isWanted,
            boolean wantsOthers,
            WithAnother isWithAnother,
            Optional<ReportedPartitions> reported) {
        return new Reconciliation(current, target, isWanted, isWithAnother, reported).next(wantsOthers);
    }

    private Optional<CurrentAssignment> next(boolean wantsOthers) {
        return switch (current.state()) {
            case STABLE -> Optional.of(fromStable(wantsOthers));
            case UNREVOKED_PARTITIONS -> Optional.of(fromUnrevoked(wantsOthers));
            case UNRELEASED_PARTITIONS -> Optional.of(towardsTarget(current.memberEpoch()));
            case UNKNOWN -> fromUnknown();
        };
    }

    private CurrentAssignment fromStable(boolean wantsOthers) {
        if (current.memberEpoch() != target.epoch()) {
            return towardsTarget(current.memberEpoch());
        }
        return wantsOthers ? withoutUnwanted() : current;
    }

    private CurrentAssignment fromUnrevoked(boolean wantsOthers) {
        if (mayHold(current.revoking())) {
            return wantsOthers ? withoutUnwanted() : current;
        }
        return towardsTarget(current.memberEpoch());
    }

    /** Handles a state that only newer brokers know. The member must first give up all partitions. */
    private Optional<CurrentAssignment> fromUnknown() {
        boolean holdsNothing = reported.map(ReportedPartitions::isEmpty).orElse(false);
        return holdsNothing ? Optional.of(towardsTarget(target.epoch())) : Optional.empty();
    }

    private boolean mayHold(HeldPartitions partitions) {
        return reported.map(partitionsOfMember -> partitionsOfMember.hasAnyOf(partitions))
                .orElse(true);
    }

    /** Takes away partitions of topics that the member no longer subscribes to, without waiting for a new target. */
    private CurrentAssignment withoutUnwanted() {
        HeldPartitions.Builder keptBuilder = new HeldPartitions.Builder();
        HeldPartitions.Builder unwantedBuilder = new HeldPartitions.Builder();
        current.assigned()
                .forEach((topic, partition, epoch) ->
                        (isWanted.test(topic) ? keptBuilder : unwantedBuilder).put(topic, partition, epoch));
        HeldPartitions kept = keptBuilder.build();
        HeldPartitions unwanted = unwantedBuilder.build();
        if (unwanted.isEmpty()) {
            return current;
        }
        HeldPartitions revoking = current.revoking().and(unwanted);
        return mayHold(revoking)
                ? changed(MemberState.UNREVOKED_PARTITIONS, current.memberEpoch(), kept, revoking)
                : changed(current.state(), current.memberEpoch(), kept, current.revoking());
    }

    private CurrentAssignment towardsTarget(int memberEpoch) {
        HeldPartitions.Builder keptBuilder = new HeldPartitions.Builder();
        HeldPartitions.Builder revokingBuilder = new HeldPartitions.Builder();
        current.assigned()
                .forEach((topic, partition, epoch) ->
                        (isTarget(topic, partition) ? keptBuilder : revokingBuilder).put(topic, partition, epoch));
        HeldPartitions kept = keptBuilder.build();
        HeldPartitions revoking = revokingBuilder.build();
        if (!revoking.isEmpty() && mayHold(revoking)) {
            return changed(MemberState.UNREVOKED_PARTITIONS, memberEpoch, kept, revoking);
        }
        HeldPartitions added = released();
        HeldPartitions assigned = kept.and(added);
        boolean isComplete = holdsAllOfTarget(assigned);
        MemberState state = isComplete ? MemberState.STABLE : MemberState.UNRELEASED_PARTITIONS;
        return changed(state, target.epoch(), assigned, HeldPartitions.NONE);
    }

    private boolean isTarget(Uuid topic, int partition) {
        return isWanted.test(topic) && target.partitions().contains(topic, partition);
    }

    /** The new partitions that no other member holds. */
    private HeldPartitions released() {
        HeldPartitions.Builder released = new HeldPartitions.Builder();
        target.partitions().forEach((topic, partition) -> {
            boolean isFree =
                    !isWithAnother.test(topic, partition) || current.revoking().contains(topic, partition);
            if (isFree && isWanted.test(topic) && !current.assigned().contains(topic, partition)) {
                released.put(topic, partition, target.epoch());
            }
        });
        return released.build();
    }

    private boolean holdsAllOfTarget(HeldPartitions assigned) {
        for (Uuid topic : target.partitions().topics()) {
            if (isWanted.test(topic)
                    && !assigned.of(topic).equals(target.partitions().of(topic))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns the new assignment. Stores the old epoch in it, so that requests from before the change remain valid.
     * Without any change, returns {@link #current}.
     */
    private CurrentAssignment changed(
            MemberState state, int memberEpoch, HeldPartitions assigned, HeldPartitions revoking) {
        boolean isSame = state == current.state()
                && memberEpoch == current.memberEpoch()
                && assigned.equals(current.assigned())
                && revoking.equals(current.revoking());
        if (isSame) {
            return current;
        }
        Invariant.check(
                revoking.isEmpty() || memberEpoch == current.memberEpoch(),
                "a member keeps its epoch until it has given up its partitions",
                current);
        assigned.forEach((topic, partition, epoch) -> Invariant.check(
                current.assigned().contains(topic, partition)
                        || current.revoking().contains(topic, partition)
                        || !isWithAnother.test(topic, partition),
                "a member gets no partition that another one holds",
                assigned));
        return new CurrentAssignment(state, memberEpoch, current.memberEpoch(), assigned, revoking);
    }
}
