package io.ottla.broker.api.control;

import io.ottla.broker.api.ControllerAnswer;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.security.audit.AuditedController;
import io.ottla.controller.Controller;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.UpdateFeatures;
import io.ottla.controller.decide.UpdateFeatures.Update;
import io.ottla.controller.decide.UpdateFeatures.UpgradeType;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.UpdateFeaturesRequest;
import io.ottla.wire.message.UpdateFeaturesRequest.FeatureUpdateKey;
import io.ottla.wire.message.UpdateFeaturesResponse;
import io.ottla.wire.message.UpdateFeaturesResponse.UpdatableFeatureResult;
import java.util.List;
import java.util.Optional;

/**
 * UpdateFeatures, versions 0 to 2: changes the levels of features, either all that are requested or none. The response
 * is sent when the change is final.
 */
public final class UpdateFeaturesHandler implements ApiHandler<UpdateFeaturesRequest, UpdateFeaturesResponse> {
    /** In earlier requests, each update counts as an upgrade, as in Kafka. Their flag for downgrades is ignored. */
    private static final int FIRST_VERSION_WITH_UPGRADE_TYPE = 1;

    /** Earlier responses have a result for each feature. Its error message is the word NONE, as in Kafka. */
    private static final int FIRST_VERSION_WITHOUT_RESULTS = 2;

    private final Controller controller;

    public UpdateFeaturesHandler(Controller controller) {
        this.controller = controller;
    }

    @Override
    public ApiKey key() {
        return ApiKey.UPDATE_FEATURES;
    }

    @Override
    public Permit<UpdateFeaturesRequest, UpdateFeaturesResponse> permit(
            RequestContext context, UpdateFeaturesRequest request) {
        return Permit.cluster(context, Operation.ALTER);
    }

    @Override
    public void handle(
            RequestContext context, UpdateFeaturesRequest request, Responder<UpdateFeaturesResponse> responder) {
        List<Update> updates = request.featureUpdates().stream()
                .map(key -> new Update(key.feature(), key.maxVersionLevel(), type(key, context.apiVersion())))
                .toList();
        AuditedController.of(controller, context)
                .submit(
                        new UpdateFeatures(updates, request.validateOnly()),
                        new ControllerAnswer<>(responder, done -> done(context, request), error -> failed(error)));
    }

    private static UpgradeType type(FeatureUpdateKey key, short apiVersion) {
        if (apiVersion < FIRST_VERSION_WITH_UPGRADE_TYPE) {
            return UpgradeType.UPGRADE;
        }
        return UpgradeType.of(key.upgradeType());
    }

    private static UpdateFeaturesResponse done(RequestContext context, UpdateFeaturesRequest request) {
        UpdateFeaturesResponse response = new UpdateFeaturesResponse().errorMessage(null);
        if (context.apiVersion() < FIRST_VERSION_WITHOUT_RESULTS) {
            response.results(request.featureUpdates().stream()
                    .map(key ->
                            new UpdatableFeatureResult().feature(key.feature()).errorMessage(ErrorCode.NONE.name()))
                    .toList());
        }
        return response;
    }

    @Override
    public Optional<UpdateFeaturesResponse> failure(
            RequestContext context, UpdateFeaturesRequest request, ErrorCode error) {
        return Optional.of(failed(new ApiError(error, null)));
    }

    private static UpdateFeaturesResponse failed(ApiError error) {
        return new UpdateFeaturesResponse().errorCode(error.code().code()).errorMessage(error.message());
    }
}
