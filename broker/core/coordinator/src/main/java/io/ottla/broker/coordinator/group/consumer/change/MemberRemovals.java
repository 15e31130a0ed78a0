package io.ottla.broker.coordinator.group.consumer.change;

import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroup;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroups;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerMember;
import io.ottla.broker.coordinator.group.consumer.state.MemberMetadata;
import io.ottla.broker.coordinator.group.consumer.state.Subscriptions;
import io.ottla.broker.coordinator.group.part.Draft;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Removes members that have left or missed a time limit. Then the group gets a new epoch, or {@link Downgrade} converts
 * it to a classic group. Adds these changes to a {@link Draft}. Owned by {@code ConsumerGroupPart}.
 */
public final class MemberRemovals {
    private final ConsumerGroups groups;
    private final Downgrade downgrade;

    public MemberRemovals(ConsumerGroups groups, Downgrade downgrade) {
        this.groups = groups;
        this.downgrade = downgrade;
    }

    public void remove(ConsumerGroup group, List<ConsumerMember> leaving, Draft draft) {
        if (leaving.isEmpty()) {
            return;
        }
        if (downgrade.isDueWithout(group, leaving)) {
            downgrade.decide(
                    group,
                    leaving,
                    Optional.empty(),
                    Optional.of("the last member with the consumer protocol has left"),
                    draft);
            return;
        }
        Subscriptions.Copy wanted = group.subscriptions().copy();
        TreeSet<String> regexes = new TreeSet<>();
        for (ConsumerMember member : leaving) {
            draft.happens(ConsumerRecords.noMember(group.groupId(), member.memberId()));
            draft.timers().addAll(ConsumerGroupTimer.cancelAll(group.groupId(), member.memberId()));
            wanted.change(member.metadata(), MemberMetadata.NOTHING);
            if (member.metadata().hasRegex()) {
                regexes.add(member.metadata().topicRegex());
            }
        }
        for (String regex : regexes) {
            if (wanted.membersWanting(regex) == 0) {
                wanted.forget(regex);
                draft.happens(ConsumerRecords.noRegex(group.groupId(), regex));
            }
        }
        int epoch = group.epoch() + 1;
        draft.happens(ConsumerRecords.epoch(group.groupId(), epoch, groups.hashOf(wanted)));
        if (leaving.size() == group.members().size()) {
            // An empty group has nothing to assign, so its target assignment for the new epoch is complete.
            draft.happens(ConsumerRecords.targetEpoch(group.groupId(), epoch, draft.nowMs()));
        }
    }
}
