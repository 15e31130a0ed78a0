package io.ottla.broker.api.config;

import static io.ottla.controller.access.Operation.ALTER_CONFIGS;
import static io.ottla.controller.access.Operation.CLUSTER_ACTION;

import io.ottla.broker.api.logging.LogLevels;
import io.ottla.broker.control.link.SharedHandler;
import io.ottla.broker.net.dispatch.Parted;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.security.audit.Actor;
import io.ottla.broker.security.audit.AuditedController;
import io.ottla.controller.ActiveController;
import io.ottla.controller.Controller;
import io.ottla.controller.configdef.InvalidConfigException;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.IncrementalAlterConfigs;
import io.ottla.controller.decide.IncrementalAlterConfigs.Change;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.IncrementalAlterConfigsRequest;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.ottla.wire.message.IncrementalAlterConfigsResponse;
import io.ottla.wire.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * IncrementalAlterConfigs, versions 0 and 1 (KIP-339): sets and deletes single configurations, and adds values to lists
 * or removes them. A resource can be a topic, a broker, the default of all brokers, a group or a subscription to client
 * metrics.
 *
 * <p>A broker accepts changes of its own configuration, and not of another broker's. A broker or a
 * controller also changes the levels of its own loggers, which hold until the process ends.
 */
public final class IncrementalAlterConfigsHandler
        implements SharedHandler<IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponse> {

    private final ActiveController controller;
    private final Optional<ConfigOfThisBroker> config;
    private final LoggerChange loggers;
    private final CordonCheck cordons;

    /** Creates the handler for the clients of a broker. */
    public IncrementalAlterConfigsHandler(Controller controller, ConfigOfThisBroker config, LogLevels logLevels) {
        this(controller, Optional.of(config), new LoggerChange(config, logLevels), CordonCheck.DONE_BY_BROKER);
    }

    private IncrementalAlterConfigsHandler(
            ActiveController controller,
            Optional<ConfigOfThisBroker> config,
            LoggerChange loggers,
            CordonCheck cordons) {
        this.controller = controller;
        this.config = config;
        this.loggers = loggers;
        this.cordons = cordons;
    }

    /**
     * Creates the handler for the controllers' listener. It accepts changes to the configuration of any broker, and
     * checks only the cordons. A broker checks the other values before it forwards a request.
     */
    static IncrementalAlterConfigsHandler ofController(
            ActiveController controller, ConfigOfThisBroker ownConfig, LogLevels logLevels, CordonCheck cordons) {
        return new IncrementalAlterConfigsHandler(
                controller, Optional.empty(), new LoggerChange(ownConfig, logLevels), cordons);
    }

    @Override
    public ApiKey key() {
        return ApiKey.INCREMENTAL_ALTER_CONFIGS;
    }

    @Override
    public Permit<IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponse> permit(
            RequestContext context, IncrementalAlterConfigsRequest request) {
        return Parted.of(request.resources(), resource -> refusalOfRights(context, named(resource)))
                .permit(
                        request::resources,
                        (response, refused, error) -> response.responses(Parted.joined(
                                response.responses(),
                                failure(context, new IncrementalAlterConfigsRequest().resources(refused), error)
                                        .orElseThrow()
                                        .responses())));
    }

    /** As in Kafka, the log levels of a controller need the right ClusterAction instead of AlterConfigs. */
    private ErrorCode refusalOfRights(RequestContext context, AlteredResource asked) {
        boolean isLoggerOfController = config.isEmpty() && asked.resource().type() == ConfigResource.Type.BROKER_LOGGER;
        return AlteredResource.refusal(context.access(), isLoggerOfController ? CLUSTER_ACTION : ALTER_CONFIGS, asked);
    }

    @Override
    public void handle(
            RequestContext context,
            IncrementalAlterConfigsRequest request,
            Responder<IncrementalAlterConfigsResponse> responder) {
        Alteration<AlterConfigsResource> alteration = settle(context, request);
        Map<ConfigResource, Map<String, Change>> changes = alteration.changes(IncrementalAlterConfigsHandler::changes);
        if (changes.isEmpty()) {
            responder.send(response(request, alteration::result));
            return;
        }
        AuditedController.of(controller, context)
                .submit(
                        new IncrementalAlterConfigs(changes, request.validateOnly()),
                        alteration.answer(responder, () -> response(request, alteration::result)));
    }

    /**
     * Refuses invalid resources, and changes the levels of loggers unless the request only validates. Returns the
     * results of these resources. The controller decides on all other resources.
     */
    private Alteration<AlterConfigsResource> settle(RequestContext context, IncrementalAlterConfigsRequest request) {
        Alteration<AlterConfigsResource> alteration =
                new Alteration<>(request.resources(), IncrementalAlterConfigsHandler::named, this::refusalOf);
        for (AlterConfigsResource resource : alteration.open()) {
            if (ConfigResource.Type.of(resource.resourceType()) == ConfigResource.Type.BROKER_LOGGER) {
                alteration.settle(named(resource), loggers.apply(Actor.of(context), resource, request.validateOnly()));
            }
        }
        return alteration;
    }

    @Override
    public ControllerPart<IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponse> doOwnPart(
            RequestContext context, IncrementalAlterConfigsRequest request) {
        Alteration<AlterConfigsResource> alteration = settle(context, request);
        List<AlterConfigsResource> forController = alteration.open();
        return new ControllerPart<>(
                new IncrementalAlterConfigsRequest().resources(forController).validateOnly(request.validateOnly()),
                forController.isEmpty(),
                decided -> {
                    decided.responses()
                            .forEach(each -> alteration.settle(
                                    new AlteredResource(each.resourceType(), each.resourceName()),
                                    AlteredResource.result(each.errorCode(), each.errorMessage())));
                    return response(request, alteration::result);
                });
    }

    @Override
    public Optional<IncrementalAlterConfigsResponse> failure(
            RequestContext context, IncrementalAlterConfigsRequest request, ErrorCode error) {
        return Optional.of(response(request, name -> Optional.of(new ApiError(error, null))));
    }

    /** The error that can be found without asking the controller; empty if there is none. */
    private Optional<ApiError> refusalOf(AlterConfigsResource resource) {
        List<String> keys =
                resource.configs().stream().map(AlterableConfig::name).toList();
        List<String> nulls = resource.configs().stream()
                .filter(entry -> entry.value() == null && !isDelete(entry))
                .map(AlterableConfig::name)
                .toList();
        return AlteredResource.refusalOfKeys(keys, nulls).or(() -> refusalByType(resource));
    }

    private Optional<ApiError> refusalByType(AlterConfigsResource resource) {
        return switch (ConfigResource.Type.of(resource.resourceType())) {
            case BROKER ->
                config.isPresent()
                        ? refusalOfBroker(config.get(), resource)
                        : unknownOperation(resource).or(() -> refusalOfCordons(resource));
            case TOPIC, GROUP, CLIENT_METRICS -> unknownOperation(resource);
            case BROKER_LOGGER -> Optional.empty();
            case UNKNOWN -> named(resource).refusalOfType();
        };
    }

    private static Optional<ApiError> refusalOfBroker(ConfigOfThisBroker broker, AlterConfigsResource resource) {
        String name = resource.resourceName();
        Optional<ApiError> refusal = broker.refusalOfName(name);
        if (refusal.isPresent()) {
            return refusal;
        }
        try {
            return broker.refusalOf(name, BrokerChange.apply(broker.dynamic(name), resource.configs()));
        } catch (InvalidConfigException e) {
            return Optional.of(new ApiError(e.error(), e.getMessage()));
        }
    }

    private Optional<ApiError> refusalOfCordons(AlterConfigsResource resource) {
        Change change = changes(resource).get(CordonCheck.KEY);
        if (change instanceof IncrementalAlterConfigs.Set set) {
            return cordons.refusalOf(resource.resourceName(), set.value());
        }
        return change instanceof IncrementalAlterConfigs.Append append
                ? cordons.refusalOf(resource.resourceName(), append.values())
                : Optional.empty();
    }

    private static Optional<ApiError> unknownOperation(AlterConfigsResource resource) {
        return resource.configs().stream()
                .filter(entry -> Operation.of(entry.configOperation()).isEmpty())
                .findFirst()
                .flatMap(entry -> AlteredResource.invalid("Unknown operations type " + entry.configOperation()));
    }

    private static boolean isDelete(AlterableConfig entry) {
        return Operation.of(entry.configOperation()).equals(Optional.of(Operation.DELETE));
    }

    private static Map<String, Change> changes(AlterConfigsResource resource) {
        Map<String, Change> changes = new LinkedHashMap<>();
        for (AlterableConfig entry : resource.configs()) {
            Change change = switch (Operation.of(entry.configOperation()).orElseThrow()) {
                case SET -> new IncrementalAlterConfigs.Set(entry.value());
                case DELETE -> new IncrementalAlterConfigs.Delete();
                case APPEND -> new IncrementalAlterConfigs.Append(entry.value());
                case SUBTRACT -> new IncrementalAlterConfigs.Subtract(entry.value());
            };
            changes.put(entry.name(), change);
        }
        return changes;
    }

    /** One answer for each mention of a resource, in the order of the request. */
    private static IncrementalAlterConfigsResponse response(
            IncrementalAlterConfigsRequest request, Function<AlteredResource, Optional<ApiError>> outcome) {
        List<AlterConfigsResourceResponse> responses = new ArrayList<>();
        for (AlterConfigsResource resource : request.resources()) {
            Optional<ApiError> error = outcome.apply(named(resource));
            responses.add(new AlterConfigsResourceResponse()
                    .resourceType(resource.resourceType())
                    .resourceName(resource.resourceName())
                    .errorCode(error.map(ApiError::code).orElse(ErrorCode.NONE).code())
                    .errorMessage(error.map(ApiError::message).orElse(null)));
        }
        return new IncrementalAlterConfigsResponse().responses(responses);
    }

    private static AlteredResource named(AlterConfigsResource resource) {
        return new AlteredResource(resource.resourceType(), resource.resourceName());
    }
}
