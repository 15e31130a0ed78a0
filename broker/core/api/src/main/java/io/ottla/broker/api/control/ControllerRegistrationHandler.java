package io.ottla.broker.api.control;

import io.ottla.broker.api.CommandHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.controller.Controller;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.RegisterController;
import io.ottla.controller.image.ControllerRackField;
import io.ottla.controller.image.ControllerRegistration;
import io.ottla.controller.image.FeatureRange;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ControllerRegistrationRequest;
import io.ottla.wire.message.ControllerRegistrationRequest.Feature;
import io.ottla.wire.message.ControllerRegistrationRequest.Listener;
import io.ottla.wire.message.ControllerRegistrationResponse;
import org.pcollections.TreePMap;

/**
 * ControllerRegistration, version 0 (KIP-919): a controller sends its endpoints and supported features to the active
 * controller. Offered on the controllers' listener.
 */
public record ControllerRegistrationHandler(Controller controller)
        implements CommandHandler<ControllerRegistrationRequest, Boolean, ControllerRegistrationResponse> {
    private static final ApiError TOO_OLD = new ApiError(
            ErrorCode.UNSUPPORTED_VERSION,
            "The level of metadata.version is too old for registrations of controllers.");

    @Override
    public ApiKey key() {
        return ApiKey.CONTROLLER_REGISTRATION;
    }

    @Override
    public Permit<ControllerRegistrationRequest, ControllerRegistrationResponse> permit(
            RequestContext context, ControllerRegistrationRequest request) {
        return Permit.cluster(context, Operation.CLUSTER_ACTION);
    }

    @Override
    public ErrorCode refusal(ControllerRegistrationRequest request) {
        boolean areRangesValid = request.features().stream().allMatch(ControllerRegistrationHandler::isRange);
        return areRangesValid ? ErrorCode.NONE : ErrorCode.INVALID_REGISTRATION;
    }

    private static boolean isRange(Feature feature) {
        return feature.minSupportedVersion() >= 0 && feature.minSupportedVersion() <= feature.maxSupportedVersion();
    }

    @Override
    public RegisterController command(ControllerRegistrationRequest request) {
        return new RegisterController(registration(request));
    }

    private static ControllerRegistration registration(ControllerRegistrationRequest request) {
        TreePMap<String, ListenerEndpoint> listeners = TreePMap.empty();
        for (Listener listener : request.listeners()) {
            listeners = listeners.plus(
                    listener.name(),
                    new ListenerEndpoint(
                            listener.name(), listener.host(), listener.port(), listener.securityProtocol()));
        }
        TreePMap<String, FeatureRange> features = TreePMap.empty();
        for (Feature feature : request.features()) {
            features = features.plus(
                    feature.name(), new FeatureRange(feature.minSupportedVersion(), feature.maxSupportedVersion()));
        }
        return new ControllerRegistration(
                request.controllerId(),
                request.incarnationId(),
                request.zkMigrationReady(),
                listeners,
                features,
                ControllerRackField.in(request.unknownTaggedFields()));
    }

    /**
     * Returns an error only if the level of {@code metadata.version} is too old. A repeated registration succeeds,
     * although it is not written.
     */
    @Override
    public ControllerRegistrationResponse done(Boolean isWritten) {
        return controller.image().metadataVersion().hasControllerRegistration()
                ? new ControllerRegistrationResponse().errorMessage(null)
                : failed(TOO_OLD);
    }

    @Override
    public ControllerRegistrationResponse failed(ApiError error) {
        return new ControllerRegistrationResponse()
                .errorCode(error.code().code())
                .errorMessage(error.message());
    }
}
