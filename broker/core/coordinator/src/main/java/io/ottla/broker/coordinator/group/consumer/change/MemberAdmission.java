package io.ottla.broker.coordinator.group.consumer.change;

import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroup;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerMember;
import io.ottla.broker.coordinator.group.consumer.state.CurrentAssignment;
import io.ottla.broker.coordinator.group.consumer.state.MemberMetadata;
import io.ottla.broker.coordinator.group.part.Refusal;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import java.util.Optional;

/** The decision whether a member may join a consumer group or stay in it. {@link #of} decides on a heartbeat. */
public sealed interface MemberAdmission {

    /**
     * The member may join or stay.
     *
     * @param member the member before the changes that its request asks for
     * @param replaced the former member whose place this member takes
     */
    record Admitted(ConsumerMember member, Optional<ConsumerMember> replaced) implements MemberAdmission {
        /** The change that gives the member this metadata. */
        public MemberChange to(MemberMetadata metadata) {
            return new MemberChange(member, member.with(metadata), replaced);
        }
    }

    record Refused(Refusal refusal) implements MemberAdmission {}

    /** @param memberId the member's id, which is new if the heartbeat has none */
    static MemberAdmission of(ConsumerGroup group, String memberId, ConsumerGroupHeartbeatRequest heartbeat) {
        return heartbeat.instanceId() == null
                ? ofDynamic(group, memberId, heartbeat)
                : ofStatic(group, memberId, heartbeat);
    }

    private static MemberAdmission ofDynamic(
            ConsumerGroup group, String memberId, ConsumerGroupHeartbeatRequest heartbeat) {
        Optional<ConsumerMember> known = group.member(memberId);
        if (known.isPresent()) {
            return checkEpoch(known.get(), heartbeat);
        }
        return heartbeat.memberEpoch() == 0
                ? new Admitted(ConsumerMember.joining(memberId), Optional.empty())
                : refused(ErrorCode.UNKNOWN_MEMBER_ID, "Group " + group.groupId() + " has no member " + memberId + ".");
    }

    private static MemberAdmission ofStatic(
            ConsumerGroup group, String memberId, ConsumerGroupHeartbeatRequest heartbeat) {
        String instanceId = heartbeat.instanceId();
        Optional<ConsumerMember> known = group.staticMember(instanceId);
        if (heartbeat.memberEpoch() == 0) {
            return known.map(member -> comeBack(member, memberId, instanceId))
                    .orElseGet(() -> joinAsStatic(group, memberId));
        }
        if (known.isEmpty()) {
            return unknownInstance(instanceId);
        }
        return checkInstance(known.get(), memberId, instanceId)
                .<MemberAdmission>map(Refused::new)
                .orElseGet(() -> checkEpoch(known.get(), heartbeat));
    }

    private static MemberAdmission joinAsStatic(ConsumerGroup group, String memberId) {
        ConsumerMember member = group.member(memberId).orElseGet(() -> ConsumerMember.joining(memberId));
        return new Admitted(member, Optional.empty());
    }

    /**
     * Decides on a join with an instance id that already belongs to a member. The same member may join again. A new
     * member takes over the instance id if the former member has left for a restart, or uses the classic protocol.
     * Otherwise the new member is refused, as in Kafka. For example, a client that restarts after a crash has a new
     * member id. It can join only after its old session has timed out.
     */
    private static MemberAdmission comeBack(ConsumerMember former, String memberId, String instanceId) {
        if (former.memberId().equals(memberId) && former.epoch() >= 0 && !former.isClassic()) {
            return new Admitted(former, Optional.empty());
        }
        if (!former.isClassic() && former.epoch() != CurrentAssignment.AWAY) {
            return refused(
                    ErrorCode.UNRELEASED_INSTANCE_ID,
                    "Instance id " + instanceId + " is in use by member " + former.memberId() + ".");
        }
        return new Admitted(takingThePlaceOf(former, memberId), Optional.of(former));
    }

    /** The new member gets the partitions and metadata of the former one, but starts at epoch 0. */
    static ConsumerMember takingThePlaceOf(ConsumerMember former, String memberId) {
        CurrentAssignment held = former.current();
        return new ConsumerMember(
                memberId,
                former.metadata(),
                new CurrentAssignment(held.state(), 0, 0, held.assigned(), held.revoking()));
    }

    static MemberAdmission unknownInstance(String instanceId) {
        return refused(ErrorCode.UNKNOWN_MEMBER_ID, "The group has no member with instance id " + instanceId + ".");
    }

    /** Checks that the instance id still belongs to the member. */
    static Optional<Refusal> checkInstance(ConsumerMember known, String memberId, String instanceId) {
        if (known.memberId().equals(memberId)) {
            return Optional.empty();
        }
        return Optional.of(new Refusal(
                ErrorCode.FENCED_INSTANCE_ID,
                "Member " + known.memberId() + " has taken over instance id " + instanceId + "."));
    }

    /**
     * Checks the epoch in a heartbeat. With epoch 0, the member joins again. A member that missed the last answer still
     * sends its previous epoch. This is valid if all partitions that it reports are still assigned to it.
     */
    private static MemberAdmission checkEpoch(ConsumerMember member, ConsumerGroupHeartbeatRequest heartbeat) {
        int epoch = heartbeat.memberEpoch();
        boolean missedAnswer = epoch < member.epoch()
                && epoch == member.current().previousMemberEpoch()
                && ReportedPartitions.in(heartbeat)
                        .map(reported -> reported.areAllIn(member.current().assigned()))
                        .orElse(false);
        if (epoch == 0 || epoch == member.epoch() || missedAnswer) {
            return new Admitted(member, Optional.empty());
        }
        return refused(
                ErrorCode.FENCED_MEMBER_EPOCH,
                "The member has epoch " + member.epoch() + " instead of " + epoch
                        + ". Give up all partitions and join again with epoch 0.");
    }

    private static MemberAdmission refused(ErrorCode error, String message) {
        return new Refused(new Refusal(error, message));
    }
}
