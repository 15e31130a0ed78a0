package io.ottla.broker.api.config;

import io.ottla.broker.control.link.SharedHandler;
import io.ottla.broker.net.dispatch.Parted;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.security.audit.AuditedController;
import io.ottla.controller.ActiveController;
import io.ottla.controller.Controller;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.AlterConfigs;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.AlterConfigsRequest;
import io.ottla.wire.message.AlterConfigsRequest.AlterConfigsResource;
import io.ottla.wire.message.AlterConfigsRequest.AlterableConfig;
import io.ottla.wire.message.AlterConfigsResponse;
import io.ottla.wire.message.AlterConfigsResponse.AlterConfigsResourceResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * AlterConfigs, versions 0 to 2, for clients from before KIP-339: replaces the whole configuration of a resource. Keys
 * that the request does not name are removed. A resource can be a topic, this broker, the default of all brokers, a
 * group or a subscription to client metrics, but not a logger.
 */
final class AlterConfigsHandler implements SharedHandler<AlterConfigsRequest, AlterConfigsResponse> {

    private final ActiveController controller;
    private final Optional<ConfigOfThisBroker> config;
    private final CordonCheck cordons;

    /** Creates the handler for the clients of a broker. */
    AlterConfigsHandler(Controller controller, ConfigOfThisBroker config) {
        this.controller = controller;
        this.config = Optional.of(config);
        this.cordons = CordonCheck.DONE_BY_BROKER;
    }

    /**
     * Creates the handler for the controllers' listener. Of a broker's configuration it checks only the cordons, since
     * brokers check the rest before they forward a request.
     */
    AlterConfigsHandler(ActiveController controller, CordonCheck cordons) {
        this.controller = controller;
        this.config = Optional.empty();
        this.cordons = cordons;
    }

    @Override
    public ApiKey key() {
        return ApiKey.ALTER_CONFIGS;
    }

    @Override
    public Permit<AlterConfigsRequest, AlterConfigsResponse> permit(
            RequestContext context, AlterConfigsRequest request) {
        return Parted.of(
                        request.resources(),
                        resource -> AlteredResource.refusal(
                                context.access(),
                                Operation.ALTER_CONFIGS,
                                new AlteredResource(resource.resourceType(), resource.resourceName())))
                .permit(
                        request::resources,
                        (response, refused, error) -> response.responses(Parted.joined(
                                response.responses(),
                                failure(context, new AlterConfigsRequest().resources(refused), error)
                                        .orElseThrow()
                                        .responses())));
    }

    @Override
    public void handle(RequestContext context, AlterConfigsRequest request, Responder<AlterConfigsResponse> responder) {
        Alteration<AlterConfigsResource> alteration = settle(request);
        Map<ConfigResource, Map<String, Optional<String>>> changes = alteration.changes(AlterConfigsHandler::values);
        if (changes.isEmpty()) {
            responder.send(response(request, alteration::result));
            return;
        }
        AuditedController.of(controller, context)
                .submit(
                        new AlterConfigs(changes, request.validateOnly()),
                        alteration.answer(responder, () -> response(request, alteration::result)));
    }

    /** Refuses the resources with an error that can be found without asking the controller. */
    private Alteration<AlterConfigsResource> settle(AlterConfigsRequest request) {
        return new Alteration<>(request.resources(), AlterConfigsHandler::named, this::refusalOf);
    }

    @Override
    public ControllerPart<AlterConfigsRequest, AlterConfigsResponse> doOwnPart(
            RequestContext context, AlterConfigsRequest request) {
        Alteration<AlterConfigsResource> alteration = settle(request);
        List<AlterConfigsResource> forController = alteration.open();
        return new ControllerPart<>(
                new AlterConfigsRequest().resources(forController).validateOnly(request.validateOnly()),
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
    public Optional<AlterConfigsResponse> failure(
            RequestContext context, AlterConfigsRequest request, ErrorCode error) {
        return Optional.of(response(request, name -> Optional.of(new ApiError(error, null))));
    }

    /** The error of a resource, if one can be found without asking the controller. */
    private Optional<ApiError> refusalOf(AlterConfigsResource resource) {
        List<String> keys =
                resource.configs().stream().map(AlterableConfig::name).toList();
        List<String> nulls = resource.configs().stream()
                .filter(entry -> entry.value() == null)
                .map(AlterableConfig::name)
                .toList();
        return AlteredResource.refusalOfKeys(keys, nulls).or(() -> refusalByType(resource));
    }

    private Optional<ApiError> refusalByType(AlterConfigsResource resource) {
        String name = resource.resourceName();
        return switch (ConfigResource.Type.of(resource.resourceType())) {
            case BROKER ->
                config.flatMap(broker -> broker.refusalOfName(name).or(() -> broker.refusalOf(name, present(resource))))
                        .or(() -> cordons.refusalOf(name, present(resource).getOrDefault(CordonCheck.KEY, "")));
            case TOPIC, GROUP, CLIENT_METRICS -> Optional.empty();
            case BROKER_LOGGER, UNKNOWN -> named(resource).refusalOfType();
        };
    }

    private static Map<String, Optional<String>> values(AlterConfigsResource resource) {
        Map<String, Optional<String>> values = new LinkedHashMap<>();
        resource.configs().forEach(entry -> values.put(entry.name(), Optional.of(entry.value())));
        return values;
    }

    private static Map<String, String> present(AlterConfigsResource resource) {
        Map<String, String> values = new LinkedHashMap<>();
        resource.configs().forEach(entry -> values.put(entry.name(), entry.value()));
        return values;
    }

    /** One answer for each mention of a resource, in the order of the request. */
    private static AlterConfigsResponse response(
            AlterConfigsRequest request, Function<AlteredResource, Optional<ApiError>> outcome) {
        List<AlterConfigsResourceResponse> responses = new ArrayList<>();
        for (AlterConfigsResource resource : request.resources()) {
            Optional<ApiError> error = outcome.apply(named(resource));
            responses.add(new AlterConfigsResourceResponse()
                    .resourceType(resource.resourceType())
                    .resourceName(resource.resourceName())
                    .errorCode(error.map(ApiError::code).orElse(ErrorCode.NONE).code())
                    .errorMessage(error.map(ApiError::message).orElse(null)));
        }
        return new AlterConfigsResponse().responses(responses);
    }

    private static AlteredResource named(AlterConfigsResource resource) {
        return new AlteredResource(resource.resourceType(), resource.resourceName());
    }
}
