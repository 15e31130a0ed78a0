package io.ottla.broker.api.topic;

import io.ottla.broker.api.ControllerAnswer;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.security.audit.AuditedController;
import io.ottla.controller.Controller;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.partition.ElectLeaders;
import io.ottla.controller.decide.partition.ElectLeaders.Kind;
import io.ottla.controller.decide.partition.ElectLeaders.Wanted;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ElectLeadersRequest;
import io.ottla.wire.message.ElectLeadersRequest.TopicPartitions;
import io.ottla.wire.message.ElectLeadersResponse;
import io.ottla.wire.message.ElectLeadersResponse.PartitionResult;
import io.ottla.wire.message.ElectLeadersResponse.ReplicaElectionResult;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * ElectLeaders, versions 0 to 2: elects other leaders for partitions. Version 0 can only elect the preferred leader,
 * and has no field for an error of the whole request.
 */
final class ElectLeadersHandler implements ApiHandler<ElectLeadersRequest, ElectLeadersResponse> {
    private static final int PREFERRED = 0;
    private static final int UNCLEAN = 1;
    /** The first version whose response has an error of the whole request. */
    private static final int ERROR_OF_REQUEST_FROM = 1;

    private final Controller controller;

    ElectLeadersHandler(Controller controller) {
        this.controller = controller;
    }

    @Override
    public ApiKey key() {
        return ApiKey.ELECT_LEADERS;
    }

    @Override
    public Permit<ElectLeadersRequest, ElectLeadersResponse> permit(
            RequestContext context, ElectLeadersRequest request) {
        return Permit.cluster(context, Operation.ALTER);
    }

    @Override
    public ErrorCode refusal(ElectLeadersRequest request) {
        return Deadline.refusal(request.timeoutMs(), request.topicPartitions());
    }

    @Override
    public void handle(RequestContext context, ElectLeadersRequest request, Responder<ElectLeadersResponse> responder) {
        Optional<Kind> kind = kind(request);
        if (kind.isEmpty()) {
            responder.send(refused(
                    context,
                    request,
                    new ApiError(ErrorCode.INVALID_REQUEST, "Unknown election type " + request.electionType())));
            return;
        }
        Optional<List<Wanted>> wanted = Optional.ofNullable(request.topicPartitions())
                .map(topics -> topics.stream()
                        .map(topic -> new Wanted(topic.topic(), topic.partitions()))
                        .toList());
        AuditedController.of(controller, context)
                .submit(
                        new ElectLeaders(kind.get(), wanted),
                        new ControllerAnswer<>(
                                responder, ElectLeadersHandler::response, error -> refused(context, request, error)));
    }

    private static Optional<Kind> kind(ElectLeadersRequest request) {
        return switch (request.electionType()) {
            case PREFERRED -> Optional.of(Kind.PREFERRED);
            case UNCLEAN -> Optional.of(Kind.UNCLEAN);
            default -> Optional.empty();
        };
    }

    private static ElectLeadersResponse response(List<ElectLeaders.Outcome> outcomes) {
        return new ElectLeadersResponse()
                .replicaElectionResults(outcomes.stream()
                        .map(outcome -> new ReplicaElectionResult()
                                .topic(outcome.topic())
                                .partitionResult(outcome.partitions().stream()
                                        .map(ElectLeadersHandler::result)
                                        .toList()))
                        .toList());
    }

    private static PartitionResult result(ElectLeaders.Result result) {
        return new PartitionResult()
                .partitionId(result.partition())
                .errorCode(result.error()
                        .map(ApiError::code)
                        .orElse(ErrorCode.NONE)
                        .code())
                .errorMessage(result.error().map(ApiError::message).orElse(null));
    }

    /** Refuses the whole request. Each partition that it names gets the same error. */
    private static ElectLeadersResponse refused(RequestContext context, ElectLeadersRequest request, ApiError error) {
        List<TopicPartitions> named = Objects.requireNonNullElse(request.topicPartitions(), List.of());
        List<ElectLeaders.Outcome> outcomes = named.stream()
                .map(topic -> new ElectLeaders.Outcome(
                        topic.topic(),
                        topic.partitions().stream()
                                .map(partition -> new ElectLeaders.Result(partition, Optional.of(error)))
                                .toList()))
                .toList();
        ElectLeadersResponse response = response(outcomes);
        return context.apiVersion() < ERROR_OF_REQUEST_FROM
                ? response
                : response.errorCode(error.code().code());
    }

    @Override
    public Optional<ElectLeadersResponse> failure(
            RequestContext context, ElectLeadersRequest request, ErrorCode error) {
        return Optional.of(refused(context, request, new ApiError(error, null)));
    }
}
