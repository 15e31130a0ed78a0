package io.ottla.broker.coordinator.group.consumer.change;

import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroup;
import io.ottla.broker.coordinator.group.consumer.state.MemberMetadata;
import io.ottla.broker.coordinator.group.consumer.state.Subscriptions;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import java.util.List;

/**
 * How an update of a member changes the regular expression for its topics.
 *
 * @param happened whether the update changes the expression
 * @param isSettled whether the group's epoch can be raised at once. False while the topics of the new expression are
 *     unknown
 * @param isNew whether there is a new expression that no other member has
 * @param events removes the former expression from the group if no other member has it
 */
record RegexChange(boolean happened, boolean isSettled, boolean isNew, List<GroupEvent> events) {
    private static final RegexChange NONE = new RegexChange(false, false, false, List.of());

    static RegexChange of(ConsumerGroup group, MemberMetadata before, MemberMetadata after) {
        String former = before.topicRegex();
        String regex = after.topicRegex();
        if (former.equals(regex)) {
            return NONE;
        }
        Subscriptions subscriptions = group.subscriptions();
        boolean isLast = before.hasRegex() && subscriptions.membersWanting(former) == 1;
        List<GroupEvent> events = isLast ? List.of(ConsumerRecords.noRegex(group.groupId(), former)) : List.of();
        boolean isNew = after.hasRegex() && subscriptions.membersWanting(regex) == 0;
        boolean isSettled =
                !after.hasRegex() || (!isNew && subscriptions.resolved(regex).isPresent());
        return new RegexChange(true, isSettled, isNew, events);
    }
}
