package io.ottla.broker.api.streams;

import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.broker.dispatch.Permit;
import io.ottla.broker.dispatch.RequestContext;
import io.ottla.broker.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.StreamsGroupTopologyDescriptionUpdateRequest;
import io.ottla.wire.message.StreamsGroupTopologyDescriptionUpdateResponse;
import java.util.Optional;

/**
 * StreamsGroupTopologyDescriptionUpdate, version 0 (KIP-1331). Kafka passes such descriptions to a plug-in. Ottla
 * answers as Kafka does without one: it asks no member for a description, and refuses any that it gets.
 */
final class StreamsGroupTopologyDescriptionUpdateHandler
        implements ApiHandler<
                StreamsGroupTopologyDescriptionUpdateRequest, StreamsGroupTopologyDescriptionUpdateResponse> {
    @Override
    public ApiKey key() {
        return ApiKey.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE;
    }

    @Override
    public Permit<StreamsGroupTopologyDescriptionUpdateRequest, StreamsGroupTopologyDescriptionUpdateResponse> permit(
            RequestContext context, StreamsGroupTopologyDescriptionUpdateRequest request) {
        return Permit.group(context, Operation.READ, request.groupId());
    }

    @Override
    public void handle(
            RequestContext context,
            StreamsGroupTopologyDescriptionUpdateRequest request,
            Responder<StreamsGroupTopologyDescriptionUpdateResponse> responder) {
        responder.send(failed(ErrorCode.UNSUPPORTED_VERSION)
                .errorMessage("The broker has no streams group topology description plugin configured."));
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
