package io.ottla.broker.coordinator.group.consumer.change;

import io.ottla.broker.coordinator.group.classic.state.ClassicGroup;
import io.ottla.broker.coordinator.group.classic.state.ClassicMember;
import io.ottla.broker.coordinator.group.classic.state.ClassicState;
import io.ottla.broker.coordinator.group.classic.state.ConsumerMetadata;
import io.ottla.broker.coordinator.group.consumer.state.ClassicProtocols;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroup;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroups;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerMember;
import io.ottla.broker.coordinator.group.consumer.state.CurrentAssignment;
import io.ottla.broker.coordinator.group.consumer.state.HeldPartitions;
import io.ottla.broker.coordinator.group.consumer.state.MemberMetadata;
import io.ottla.broker.coordinator.group.consumer.state.MemberState;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.PartitionSet;
import io.ottla.broker.coordinator.group.part.Refusal;
import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ConsumerProtocolAssignment;
import io.ottla.wire.message.ConsumerProtocolSubscription;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Converts a classic group with members to a consumer group. The members keep their partitions, and keep using the
 * classic protocol. The generation becomes the group's epoch. Reads the {@link ConsumerGroups}, and changes nothing.
 * Called on the coordinator's shard.
 */
final class Upgrade {
    private final ConsumerGroups groups;

    Upgrade(ConsumerGroups groups) {
        this.groups = groups;
    }

    sealed interface Result {}

    /** @param group the group after the events */
    record Upgraded(ConsumerGroup group, List<GroupEvent> events) implements Result {}

    record Refused(Refusal refusal) implements Result {}

    Result of(ClassicGroup classic) {
        if (!groups.settings().migration().upgrades()) {
            return refused(classic, "group.consumer.migration.policy does not allow it.");
        }
        if (!classic.generation().isConsumers()) {
            return refused(classic, "Its members are not consumers.");
        }
        if (classic.roster().size() > groups.settings().maxSize()) {
            return refused(classic, "It has too many members.");
        }
        List<ConsumerMember> members = new ArrayList<>();
        for (ClassicMember member : classic.roster().members()) {
            Optional<ConsumerMember> converted = convert(member, classic);
            if (converted.isEmpty()) {
                return refused(classic, "The metadata of its members is unreadable or belongs to a custom assignor.");
            }
            members.add(converted.get());
        }
        return upgraded(classic, members);
    }

    private static Refused refused(ClassicGroup classic, String reason) {
        return new Refused(new Refusal(
                ErrorCode.GROUP_ID_NOT_FOUND,
                "Classic group " + classic.groupId() + " cannot be converted to a consumer group. " + reason));
    }

    private Optional<ConsumerMember> convert(ClassicMember member, ClassicGroup classic) {
        // A member that has joined the next generation already may no longer support the last generation's protocol.
        String protocol = classic.generation()
                .protocolName()
                .filter(name -> member.protocols().stream()
                        .anyMatch(known -> known.name().equals(name)))
                .orElse(member.protocols().getFirst().name());
        Optional<ConsumerProtocolSubscription> subscription = ConsumerMetadata.subscription(member.metadata(protocol));
        Optional<PartitionSet> assigned = assigned(member);
        if (subscription.isEmpty() || assigned.isEmpty()) {
            return Optional.empty();
        }
        int epoch = classic.generation().id();
        HeldPartitions.Builder held = new HeldPartitions.Builder();
        assigned.get().forEach((topic, partition) -> held.put(topic, partition, epoch));
        return Optional.of(new ConsumerMember(
                member.memberId(),
                metadata(member, subscription.get()),
                new CurrentAssignment(MemberState.STABLE, epoch, epoch, held.build(), HeldPartitions.NONE)));
    }

    /**
     * The member's assignment. Empty if it is unreadable or has data of a custom assignor. The conversion would lose
     * such data.
     */
    private Optional<PartitionSet> assigned(ClassicMember member) {
        if (!member.assignment().hasRemaining()) {
            return Optional.of(PartitionSet.EMPTY);
        }
        TopicsView topics = groups.topics();
        Optional<ConsumerProtocolAssignment> assignment = ConsumerMetadata.assignment(member.assignment());
        return assignment
                .filter(read -> read.userData() == null || !read.userData().hasRemaining())
                .map(read -> ClassicPartitions.assigned(read, topics));
    }

    private static MemberMetadata metadata(ClassicMember member, ConsumerProtocolSubscription subscription) {
        List<ClassicProtocols.Protocol> supported = new ArrayList<>();
        member.protocols()
                .forEach(protocol -> supported.add(
                        new ClassicProtocols.Protocol(protocol.name(), ClassicProtocols.bytesOf(protocol.metadata()))));
        return new MemberMetadata(
                member.instanceId(),
                Optional.ofNullable(subscription.rackId()).filter(rack -> !rack.isEmpty()),
                member.identity().clientId(),
                member.identity().clientHost(),
                new TreeSet<>(subscription.topics()),
                "",
                member.timeouts().rebalanceMs(),
                Optional.empty(),
                Optional.of(new ClassicProtocols(member.timeouts().sessionMs(), supported)));
    }

    private Upgraded upgraded(ClassicGroup classic, List<ConsumerMember> members) {
        String groupId = classic.groupId();
        int epoch = classic.generation().id();
        ConsumerGroup group = groups.converted(groupId, epoch, members, classic.is(ClassicState.STABLE));
        List<GroupEvent> events = new ArrayList<>();
        members.forEach(member -> events.add(ConsumerRecords.metadata(groupId, member)));
        events.add(ConsumerRecords.epoch(groupId, epoch, group.topicsHash()));
        members.forEach(member ->
                events.add(ConsumerRecords.target(groupId, member.memberId(), group.target(member.memberId()))));
        events.add(ConsumerRecords.targetEpoch(groupId, epoch, 0));
        members.forEach(member -> events.add(ConsumerRecords.current(groupId, member)));
        return new Upgraded(group, events);
    }
}
