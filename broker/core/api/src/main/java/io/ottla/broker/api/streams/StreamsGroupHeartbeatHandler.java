package io.ottla.broker.api.streams;

import io.ottla.broker.api.group.GroupRequests;
import io.ottla.broker.coordinator.group.part.Refusal;
import io.ottla.broker.coordinator.group.streams.HeartbeatAnswer;
import io.ottla.broker.coordinator.group.streams.HeartbeatRules;
import io.ottla.broker.coordinator.group.streams.StreamsCommand;
import io.ottla.broker.coordinator.group.streams.topology.TopologyRules;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import io.ottla.wire.message.StreamsGroupHeartbeatResponse;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * StreamsGroupHeartbeat, versions 0 and 1: the threads of a Kafka Streams application join their group, get their tasks
 * and leave. Internal topics are created only for a member that has the right to create them.
 */
final class StreamsGroupHeartbeatHandler
        implements ApiHandler<StreamsGroupHeartbeatRequest, StreamsGroupHeartbeatResponse> {
    private final GroupRequests groups;
    private final StreamsProtocol protocol;

    StreamsGroupHeartbeatHandler(GroupRequests groups, StreamsProtocol protocol) {
        this.groups = groups;
        this.protocol = protocol;
    }

    @Override
    public ApiKey key() {
        return ApiKey.STREAMS_GROUP_HEARTBEAT;
    }

    @Override
    public Permit<StreamsGroupHeartbeatRequest, StreamsGroupHeartbeatResponse> permit(
            RequestContext context, StreamsGroupHeartbeatRequest request) {
        return Permit.unless(protocol.refusal(), () -> byRights(context, request));
    }

    private static Permit<StreamsGroupHeartbeatRequest, StreamsGroupHeartbeatResponse> byRights(
            RequestContext context, StreamsGroupHeartbeatRequest request) {
        return Permit.<StreamsGroupHeartbeatRequest, StreamsGroupHeartbeatResponse>group(
                        context, Operation.READ, request.groupId())
                .and(() ->
                        Permit.of(mayDescribeTopics(context.access(), request), ErrorCode.TOPIC_AUTHORIZATION_FAILED));
    }

    /** An invalid name is refused as such later, whatever the client's rights are. */
    private static boolean mayDescribeTopics(Access access, StreamsGroupHeartbeatRequest request) {
        return request.topology() == null
                || TopologyRules.checkNames(request.topology()).isPresent()
                || TopologyRules.topicsOf(request.topology())
                        .allMatch(topic -> access.may(Operation.DESCRIBE, ResourceKind.TOPIC, topic));
    }

    @Override
    public ErrorCode refusal(StreamsGroupHeartbeatRequest request) {
        return protocol.refusal();
    }

    @Override
    public void handle(
            RequestContext context,
            StreamsGroupHeartbeatRequest request,
            Responder<StreamsGroupHeartbeatResponse> responder) {
        Optional<Refusal> invalid = HeartbeatRules.check(request);
        if (invalid.isPresent()) {
            responder.send(HeartbeatAnswer.refused(invalid.get()));
            return;
        }
        Access access = context.access();
        Predicate<String> mayCreate =
                topic -> access.sees(Operation.CREATE) || access.may(Operation.CREATE, ResourceKind.TOPIC, topic);
        groups.ask(
                request.groupId(),
                new StreamsCommand.Heartbeat(
                        GroupRequests.caller(context), request, GroupRequests.rights(access, mayCreate)),
                new GroupRequests.Answering<>(
                        StreamsGroupHeartbeatResponse.class,
                        error -> failed(error),
                        StreamsGroupHeartbeatResponse::errorMessage,
                        responder::send));
    }

    @Override
    public Optional<StreamsGroupHeartbeatResponse> failure(
            RequestContext context, StreamsGroupHeartbeatRequest request, ErrorCode error) {
        return Optional.of(failed(error));
    }

    private static StreamsGroupHeartbeatResponse failed(ErrorCode error) {
        return new StreamsGroupHeartbeatResponse().errorCode(error.code());
    }
}
