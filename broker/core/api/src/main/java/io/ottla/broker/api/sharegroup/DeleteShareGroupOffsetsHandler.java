package io.ottla.broker.api.sharegroup;

import io.ottla.broker.api.group.GroupRequests;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Parted;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.security.audit.Actor;
import io.ottla.broker.security.audit.GroupLines;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DeleteShareGroupOffsetsRequest;
import io.ottla.wire.message.DeleteShareGroupOffsetsRequest.DeleteShareGroupOffsetsRequestTopic;
import io.ottla.wire.message.DeleteShareGroupOffsetsResponse;
import io.ottla.wire.message.DeleteShareGroupOffsetsResponse.DeleteShareGroupOffsetsResponseTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * DeleteShareGroupOffsets, version 0: lets a share group without members forget its progress in whole topics.
 */
record DeleteShareGroupOffsetsHandler(GroupRequests groups, ShareProtocol protocol)
        implements ApiHandler<DeleteShareGroupOffsetsRequest, DeleteShareGroupOffsetsResponse> {
    @Override
    public ApiKey key() {
        return ApiKey.DELETE_SHARE_GROUP_OFFSETS;
    }

    @Override
    public ErrorCode refusal(DeleteShareGroupOffsetsRequest request) {
        return protocol.refusal(request.groupId());
    }

    @Override
    public Permit<DeleteShareGroupOffsetsRequest, DeleteShareGroupOffsetsResponse> permit(
            RequestContext context, DeleteShareGroupOffsetsRequest request) {
        return Permit.unless(protocol.refusal(), () -> byRights(context, request));
    }

    private static Permit<DeleteShareGroupOffsetsRequest, DeleteShareGroupOffsetsResponse> byRights(
            RequestContext context, DeleteShareGroupOffsetsRequest request) {
        if (!context.access().may(Operation.DELETE, ResourceKind.GROUP, request.groupId())) {
            return new Permit.Refused<>(ErrorCode.GROUP_AUTHORIZATION_FAILED);
        }
        var topics = Parted.topics(
                context, Operation.READ, request.topics(), DeleteShareGroupOffsetsRequestTopic::topicName);
        List<DeleteShareGroupOffsetsResponseTopic> refused = new ArrayList<>();
        topics.refused().forEach((error, some) -> some.forEach(topic -> refused.add(refused(topic, error))));
        return new Permit.Partial<>(
                request.topics(topics.allowed()),
                response -> response.errorCode() == ErrorCode.NONE.code()
                        ? response.responses(Parted.joined(refused, response.responses()))
                        : response);
    }

    private static DeleteShareGroupOffsetsResponseTopic refused(
            DeleteShareGroupOffsetsRequestTopic topic, ErrorCode error) {
        return new DeleteShareGroupOffsetsResponseTopic()
                .topicName(topic.topicName())
                .errorCode(error.code());
    }

    @Override
    public void handle(
            RequestContext context,
            DeleteShareGroupOffsetsRequest request,
            Responder<DeleteShareGroupOffsetsResponse> responder) {
        groups.ask(
                context,
                request.groupId(),
                request,
                new GroupRequests.Answering<>(
                        DeleteShareGroupOffsetsResponse.class, error -> failed(error), response -> {
                            audit(new GroupLines(Actor.of(context), request.groupId()), response);
                            responder.send(response);
                        }));
    }

    private static void audit(GroupLines lines, DeleteShareGroupOffsetsResponse response) {
        response.responses().stream()
                .filter(topic ->
                        response.errorCode() == ErrorCode.NONE.code() && topic.errorCode() == ErrorCode.NONE.code())
                .map(DeleteShareGroupOffsetsResponseTopic::topicName)
                .distinct()
                .forEach(topic -> lines.offsetsDeleted(topic, Map.of()).write());
    }

    @Override
    public Optional<DeleteShareGroupOffsetsResponse> failure(
            RequestContext context, DeleteShareGroupOffsetsRequest request, ErrorCode error) {
        return Optional.of(failed(error));
    }

    private static DeleteShareGroupOffsetsResponse failed(ErrorCode error) {
        return new DeleteShareGroupOffsetsResponse().errorCode(error.code());
    }
}
