package io.ottla.broker.api.group;

import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.broker.dispatch.Permit;
import io.ottla.broker.dispatch.RequestContext;
import io.ottla.broker.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.message.ConsumerGroupHeartbeatResponse;
import java.util.Optional;

/**
 * ConsumerGroupHeartbeat, versions 0 and 1: members of the consumer protocol join a group, stay in it and leave it
 * (KIP-848). The group's coordinator answers.
 */
public final class ConsumerGroupHeartbeatHandler
        implements ApiHandler<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse> {
    private final GroupRequests groups;
    private final ConsumerProtocol protocol;

    public ConsumerGroupHeartbeatHandler(GroupRequests groups, ConsumerProtocol protocol) {
        this.groups = groups;
        this.protocol = protocol;
    }

    @Override
    public ApiKey key() {
        return ApiKey.CONSUMER_GROUP_HEARTBEAT;
    }

    @Override
    public Permit<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse> permit(
            RequestContext context, ConsumerGroupHeartbeatRequest request) {
        return Permit.<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse>group(
                        context, Operation.READ, request.groupId())
                .and(() -> Permit.of(
                        request.subscribedTopicNames() == null
                                || request.subscribedTopicNames().stream()
                                        .allMatch(name ->
                                                context.access().may(Operation.DESCRIBE, ResourceKind.TOPIC, name)),
                        ErrorCode.TOPIC_AUTHORIZATION_FAILED));
    }

    @Override
    public ErrorCode refusal(ConsumerGroupHeartbeatRequest request) {
        return protocol.refusal();
    }

    @Override
    public void handle(
            RequestContext context,
            ConsumerGroupHeartbeatRequest request,
            Responder<ConsumerGroupHeartbeatResponse> responder) {
        groups.ask(
                context,
                request.groupId(),
                request,
                new GroupRequests.Answering<>(
                        ConsumerGroupHeartbeatResponse.class,
                        error -> failed(error),
                        ConsumerGroupHeartbeatResponse::errorMessage,
                        responder::send));
    }

    @Override
    public Optional<ConsumerGroupHeartbeatResponse> failure(
            RequestContext context, ConsumerGroupHeartbeatRequest request, ErrorCode error) {
        return Optional.of(failed(error));
    }

    private static ConsumerGroupHeartbeatResponse failed(ErrorCode error) {
        return new ConsumerGroupHeartbeatResponse().errorCode(error.code());
    }
}
