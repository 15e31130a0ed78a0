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
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigDescription;
import io.ottla.controller.configdef.ConfigDescriptions;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.CreateTopics.Assignment;
import io.ottla.controller.decide.CreateTopics.NewTopic;
import io.ottla.controller.decide.Mutation;
import io.ottla.controller.image.AutoMinInSync;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.CreateTopicsRequest.CreatableTopic;
import io.ottla.wire.message.CreateTopicsRequest.CreatableTopicConfig;
import io.ottla.wire.message.CreateTopicsResponse;
import io.ottla.wire.message.CreateTopicsResponse.CreatableTopicConfigs;
import io.ottla.wire.message.CreateTopicsResponse.CreatableTopicResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * CreateTopics, versions 2 to 7: creates topics. The response is sent when the controller has committed the topics.
 * Other brokers may learn of the topics later. A {@link RestoreField} needs the right to alter the cluster, too.
 */
public final class CreateTopicsHandler implements ApiHandler<CreateTopicsRequest, CreateTopicsResponse> {
    /** The first version whose clients know the error THROTTLING_QUOTA_EXCEEDED. */
    private static final int FIRST_VERSION_WITH_QUOTA_ERROR = 6;

    private final Controller controller;
    private final MutationQuotas quotas;
    private final Supplier<BrokerConfigs> configs;

    /** @param configs returns this broker's present configuration, which has the defaults for topics */
    public CreateTopicsHandler(Controller controller, MutationQuotas quotas, Supplier<BrokerConfigs> configs) {
        this.controller = controller;
        this.quotas = quotas;
        this.configs = configs;
    }

    @Override
    public ApiKey key() {
        return ApiKey.CREATE_TOPICS;
    }

    @Override
    public Permit<CreateTopicsRequest, CreateTopicsResponse> permit(
            RequestContext context, CreateTopicsRequest request) {
        if (RestoreField.in(request).isPresent() && !context.access().may(Operation.ALTER)) {
            return new Permit.Refused<>(ErrorCode.CLUSTER_AUTHORIZATION_FAILED);
        }
        boolean mayAll = context.access().sees(Operation.CREATE);
        Permit<CreateTopicsRequest, CreateTopicsResponse> permit = mayAll
                ? Permit.whole()
                : topicsOf(request)
                        .byRight(context, Operation.CREATE)
                        .permit(
                                request::topics,
                                (response, refused, error) -> response.topics(Parted.joined(
                                        response.topics(),
                                        failure(context, new CreateTopicsRequest().topics(refused), error)
                                                .orElseThrow()
                                                .topics())));
        return switch (permit) {
            case Permit.Refused<CreateTopicsRequest, CreateTopicsResponse> refused -> refused;
            case Permit.Whole<CreateTopicsRequest, CreateTopicsResponse> whole ->
                new Permit.Partial<>(request, response -> withoutHidden(context, response));
            case Permit.Partial<CreateTopicsRequest, CreateTopicsResponse> some ->
                new Permit.Partial<>(
                        some.request(), response -> some.complete().apply(withoutHidden(context, response)));
        };
    }

    /**
     * Hides a topic's configuration if the client lacks {@code DESCRIBE_CONFIGS} on the topic. Also hides how many
     * partitions and replicas the topic has.
     */
    private static CreateTopicsResponse withoutHidden(RequestContext context, CreateTopicsResponse response) {
        for (CreatableTopicResult topic : response.topics()) {
            if (topic.errorCode() == ErrorCode.NONE.code()
                    && !context.access().sees(Operation.DESCRIBE_CONFIGS, ResourceKind.TOPIC, topic.name())) {
                topic.topicConfigErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
                        .numPartitions(-1)
                        .replicationFactor((short) -1)
                        .configs(List.of());
            }
        }
        return response;
    }

    @Override
    public ErrorCode refusal(CreateTopicsRequest request) {
        return Deadline.refusal(request.timeoutMs(), topicsOf(request).valid());
    }

    @Override
    public void handle(RequestContext context, CreateTopicsRequest request, Responder<CreateTopicsResponse> responder) {
        List<CreatableTopicResult> refused = new ArrayList<>();
        NamedTopics<CreatableTopic> topics = topicsOf(request);
        List<NewTopic> wanted =
                topics.valid().stream().map(CreateTopicsHandler::newTopic).toList();
        topics.repeatedNames()
                .forEach(name ->
                        refused.add(failed(name, new ApiError(ErrorCode.INVALID_REQUEST, "Duplicate topic name."))));
        Optional<RestoreField> restore = RestoreField.in(request);
        Mutation<List<CreateTopics.Outcome>> command = restore.isPresent()
                ? restore.get().command(wanted.getFirst(), request.validateOnly())
                : new CreateTopics(wanted, request.validateOnly());
        var metered = new MeteredMutation<>(command, quotas.of(context, FIRST_VERSION_WITH_QUOTA_ERROR));
        AuditedController.of(controller, context)
                .submit(
                        metered,
                        metered.answer(
                                responder,
                                outcomes -> response(refused, outcomes),
                                error -> allRefused(refused, wanted, error)));
    }

    @Override
    public Optional<CreateTopicsResponse> failure(
            RequestContext context, CreateTopicsRequest request, ErrorCode error) {
        List<CreatableTopicResult> results = new ArrayList<>();
        request.topics().forEach(topic -> results.add(failed(topic.name(), new ApiError(error, null))));
        return Optional.of(new CreateTopicsResponse().topics(results));
    }

    private static NamedTopics<CreatableTopic> topicsOf(CreateTopicsRequest request) {
        return new NamedTopics<>(request.topics(), CreatableTopic::name);
    }

    private static NewTopic newTopic(CreatableTopic topic) {
        List<Assignment> assignments = new ArrayList<>();
        topic.assignments().forEach(each -> assignments.add(new Assignment(each.partitionIndex(), each.brokerIds())));
        Map<String, String> values = new LinkedHashMap<>();
        for (CreatableTopicConfig config : topic.configs()) {
            values.put(config.name(), config.value());
        }
        return new NewTopic(topic.name(), topic.numPartitions(), topic.replicationFactor(), assignments, values);
    }

    private CreateTopicsResponse response(List<CreatableTopicResult> refused, List<CreateTopics.Outcome> outcomes) {
        List<CreatableTopicResult> results = new ArrayList<>(refused);
        // A request may create thousands of topics. Topics with equal configurations share one description.
        Map<Shape, List<CreatableTopicConfigs>> described = new HashMap<>();
        for (CreateTopics.Outcome outcome : outcomes) {
            results.add(
                    switch (outcome) {
                        case CreateTopics.Created created ->
                            created(created).configs(described.computeIfAbsent(shapeOf(created), this::described));
                        case CreateTopics.Failed failure -> failed(failure.name(), failure.error());
                    });
        }
        return new CreateTopicsResponse().topics(results);
    }

    /** All that the description of a new topic depends on. */
    private record Shape(Map<String, String> configs, boolean hasRaisedMinInSync) {}

    private Shape shapeOf(CreateTopics.Created topic) {
        return new Shape(
                topic.configs(),
                AutoMinInSync.raises(topic.configs(), topic.replicationFactor())
                        && AutoMinInSync.isOn(controller.image()));
    }

    private List<CreatableTopicConfigs> described(Shape topic) {
        List<ConfigDescription> all = new ConfigDescriptions(configs.get()).ofNewTopic(topic.configs());
        return (topic.hasRaisedMinInSync() ? ConfigDescriptions.withRaisedMinInSync(all) : all)
                .stream()
                        .map(config -> new CreatableTopicConfigs()
                                .name(config.name())
                                .value(config.value())
                                .readOnly(config.readOnly())
                                .configSource(config.source().id())
                                .isSensitive(config.sensitive()))
                        .toList();
    }

    private static CreatableTopicResult created(CreateTopics.Created topic) {
        return new CreatableTopicResult()
                .name(topic.name())
                .topicId(topic.id())
                .numPartitions(topic.partitions())
                .replicationFactor(topic.replicationFactor());
    }

    private static CreateTopicsResponse allRefused(
            List<CreatableTopicResult> refused, List<NewTopic> wanted, ApiError error) {
        List<CreatableTopicResult> results = new ArrayList<>(refused);
        wanted.forEach(topic -> results.add(failed(topic.name(), error)));
        return new CreateTopicsResponse().topics(results);
    }

    private static CreatableTopicResult failed(String name, ApiError error) {
        return new CreatableTopicResult()
                .name(name)
                .errorCode(error.code().code())
                .errorMessage(error.message());
    }
}
