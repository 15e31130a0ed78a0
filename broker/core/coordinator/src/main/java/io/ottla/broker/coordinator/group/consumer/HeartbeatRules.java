package io.ottla.broker.coordinator.group.consumer;

import io.ottla.broker.coordinator.group.consumer.state.CurrentAssignment;
import io.ottla.broker.coordinator.group.part.Refusal;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import java.util.List;
import java.util.Optional;

/** Checks the parts of a ConsumerGroupHeartbeat request that do not depend on the group. */
final class HeartbeatRules {
    /** The first version in which the client creates its member id (KIP-1082). */
    private static final int CLIENT_MAKES_MEMBER_ID_VERSION = 1;

    private HeartbeatRules() {}

    static Optional<Refusal> check(ConsumerGroupHeartbeatRequest request, int version, List<String> assignors) {
        return checkIds(request, version)
                .or(() -> checkEpoch(request))
                .or(() -> checkAssignor(request.serverAssignor(), assignors));
    }

    private static Optional<Refusal> checkIds(ConsumerGroupHeartbeatRequest request, int version) {
        boolean needsMemberId = version >= CLIENT_MAKES_MEMBER_ID_VERSION
                || request.memberEpoch() > 0
                || request.memberEpoch() == CurrentAssignment.LEFT;
        if (needsMemberId && isBlank(request.memberId())) {
            return invalid("The member id must not be blank.");
        }
        if (isBlank(request.groupId())) {
            return invalid("GroupId can't be empty.");
        }
        if (isBlank(request.instanceId())) {
            return invalid("The instance id must not be blank.");
        }
        return isBlank(request.rackId()) ? invalid("The rack id must not be blank.") : Optional.empty();
    }

    private static boolean isBlank(String text) {
        return text != null && text.isBlank();
    }

    private static Optional<Refusal> checkEpoch(ConsumerGroupHeartbeatRequest request) {
        int epoch = request.memberEpoch();
        if (epoch == 0) {
            return checkJoin(request);
        }
        if (epoch == CurrentAssignment.AWAY && request.instanceId() == null) {
            return invalid("Member epoch -2 is only valid for a static member, which needs an instance id.");
        }
        return epoch < CurrentAssignment.AWAY ? invalid("Member epoch " + epoch + " is invalid.") : Optional.empty();
    }

    private static Optional<Refusal> checkJoin(ConsumerGroupHeartbeatRequest request) {
        if (request.rebalanceTimeoutMs() == -1) {
            return invalid("A joining member must set a rebalance timeout.");
        }
        if (request.topicPartitions() == null || !request.topicPartitions().isEmpty()) {
            return invalid("A joining member must send an empty list of partitions.");
        }
        if (request.subscribedTopicNames() == null && request.subscribedTopicRegex() == null) {
            return invalid("A joining member must subscribe to topic names or a regular expression.");
        }
        return Optional.empty();
    }

    private static Optional<Refusal> checkAssignor(String assignor, List<String> assignors) {
        if (assignor == null || assignors.contains(assignor)) {
            return Optional.empty();
        }
        return Optional.of(new Refusal(
                ErrorCode.UNSUPPORTED_ASSIGNOR,
                "Assignor " + assignor + " is not supported. Use one of: " + String.join(", ", assignors) + "."));
    }

    private static Optional<Refusal> invalid(String message) {
        return Optional.of(new Refusal(ErrorCode.INVALID_REQUEST, message));
    }
}
