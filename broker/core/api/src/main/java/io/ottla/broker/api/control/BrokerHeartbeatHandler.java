package io.ottla.broker.api.control;

import io.ottla.broker.api.CommandHandler;
import io.ottla.broker.control.link.ReachFields;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.controller.ActiveController;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.BrokerHeartbeat;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.BrokerHeartbeatRequest;
import io.ottla.wire.message.BrokerHeartbeatResponse;
import java.util.Optional;

/**
 * BrokerHeartbeat, versions 0 to 2: a broker tells the controller that it is running. The response says whether the
 * broker may serve clients, and whether it should shut down. Offered on the controllers' listener.
 */
public record BrokerHeartbeatHandler(ActiveController controller)
        implements CommandHandler<BrokerHeartbeatRequest, BrokerHeartbeat.Reply, BrokerHeartbeatResponse> {

    @Override
    public ApiKey key() {
        return ApiKey.BROKER_HEARTBEAT;
    }

    @Override
    public Permit<BrokerHeartbeatRequest, BrokerHeartbeatResponse> permit(
            RequestContext context, BrokerHeartbeatRequest request) {
        return Permit.cluster(context, Operation.CLUSTER_ACTION);
    }

    @Override
    public BrokerHeartbeat command(BrokerHeartbeatRequest request) {
        return new BrokerHeartbeat(
                request.brokerId(),
                request.brokerEpoch(),
                request.currentMetadataOffset(),
                request.wantFence(),
                request.wantShutDown(),
                request.offlineLogDirs(),
                Optional.ofNullable(request.cordonedLogDirs()),
                ReachFields.in(request.unknownTaggedFields()));
    }

    @Override
    public BrokerHeartbeatResponse done(BrokerHeartbeat.Reply reply) {
        return new BrokerHeartbeatResponse()
                .isCaughtUp(reply.caughtUp())
                .isFenced(reply.fenced())
                .shouldShutDown(reply.shouldShutDown());
    }

    @Override
    public BrokerHeartbeatResponse failed(ApiError error) {
        return new BrokerHeartbeatResponse().errorCode(error.code().code());
    }
}
