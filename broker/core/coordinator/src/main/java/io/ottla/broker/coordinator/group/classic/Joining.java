package io.ottla.broker.coordinator.group.classic;

import io.ottla.broker.coordinator.group.classic.state.ClassicEvent.Terms;
import io.ottla.broker.coordinator.group.classic.state.ClassicMember;
import io.ottla.broker.coordinator.group.classic.state.ClassicMember.Identity;
import io.ottla.broker.coordinator.group.classic.state.ClassicMember.Progress;
import io.ottla.broker.coordinator.group.classic.state.ClassicMember.Timeouts;
import io.ottla.broker.coordinator.group.classic.state.MemberBytes;
import io.ottla.broker.coordinator.group.classic.state.MemberProtocol;
import io.ottla.broker.coordinator.group.part.GroupCommand.Caller;
import io.ottla.broker.coordinator.group.part.GroupCommand.Request;
import io.ottla.wire.message.JoinGroupRequest;
import java.util.Optional;

/**
 * A decoded JoinGroup request, with defaults for fields that its version lacks. Has copies of the request's bytes, and
 * may outlive the request.
 *
 * @param memberId empty for a member without id
 * @param instanceId null for a dynamic member, as in requests
 */
record Joining(Caller caller, String memberId, String instanceId, String protocolType, Terms terms, String reason) {
    /** The first version with a rebalance timeout. Before it, the session timeout is used. */
    private static final int REBALANCE_TIMEOUT_FROM = 1;

    private static final int KNOWN_MEMBER_ID_FROM = 4;
    private static final int SKIP_ASSIGNMENT_FROM = 9;

    static Joining of(Request<JoinGroupRequest> request) {
        JoinGroupRequest message = request.message();
        int rebalanceMs = request.caller().apiVersion() < REBALANCE_TIMEOUT_FROM
                ? message.sessionTimeoutMs()
                : message.rebalanceTimeoutMs();
        String reason = message.reason();
        return new Joining(
                request.caller(),
                message.memberId(),
                message.groupInstanceId(),
                message.protocolType(),
                new Terms(
                        new Timeouts(rebalanceMs, message.sessionTimeoutMs()),
                        MemberProtocol.copyOf(message.protocols())),
                reason == null || reason.isEmpty() ? "not provided" : reason);
    }

    int version() {
        return caller.apiVersion();
    }

    boolean isNew() {
        return memberId.equals(MemberIds.UNKNOWN);
    }

    /** Tells if a new dynamic member first gets only an id, and must repeat its request with that id. */
    boolean mustKnowId() {
        return version() >= KNOWN_MEMBER_ID_FROM;
    }

    boolean canSkipAssignment() {
        return version() >= SKIP_ASSIGNMENT_FROM;
    }

    ClassicMember asNewMember(String newMemberId) {
        Identity identity =
                new Identity(newMemberId, Optional.ofNullable(instanceId), caller.clientId(), caller.clientHost());
        return new ClassicMember(
                identity, terms.timeouts(), terms.protocols(), MemberBytes.EMPTY, Progress.ofNew(version()));
    }
}
