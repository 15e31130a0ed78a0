package io.ottla.broker.api.config;

import io.ottla.broker.api.logging.LogLevels;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Parted;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigDescription;
import io.ottla.controller.configdef.ConfigDescriptions;
import io.ottla.controller.configdef.ConfigSource;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.image.AutoMinInSync;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeConfigsRequest;
import io.ottla.wire.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.ottla.wire.message.DescribeConfigsResponse;
import io.ottla.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.ottla.wire.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.ottla.wire.message.DescribeConfigsResponse.DescribeConfigsSynonym;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * DescribeConfigs, versions 1 to 4: returns the configurations that hold for a resource, and where each value comes
 * from. A resource can be a topic, this broker, the loggers of this broker, the default of all brokers, a group or a
 * subscription to client metrics. A resource that is named twice is described twice.
 *
 * <p>A small request can ask for a very large response. Unlike Kafka, Ottla limits the size of a response. Resources
 * beyond the limit get an error.
 */
final class DescribeConfigsHandler implements ApiHandler<DescribeConfigsRequest, DescribeConfigsResponse> {

    /**
     * Limits the size of a response. In memory, the response takes several times this size. A topic takes little more
     * than 1 KB. So even with a heap of 1 GB, a client can ask for about 100,000 topics at once.
     */
    private static final long ANSWER_BYTES_MAX =
            Math.min(1 << 30, Runtime.getRuntime().maxMemory() / 8);

    /** Short, since a response may contain it millions of times. */
    private static final ApiError TOO_MUCH = new ApiError(ErrorCode.INVALID_REQUEST, "The response is too large");

    private static final String BAD_ID = "Broker id must be an integer, but it is: ";

    private final ConfigOfThisBroker config;
    private final LogLevels logLevels;
    private final long answerBytesMax;

    DescribeConfigsHandler(ConfigOfThisBroker config, LogLevels logLevels) {
        this(config, logLevels, ANSWER_BYTES_MAX);
    }

    /** @param answerBytesMax the size of a response after which no more resources are described */
    DescribeConfigsHandler(ConfigOfThisBroker config, LogLevels logLevels, long answerBytesMax) {
        this.config = config;
        this.logLevels = logLevels;
        this.answerBytesMax = answerBytesMax;
    }

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_CONFIGS;
    }

    @Override
    public Permit<DescribeConfigsRequest, DescribeConfigsResponse> permit(
            RequestContext context, DescribeConfigsRequest request) {
        return Parted.of(
                        request.resources(),
                        resource -> AlteredResource.refusal(
                                context.access(),
                                Operation.DESCRIBE_CONFIGS,
                                new AlteredResource(resource.resourceType(), resource.resourceName())))
                .permit(
                        request::resources,
                        (response, refused, error) -> response.results(Parted.joined(
                                response.results(),
                                failure(context, new DescribeConfigsRequest().resources(refused), error)
                                        .orElseThrow()
                                        .results())));
    }

    @Override
    public void handle(
            RequestContext context, DescribeConfigsRequest request, Responder<DescribeConfigsResponse> responder) {
        for (DescribeConfigsResource resource : request.resources()) {
            // An unknown type of resource fails the whole request, as in Kafka.
            if (ConfigResource.Type.of(resource.resourceType()) == ConfigResource.Type.UNKNOWN) {
                responder.send(allFailed(request, ErrorCode.INVALID_REQUEST));
                return;
            }
        }
        ClusterImage image = config.image().get();
        ConfigDescriptions descriptions = new ConfigDescriptions(config.file().at(image, config.nodeId()));
        List<DescribeConfigsResult> results = new ArrayList<>();
        long answerBytes = 0;
        for (DescribeConfigsResource resource : request.resources()) {
            DescribeConfigsResult result =
                    answerBytes < answerBytesMax ? describe(request, resource, image, descriptions) : failed(TOO_MUCH);
            results.add(result.resourceName(resource.resourceName()).resourceType(resource.resourceType()));
            answerBytes +=
                    new DescribeConfigsResponse().results(List.of(result)).size(context.apiVersion());
        }
        responder.send(new DescribeConfigsResponse().results(results));
    }

    @Override
    public Optional<DescribeConfigsResponse> failure(
            RequestContext context, DescribeConfigsRequest request, ErrorCode error) {
        return Optional.of(allFailed(request, error));
    }

    private static List<ConfigDescription> ofTopic(
            TopicImage topic, ClusterImage image, ConfigDescriptions descriptions, DescribeConfigsResource asked) {
        List<ConfigDescription> configs = descriptions.ofTopic(image.configs().ofTopic(topic.name()), namedKeys(asked));
        return AutoMinInSync.raisesDefault(image, topic) ? ConfigDescriptions.withRaisedMinInSync(configs) : configs;
    }

    private DescribeConfigsResult describe(
            DescribeConfigsRequest request,
            DescribeConfigsResource resource,
            ClusterImage image,
            ConfigDescriptions descriptions) {
        String name = resource.resourceName();
        return switch (ConfigResource.Type.of(resource.resourceType())) {
            case TOPIC -> {
                Optional<ApiError> wrong = TopicNames.validate(name);
                if (wrong.isPresent()) {
                    yield failed(wrong.get());
                }
                yield image.topics().topic(name) == null
                        ? new DescribeConfigsResult().errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code())
                        : described(
                                request,
                                resource,
                                ofTopic(image.topics().topic(name), image, descriptions, resource),
                                ConfigDefinitions.topic()::documentation);
            }
            case BROKER -> describeBroker(request, resource, descriptions);
            case BROKER_LOGGER -> describeLoggers(resource);
            case GROUP ->
                name.isEmpty()
                        ? invalid("Group name must not be empty")
                        : described(
                                request,
                                resource,
                                descriptions.ofGroup(
                                        image.configs().of(new ConfigResource(ConfigResource.Type.GROUP, name)),
                                        namedKeys(resource)),
                                ConfigDefinitions.group()::documentation);
            case CLIENT_METRICS ->
                name.isEmpty()
                        ? invalid("Client metrics subscription name must not be empty")
                        : described(
                                request,
                                resource,
                                ConfigDescriptions.ofClientMetrics(image.configs()
                                        .of(new ConfigResource(ConfigResource.Type.CLIENT_METRICS, name))),
                                ConfigDefinitions.clientMetrics()::documentation);
            case UNKNOWN -> throw new IllegalStateException("refused before");
        };
    }

    private DescribeConfigsResult describeBroker(
            DescribeConfigsRequest request, DescribeConfigsResource resource, ConfigDescriptions descriptions) {
        String name = resource.resourceName();
        UnaryOperator<String> documentation = ConfigDefinitions.broker()::documentation;
        if (name.isEmpty()) {
            return described(request, resource, descriptions.ofAllBrokers(), documentation);
        }
        return config.refusalOfId(
                        name,
                        BAD_ID,
                        "Unexpected broker id, expected " + config.nodeId() + " or empty string, but received ")
                .map(DescribeConfigsHandler::failed)
                .orElseGet(() -> described(request, resource, descriptions.ofBroker(), documentation));
    }

    private DescribeConfigsResult describeLoggers(DescribeConfigsResource resource) {
        String name = resource.resourceName();
        if (name.isEmpty()) {
            return invalid("Broker id must not be empty");
        }
        Optional<ApiError> refusal = config.refusalOfId(
                name, BAD_ID, "Unexpected broker id, expected " + config.nodeId() + " but received ");
        if (refusal.isPresent()) {
            return failed(refusal.get());
        }
        List<DescribeConfigsResourceResult> loggers = new ArrayList<>();
        Predicate<String> wanted = wanted(resource);
        logLevels.levels().forEach((logger, level) -> {
            if (wanted.test(logger)) {
                loggers.add(new DescribeConfigsResourceResult()
                        .name(logger)
                        .value(level)
                        .configSource(ConfigSource.DYNAMIC_BROKER_LOGGER.id()));
            }
        });
        return new DescribeConfigsResult().configs(loggers);
    }

    private static DescribeConfigsResult described(
            DescribeConfigsRequest request,
            DescribeConfigsResource resource,
            List<ConfigDescription> descriptions,
            UnaryOperator<String> documentation) {
        List<DescribeConfigsResourceResult> configs = new ArrayList<>();
        Predicate<String> wanted = wanted(resource);
        for (ConfigDescription it : descriptions) {
            if (wanted.test(it.name())) {
                configs.add(new DescribeConfigsResourceResult()
                        .name(it.name())
                        .value(it.value())
                        .readOnly(it.readOnly())
                        .configSource(it.source().id())
                        .isSensitive(it.sensitive())
                        .configType(it.typeId())
                        .synonyms(request.includeSynonyms() ? synonyms(it) : List.of())
                        .documentation(request.includeDocumentation() ? documentation.apply(it.name()) : null));
            }
        }
        return new DescribeConfigsResult().configs(configs);
    }

    private static List<DescribeConfigsSynonym> synonyms(ConfigDescription description) {
        return description.synonyms().stream()
                .map(synonym -> new DescribeConfigsSynonym()
                        .name(synonym.name())
                        .value(synonym.value())
                        .source(synonym.source().id()))
                .toList();
    }

    private static List<String> namedKeys(DescribeConfigsResource resource) {
        return Objects.requireNonNullElse(resource.configurationKeys(), List.of());
    }

    /** A missing or empty list of keys stands for all keys. */
    private static Predicate<String> wanted(DescribeConfigsResource resource) {
        List<String> keys = namedKeys(resource);
        return keys.isEmpty() ? name -> true : new HashSet<>(keys)::contains;
    }

    private static DescribeConfigsResult invalid(String message) {
        return failed(new ApiError(ErrorCode.INVALID_REQUEST, message));
    }

    private static DescribeConfigsResult failed(ApiError error) {
        return new DescribeConfigsResult().errorCode(error.code().code()).errorMessage(error.message());
    }

    private static DescribeConfigsResponse allFailed(DescribeConfigsRequest request, ErrorCode error) {
        return new DescribeConfigsResponse()
                .results(request.resources().stream()
                        .map(resource -> failed(new ApiError(error, null))
                                .resourceName(resource.resourceName())
                                .resourceType(resource.resourceType()))
                        .toList());
    }
}
