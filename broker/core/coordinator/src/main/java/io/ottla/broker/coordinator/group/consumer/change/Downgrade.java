package io.ottla.broker.coordinator.group.consumer.change;

import io.ottla.broker.coordinator.group.classic.GroupConversion;
import io.ottla.broker.coordinator.group.classic.state.ClassicMember;
import io.ottla.broker.coordinator.group.classic.state.ConsumerMetadata;
import io.ottla.broker.coordinator.group.classic.state.MemberProtocol;
import io.ottla.broker.coordinator.group.consumer.state.ClassicProtocols;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroup;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroups;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerMember;
import io.ottla.broker.coordinator.group.consumer.state.MemberMetadata;
import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.PartitionSet;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Converts a consumer group to a classic group when all remaining members use the classic protocol. Each member is
 * assigned the partitions of its target assignment. Used by the {@code ConsumerGroupPart}. Only adds to a {@link
 * Draft}. The {@link ConsumerGroups} change later, when the events are applied.
 */
public final class Downgrade {
    private static final ByteBuffer NO_ASSIGNMENT = ByteBuffer.allocate(0);

    private final ConsumerGroups groups;
    private final GroupConversion conversion;

    public Downgrade(ConsumerGroups groups, GroupConversion conversion) {
        this.groups = groups;
        this.conversion = conversion;
    }

    /** Tells if the group must be converted when these members leave. */
    boolean isDueWithout(ConsumerGroup group, List<ConsumerMember> leaving) {
        long classicLeaving = leaving.stream().filter(ConsumerMember::isClassic).count();
        int left = group.size() - leaving.size();
        return left > 0 && group.classicMembers().size() - classicLeaving == left && isAllowed(left);
    }

    /** Tells if the group must be converted when {@code replaced} returns with the classic protocol. */
    public boolean isDueInPlaceOf(ConsumerGroup group, ConsumerMember replaced) {
        return !replaced.isClassic() && group.classicMembers().size() == group.size() - 1 && isAllowed(group.size());
    }

    private boolean isAllowed(int size) {
        return groups.settings().migration().downgrades()
                && size <= groups.settings().classic().maxSize();
    }

    /**
     * Adds the conversion of the group to {@code draft}.
     *
     * @param leaving members of the consumer group that the classic group does not get
     * @param joining a member that has returned with the classic protocol. It replaces the only member in {@code
     *     leaving}
     * @param rebalanceReason set if a rebalance must follow
     */
    public void decide(
            ConsumerGroup group,
            List<ConsumerMember> leaving,
            Optional<ConsumerMember> joining,
            Optional<String> rebalanceReason,
            Draft draft) {
        draft.happens(ConsumerGroupRemoval.of(group));
        group.members()
                .forEach(member ->
                        draft.timers().addAll(ConsumerGroupTimer.cancelAll(group.groupId(), member.memberId())));
        List<ClassicMember> members = new ArrayList<>();
        for (ConsumerMember member : group.members()) {
            if (!leaving.contains(member)) {
                members.add(classic(member, NO_ASSIGNMENT));
            }
        }
        joining.ifPresent(member -> members.add(classic(member, NO_ASSIGNMENT)));
        String protocol = GroupConversion.protocolFor(members);
        List<ClassicMember> assigned = new ArrayList<>();
        for (ClassicMember member : members) {
            boolean isJoining = joining.filter(joined -> joined.memberId().equals(member.memberId()))
                    .isPresent();
            String targetOf = isJoining ? leaving.getFirst().memberId() : member.memberId();
            assigned.add(ClassicMember.idle(
                    member.identity(),
                    member.timeouts(),
                    member.protocols(),
                    assignment(group.target(targetOf), member.metadata(protocol))));
        }
        draft.takeOver(
                conversion.becomeClassic(group.groupId(), group.epoch(), assigned, rebalanceReason, draft.nowMs()));
    }

    private ByteBuffer assignment(PartitionSet target, ByteBuffer metadata) {
        int version = ConsumerMetadata.version(metadata).orElse((short) 0);
        return ClassicPartitions.write(target, version, groups.topics());
    }

    private static ClassicMember classic(ConsumerMember member, ByteBuffer assignment) {
        MemberMetadata metadata = member.metadata();
        ClassicProtocols protocols = metadata.classic().orElseThrow();
        return ClassicMember.idle(
                new ClassicMember.Identity(
                        member.memberId(), metadata.instanceId(), metadata.clientId(), metadata.clientHost()),
                new ClassicMember.Timeouts(metadata.rebalanceTimeoutMs(), protocols.sessionTimeoutMs()),
                protocols.supported().stream()
                        .map(protocol -> new MemberProtocol(protocol.name(), ByteBuffer.wrap(protocol.metadata())))
                        .toList(),
                assignment);
    }
}
