package io.ottla.broker.api.control;

import io.ottla.broker.api.CommandHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.controller.ActiveController;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.UnregisterBroker;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.UnregisterBrokerRequest;
import io.ottla.wire.message.UnregisterBrokerResponse;

/**
 * UnregisterBroker, version 0: removes a stopped broker from the metadata. Its partitions still list it as a replica. A
 * broker that still runs registers again with its next heartbeat.
 */
public record UnregisterBrokerHandler(ActiveController controller)
        implements CommandHandler<UnregisterBrokerRequest, UnregisterBroker.Done, UnregisterBrokerResponse> {

    @Override
    public ApiKey key() {
        return ApiKey.UNREGISTER_BROKER;
    }

    @Override
    public Permit<UnregisterBrokerRequest, UnregisterBrokerResponse> permit(
            RequestContext context, UnregisterBrokerRequest request) {
        return Permit.cluster(context, Operation.ALTER);
    }

    @Override
    public UnregisterBroker command(UnregisterBrokerRequest request) {
        return new UnregisterBroker(request.brokerId());
    }

    @Override
    public UnregisterBrokerResponse done(UnregisterBroker.Done done) {
        return new UnregisterBrokerResponse().errorMessage(null);
    }

    @Override
    public UnregisterBrokerResponse failed(ApiError error) {
        return new UnregisterBrokerResponse().errorCode(error.code().code()).errorMessage(error.message());
    }
}
