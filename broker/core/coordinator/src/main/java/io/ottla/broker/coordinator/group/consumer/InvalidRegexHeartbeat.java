package io.ottla.broker.coordinator.group.consumer;

import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.group.part.Refusal;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;

/**
 * A heartbeat whose regular expression does not compile. The coordinator compiles nothing, and takes the expression of
 * any other heartbeat as valid. It still decides on this one, since other errors come first, and since the group may
 * have stored the expression under Kafka.
 */
public record InvalidRegexHeartbeat(GroupCommand.Request<ConsumerGroupHeartbeatRequest> request, String reason)
        implements GroupCommand.OfPart {
    @Override
    public GroupType type() {
        return GroupType.CONSUMER;
    }

    Refusal refusal() {
        return new Refusal(
                ErrorCode.INVALID_REGULAR_EXPRESSION,
                "Invalid regular expression \"" + request.message().subscribedTopicRegex() + "\": " + reason);
    }
}
