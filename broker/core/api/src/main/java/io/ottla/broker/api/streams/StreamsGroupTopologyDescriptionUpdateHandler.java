package io.ottla.broker.api.streams;

import io.ottla.broker.api.group.GroupRequests;
import io.ottla.broker.coordinator.group.streams.StreamsCommand;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.StreamsGroupTopologyDescriptionUpdateRequest;
import io.ottla.wire.message.StreamsGroupTopologyDescriptionUpdateResponse;
import java.util.Optional;

/**
 * StreamsGroupTopologyDescriptionUpdate, version 0 (KIP-1331): a member sends the graph of its processors. It is
 * refused unless the settings name Kafka's plug-in that keeps such graphs in memory.
 */
final class StreamsGroupTopologyDescriptionUpdateHandler
        implements ApiHandler<
                StreamsGroupTopologyDescriptionUpdateRequest, StreamsGroupTopologyDescriptionUpdateResponse> {
    private static final int REQUEST_BYTES_MAX = 256 * 1024;

    private final GroupRequests groups;
    private final StreamsProtocol protocol;
    private final boolean keepsGraphs;

    StreamsGroupTopologyDescriptionUpdateHandler(GroupRequests groups, StreamsProtocol protocol, boolean keepsGraphs) {
        this.groups = groups;
        this.protocol = protocol;
        this.keepsGraphs = keepsGraphs;
    }

    @Override
    public ApiKey key() {
        return ApiKey.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE;
    }

    @Override
    public Permit<StreamsGroupTopologyDescriptionUpdateRequest, StreamsGroupTopologyDescriptionUpdateResponse> permit(
            RequestContext context, StreamsGroupTopologyDescriptionUpdateRequest request) {
        return Permit.unless(protocol.refusal(), () -> Permit.group(context, Operation.READ, request.groupId()));
    }

    @Override
    public ErrorCode refusal(StreamsGroupTopologyDescriptionUpdateRequest request) {
        return protocol.refusal();
    }

    @Override
    public void handle(
            RequestContext context,
            StreamsGroupTopologyDescriptionUpdateRequest request,
            Responder<StreamsGroupTopologyDescriptionUpdateResponse> responder) {
        if (!keepsGraphs) {
            responder.send(failed(ErrorCode.UNSUPPORTED_VERSION)
                    .errorMessage("The broker has no streams group topology description plugin configured."));
        } else if (request.memberId().isEmpty()) {
            responder.send(failed(ErrorCode.INVALID_REQUEST).errorMessage("MemberId can't be empty."));
        } else if (request.groupId().isEmpty()) {
            responder.send(failed(ErrorCode.INVALID_REQUEST).errorMessage("GroupId can't be empty."));
        } else if (request.size(context.apiVersion()) > REQUEST_BYTES_MAX) {
            responder.send(failed(ErrorCode.STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED)
                    .errorMessage("The topology's description exceeds " + REQUEST_BYTES_MAX
                            + " bytes. Set topology.description.push.enabled=false in the application."));
        } else {
            groups.ask(
                    request.groupId(),
                    new StreamsCommand.KeepGraph(request),
                    new GroupRequests.Answering<>(
                            StreamsGroupTopologyDescriptionUpdateResponse.class,
                            error -> failed(error),
                            responder::send));
        }
    }

    @Override
    public Optional<StreamsGroupTopologyDescriptionUpdateResponse> failure(
            RequestContext context, StreamsGroupTopologyDescriptionUpdateRequest request, ErrorCode error) {
        return Optional.of(failed(error));
    }

    private static StreamsGroupTopologyDescriptionUpdateResponse failed(ErrorCode error) {
        return new StreamsGroupTopologyDescriptionUpdateResponse().errorCode(error.code());
    }
}
