package io.ottla.broker.coordinator.group.classic;

import io.ottla.broker.coordinator.group.classic.state.ClassicGroup;
import io.ottla.wire.api.ErrorCode;
import java.util.Optional;

/** Checks if a request comes from a current member. */
final class MemberCheck {
    private MemberCheck() {}

    /**
     * Tells why the request is refused; empty when the member is current.
     *
     * @param instanceId null for a dynamic member
     */
    static Optional<ErrorCode> refusal(ClassicGroup group, String memberId, String instanceId) {
        if (instanceId != null) {
            Optional<String> current = group.roster().memberIdOf(instanceId);
            if (current.isEmpty()) {
                return Optional.of(ErrorCode.UNKNOWN_MEMBER_ID);
            }
            if (!current.get().equals(memberId)) {
                return Optional.of(ErrorCode.FENCED_INSTANCE_ID);
            }
        }
        return group.roster().contains(memberId) ? Optional.empty() : Optional.of(ErrorCode.UNKNOWN_MEMBER_ID);
    }
}
