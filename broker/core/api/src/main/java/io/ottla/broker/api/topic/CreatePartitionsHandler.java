package io.ottla.broker.api.topic;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Parted;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.net.dispatch.quota.MutationQuotas;
import io.ottla.broker.security.audit.AuditedController;
import io.ottla.controller.Controller;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.CreatePartitions;
import io.ottla.controller.decide.CreatePartitions.Growth;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.CreatePartitionsRequest;
import io.ottla.wire.message.CreatePartitionsRequest.CreatePartitionsAssignment;
import io.ottla.wire.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.ottla.wire.message.CreatePartitionsResponse;
import io.ottla.wire.message.CreatePartitionsResponse.CreatePartitionsTopicResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** CreatePartitions, versions 0 to 3: adds partitions to topics. A {@link GrowthField} needs the right to alter the cluster, too. */
final class CreatePartitionsHandler implements ApiHandler<CreatePartitionsRequest, CreatePartitionsResponse> {
    /** The first version whose clients know the error THROTTLING_QUOTA_EXCEEDED. */
    private static final int FIRST_VERSION_WITH_QUOTA_ERROR = 3;

    private final Controller controller;
    private final MutationQuotas quotas;

    CreatePartitionsHandler(Controller controller, MutationQuotas quotas) {
        this.controller = controller;
        this.quotas = quotas;
    }

    @Override
    public ApiKey key() {
        return ApiKey.CREATE_PARTITIONS;
    }

    @Override
    public Permit<CreatePartitionsRequest, CreatePartitionsResponse> permit(
            RequestContext context, CreatePartitionsRequest request) {
        if (GrowthField.isIn(request) && !context.access().may(Operation.ALTER)) {
            return new Permit.Refused<>(ErrorCode.CLUSTER_AUTHORIZATION_FAILED);
        }
        return topicsOf(request)
                .byRight(context, Operation.ALTER)
                .permit(
                        request::topics,
                        (response, refused, error) -> response.results(Parted.joined(
                                response.results(),
                                failure(context, new CreatePartitionsRequest().topics(refused), error)
                                        .orElseThrow()
                                        .results())));
    }

    @Override
    public ErrorCode refusal(CreatePartitionsRequest request) {
        return Deadline.refusal(request.timeoutMs(), topicsOf(request).valid());
    }

    @Override
    public void handle(
            RequestContext context, CreatePartitionsRequest request, Responder<CreatePartitionsResponse> responder) {
        NamedTopics<CreatePartitionsTopic> topics = topicsOf(request);
        List<CreatePartitionsTopicResult> refused = new ArrayList<>();
        ApiError duplicate = new ApiError(ErrorCode.INVALID_REQUEST, "Duplicate topic name.");
        topics.repeatedNames().forEach(name -> refused.add(result(name, Optional.of(duplicate))));
        List<Growth> wanted =
                topics.valid().stream().map(CreatePartitionsHandler::growth).toList();
        var metered = new MeteredMutation<>(
                new CreatePartitions(wanted, request.validateOnly(), GrowthField.isIn(request)),
                quotas.of(context, FIRST_VERSION_WITH_QUOTA_ERROR));
        AuditedController.of(controller, context)
                .submit(
                        metered,
                        metered.answer(
                                responder,
                                outcomes -> response(refused, outcomes),
                                error -> response(refused, allRefused(wanted, error))));
    }

    @Override
    public Optional<CreatePartitionsResponse> failure(
            RequestContext context, CreatePartitionsRequest request, ErrorCode error) {
        List<CreatePartitionsTopicResult> results = new ArrayList<>();
        request.topics().forEach(topic -> results.add(result(topic.name(), Optional.of(new ApiError(error, null)))));
        return Optional.of(new CreatePartitionsResponse().results(results));
    }

    private static NamedTopics<CreatePartitionsTopic> topicsOf(CreatePartitionsRequest request) {
        return new NamedTopics<>(request.topics(), CreatePartitionsTopic::name);
    }

    private static Growth growth(CreatePartitionsTopic topic) {
        return new Growth(
                topic.name(),
                topic.count(),
                Optional.ofNullable(topic.assignments())
                        .map(assignments -> assignments.stream()
                                .map(CreatePartitionsAssignment::brokerIds)
                                .toList()));
    }

    private static List<CreatePartitions.Outcome> allRefused(List<Growth> wanted, ApiError error) {
        return wanted.stream()
                .map(growth -> new CreatePartitions.Outcome(growth.topic(), Optional.of(error)))
                .toList();
    }

    private static CreatePartitionsResponse response(
            List<CreatePartitionsTopicResult> refused, List<CreatePartitions.Outcome> outcomes) {
        List<CreatePartitionsTopicResult> results = new ArrayList<>(refused);
        outcomes.forEach(outcome -> results.add(result(outcome.topic(), outcome.error())));
        return new CreatePartitionsResponse().results(results);
    }

    private static CreatePartitionsTopicResult result(String topic, Optional<ApiError> error) {
        return new CreatePartitionsTopicResult()
                .name(topic)
                .errorCode(error.map(ApiError::code).orElse(ErrorCode.NONE).code())
                .errorMessage(error.map(ApiError::message).orElse(null));
    }
}
