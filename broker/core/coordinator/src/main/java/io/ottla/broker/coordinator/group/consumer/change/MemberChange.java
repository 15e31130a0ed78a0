package io.ottla.broker.coordinator.group.consumer.change;

import io.ottla.broker.coordinator.group.consumer.state.ConsumerMember;
import java.util.Optional;

/**
 * A member before and after a request that changes it. Immutable.
 *
 * @param before the member without the changes of the request. If it replaces another member, it has its own id, but
 *     the metadata and partitions of the other member
 * @param replaced the former member with the same instance id, if this member takes its place
 */
public record MemberChange(ConsumerMember before, ConsumerMember after, Optional<ConsumerMember> replaced) {
    /** The id under which the group keeps the member's target and partitions before the change. */
    String knownId() {
        return replaced.map(ConsumerMember::memberId).orElse(after.memberId());
    }
}
