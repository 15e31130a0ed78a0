package io.ottla.broker.coordinator.group.consumer.change;

import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroup;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the tombstones that delete a consumer group. The tombstone of the group's epoch comes last, because a group
 * that still has members needs its epoch. After a crash, the log may lack the last tombstones.
 */
public final class ConsumerGroupRemoval {
    private ConsumerGroupRemoval() {}

    /** The events that delete the group. The group still has members only if it is converted to a classic group. */
    public static List<GroupEvent> of(ConsumerGroup group) {
        String groupId = group.groupId();
        List<GroupEvent> events = new ArrayList<>();
        group.members().forEach(member -> events.add(ConsumerRecords.noCurrent(groupId, member.memberId())));
        group.members().forEach(member -> events.add(ConsumerRecords.noTarget(groupId, member.memberId())));
        events.add(ConsumerRecords.noTargetEpoch(groupId));
        group.members().forEach(member -> events.add(ConsumerRecords.noMetadata(groupId, member.memberId())));
        group.subscriptions().resolved().keySet().forEach(regex -> events.add(ConsumerRecords.noRegex(groupId, regex)));
        events.add(ConsumerRecords.noLegacyTopics(groupId));
        events.add(ConsumerRecords.noEpoch(groupId));
        return events;
    }
}
