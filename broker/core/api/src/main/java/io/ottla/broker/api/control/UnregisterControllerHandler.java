package io.ottla.broker.api.control;

import io.ottla.broker.api.CommandHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.controller.ActiveController;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.UnregisterController;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.UnregisterControllerRequest;
import io.ottla.wire.message.UnregisterControllerResponse;

/**
 * UnregisterController, version 0: removes a stopped controller from the metadata. A controller that still runs
 * registers again.
 */
public record UnregisterControllerHandler(ActiveController controller)
        implements CommandHandler<
                UnregisterControllerRequest, UnregisterController.Done, UnregisterControllerResponse> {

    @Override
    public ApiKey key() {
        return ApiKey.UNREGISTER_CONTROLLER;
    }

    @Override
    public Permit<UnregisterControllerRequest, UnregisterControllerResponse> permit(
            RequestContext context, UnregisterControllerRequest request) {
        return Permit.cluster(context, Operation.ALTER);
    }

    @Override
    public UnregisterController command(UnregisterControllerRequest request) {
        return new UnregisterController(request.controllerId());
    }

    @Override
    public UnregisterControllerResponse done(UnregisterController.Done done) {
        return new UnregisterControllerResponse().errorMessage(null);
    }

    @Override
    public UnregisterControllerResponse failed(ApiError error) {
        return new UnregisterControllerResponse().errorCode(error.code().code()).errorMessage(error.message());
    }
}
