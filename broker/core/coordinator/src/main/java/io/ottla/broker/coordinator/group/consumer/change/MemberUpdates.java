package io.ottla.broker.coordinator.group.consumer.change;

import io.ottla.broker.coordinator.group.consumer.assignor.Assignor;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroup;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroupEvent;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroups;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerMember;
import io.ottla.broker.coordinator.group.consumer.state.CurrentAssignment;
import io.ottla.broker.coordinator.group.consumer.state.MemberMetadata;
import io.ottla.broker.coordinator.group.consumer.state.MemberState;
import io.ottla.broker.coordinator.group.consumer.state.Subscriptions;
import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.GroupCommand.Caller;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.Refusal;
import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Predicate;

/**
 * Decides what a request of a member changes, and adds the changes to a {@link Draft}. As far as necessary, the member
 * gets new metadata, the group gets a higher epoch and a new target, and the member takes a step towards its target.
 * Reads the {@link ConsumerGroups}, but does not change them. Called on the thread that owns them.
 */
public final class MemberUpdates {
    private final ConsumerGroups groups;
    private final RegexLookups lookups;

    public MemberUpdates(ConsumerGroups groups, RegexLookups lookups) {
        this.groups = groups;
        this.lookups = lookups;
    }

    public sealed interface Result {}

    /**
     * @param member the member after the update
     * @param groupEpoch the group's epoch after the update
     * @param targetEpoch below {@code groupEpoch} while the next target has to wait
     */
    public record Updated(ConsumerMember member, int groupEpoch, int targetEpoch) implements Result {}

    public record Refused(Refusal refusal) implements Result {}

    /** @param reported the partitions that the member holds; empty if the request does not list them */
    public Result decide(
            ConsumerGroup group,
            MemberChange change,
            Optional<ReportedPartitions> reported,
            Caller caller,
            Draft draft) {
        MemberMetadata before = change.before().metadata();
        MemberMetadata after = change.after().metadata();
        RegexChange regex = RegexChange.of(group, before, after);
        change.replaced().ifPresent(replaced -> {
            draft.happens(replace(group, replaced, change.before()));
            draft.timers().addAll(ConsumerGroupTimer.cancelAll(group.groupId(), replaced.memberId()));
        });
        boolean isNew = group.member(change.knownId()).isEmpty();
        if (isNew || !after.equals(before)) {
            draft.happens(ConsumerRecords.metadata(group.groupId(), change.after()));
        }
        draft.happens(regex.events());
        Subscriptions wanted = wanted(group, before, after);
        if (lookups.isDue(group, wanted, regex.isNew(), draft.nowMs())) {
            draft.set(new ConsumerGroupTimer.RegexLookup(group.groupId(), caller), draft.nowMs());
        }
        boolean wantsOtherNames = !before.topicNames().equals(after.topicNames());
        // A new regular expression raises the epoch only when its topics are known.
        boolean wantsOthersForSure = wantsOtherNames || (regex.happened() && regex.isSettled());
        boolean changesAssignor = !before.serverAssignor().equals(after.serverAssignor())
                && !assignor(group.preferredAssignor()).equals(assignor(group.preferredAssignor(before, after)));
        int epoch = raiseEpoch(group, wanted, wantsOthersForSure || changesAssignor, draft);
        MemberTarget target = target(group, epoch, change, draft);
        draft.set(
                new ConsumerGroupTimer.Session(group.groupId(), change.after().memberId()),
                draft.nowMs() + groups.sessionTimeoutMs(group, change.after()));
        return reconcile(group, target, change, wantsOtherNames || regex.happened(), reported, draft)
                .<Result>map(member -> new Updated(member, epoch, target.epoch()))
                .orElseGet(() -> new Refused(new Refusal(
                        ErrorCode.FENCED_MEMBER_EPOCH,
                        "The member's state is unknown. Give up all partitions and join again with epoch 0.")));
    }

    private static List<GroupEvent> replace(ConsumerGroup group, ConsumerMember former, ConsumerMember member) {
        String groupId = group.groupId();
        List<GroupEvent> events = new ArrayList<>(ConsumerRecords.noMember(groupId, former.memberId()));
        events.add(ConsumerRecords.metadata(groupId, member));
        events.add(ConsumerRecords.target(groupId, member.memberId(), group.target(former.memberId())));
        events.add(ConsumerRecords.current(groupId, member));
        return events;
    }

    /** The subscriptions of the group after the update. */
    private static Subscriptions wanted(ConsumerGroup group, MemberMetadata before, MemberMetadata after) {
        if (before.topicNames().equals(after.topicNames())
                && before.topicRegex().equals(after.topicRegex())) {
            return group.subscriptions();
        }
        Subscriptions.Copy wanted = group.subscriptions().copy();
        wanted.change(before, after);
        if (before.hasRegex() && wanted.membersWanting(before.topicRegex()) == 0) {
            wanted.forget(before.topicRegex());
        }
        return wanted;
    }

    /** Raises the group's epoch if the subscriptions, the assignor or the subscribed topics have changed. */
    private int raiseEpoch(ConsumerGroup group, Subscriptions wanted, boolean mustRaise, Draft draft) {
        if (!mustRaise && !group.topicsAreDue(draft.nowMs())) {
            return group.epoch();
        }
        int epoch = group.epoch();
        long topicsHash = groups.hashOf(wanted);
        if (mustRaise || topicsHash != group.topicsHash()) {
            epoch++;
            draft.happens(ConsumerRecords.epoch(group.groupId(), epoch, topicsHash));
        }
        draft.happens(ConsumerGroupEvent.TopicsCompared.at(group.groupId(), draft.nowMs()));
        if (group.hasLegacyTopics()) {
            draft.happens(ConsumerRecords.noLegacyTopics(group.groupId()));
        }
        return epoch;
    }

    /** The member's target. Computes a new one if that is due. */
    private MemberTarget target(ConsumerGroup group, int epoch, MemberChange change, Draft draft) {

        if (group.targetEpoch() >= epoch || groups.targetDueInMs(group, draft.nowMs()) > 0) {
            return new MemberTarget(group.targetEpoch(), group.target(change.knownId()));
        }
        String assignor = assignor(group.preferredAssignor(
                change.before().metadata(), change.after().metadata()));
        TargetAssignment computed = TargetAssignment.compute(
                group, epoch, change, Assignor.named(assignor), groups.topics(), draft.nowMs());
        draft.happens(computed.events());
        return computed.of(change.after().memberId());
    }

    /** The assignor to use. Members may prefer one that only a former coordinator had. */
    private String assignor(Optional<String> preferred) {
        return preferred
                .filter(groups.settings().assignors()::contains)
                .orElse(groups.settings().defaultAssignor());
    }

    /** The member after a step towards its target; empty if it must be fenced. */
    private Optional<ConsumerMember> reconcile(
            ConsumerGroup group,
            MemberTarget target,
            MemberChange change,
            boolean wantsOthers,
            Optional<ReportedPartitions> reported,
            Draft draft) {
        ConsumerMember member = change.after();
        if (!wantsOthers && member.current().isReconciledTo(target.epoch())) {
            return Optional.of(member);
        }
        Optional<CurrentAssignment> next = Reconciliation.next(
                member.current(),
                target,
                wantedTopics(group, member),
                wantsOthers,
                (topic, partition) -> group.owner(topic, partition)
                        .filter(owner -> !owner.equals(change.knownId()))
                        .isPresent(),
                reported);
        if (next.isEmpty() || next.get().equals(member.current())) {
            return next.map(member::with);
        }
        ConsumerMember reconciled = member.with(next.get());
        draft.happens(ConsumerRecords.current(group.groupId(), reconciled));
        expectRevocation(group.groupId(), reconciled, draft);
        return Optional.of(reconciled);
    }

    private Predicate<Uuid> wantedTopics(ConsumerGroup group, ConsumerMember member) {
        TopicsView topics = groups.topics();
        SortedSet<String> wanted = group.subscriptions().topicsOf(member.metadata());
        return id -> topics.byId(id).map(topic -> wanted.contains(topic.name())).orElse(false);
    }

    /**
     * Limits the time that a member has to give up partitions. Members of the classic protocol have another limit: the
     * time to join again.
     */
    private static void expectRevocation(String groupId, ConsumerMember member, Draft draft) {
        ConsumerGroupTimer timer = new ConsumerGroupTimer.Revocation(groupId, member.memberId());
        if (member.current().state() == MemberState.UNREVOKED_PARTITIONS && !member.isClassic()) {
            draft.set(timer, draft.nowMs() + member.metadata().rebalanceTimeoutMs());
        } else {
            draft.cancel(timer);
        }
    }
}
