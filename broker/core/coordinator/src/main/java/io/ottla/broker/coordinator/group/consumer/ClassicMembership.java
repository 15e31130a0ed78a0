package io.ottla.broker.coordinator.group.consumer;

import io.ottla.broker.coordinator.group.consumer.change.ConsumerGroupTimer;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroup;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroupEvent;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerMember;
import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.wire.api.ErrorCode;
import java.util.Optional;

/** The result of looking for the group member that sent a request of the classic protocol. */
sealed interface ClassicMembership {

    record Member(ConsumerMember member) implements ClassicMembership {}

    record Refused(ErrorCode error) implements ClassicMembership {}

    /** @param instanceId null for a dynamic member */
    static ClassicMembership of(ConsumerGroup group, String memberId, String instanceId) {
        Optional<ConsumerMember> found = instanceId == null ? group.member(memberId) : group.staticMember(instanceId);
        if (found.isEmpty()) {
            return new Refused(ErrorCode.UNKNOWN_MEMBER_ID);
        }
        if (!found.get().memberId().equals(memberId)) {
            return new Refused(ErrorCode.FENCED_INSTANCE_ID);
        }
        return new Member(found.get());
    }

    /** Finds the member, and checks that it uses the classic protocol and knows the current generation. */
    static ClassicMembership of(ConsumerGroup group, String memberId, String instanceId, int generationId) {
        ClassicMembership membership = of(group, memberId, instanceId);
        if (membership instanceof Member found) {
            if (!found.member().isClassic()) {
                return new Refused(ErrorCode.UNKNOWN_MEMBER_ID);
            }
            return found.member().epoch() == generationId ? membership : new Refused(ErrorCode.ILLEGAL_GENERATION);
        }
        return membership;
    }

    /** Called when an answer tells the member to join again. The first call starts the member's time limit. */
    static void tellToJoin(ConsumerGroup group, ConsumerMember member, Draft draft) {
        if (!group.isAwaitedToJoin(member.memberId())) {
            draft.happens(new ConsumerGroupEvent.ToldToJoin(group.groupId(), member.memberId()));
            draft.set(
                    new ConsumerGroupTimer.ClassicJoin(group.groupId(), member.memberId()),
                    draft.nowMs() + member.metadata().rebalanceTimeoutMs());
        }
    }
}
