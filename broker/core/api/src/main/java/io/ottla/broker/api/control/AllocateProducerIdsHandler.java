package io.ottla.broker.api.control;

import io.ottla.broker.api.CommandHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.controller.ActiveController;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.AllocateProducerIds;
import io.ottla.controller.decide.ApiError;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.AllocateProducerIdsRequest;
import io.ottla.wire.message.AllocateProducerIdsResponse;

/**
 * AllocateProducerIds, version 0: a broker gets a block of producer ids for its clients. Offered on the controllers'
 * listener.
 */
public record AllocateProducerIdsHandler(ActiveController controller)
        implements CommandHandler<AllocateProducerIdsRequest, AllocateProducerIds.Block, AllocateProducerIdsResponse> {

    @Override
    public ApiKey key() {
        return ApiKey.ALLOCATE_PRODUCER_IDS;
    }

    @Override
    public Permit<AllocateProducerIdsRequest, AllocateProducerIdsResponse> permit(
            RequestContext context, AllocateProducerIdsRequest request) {
        return Permit.cluster(context, Operation.CLUSTER_ACTION);
    }

    @Override
    public AllocateProducerIds command(AllocateProducerIdsRequest request) {
        return new AllocateProducerIds(request.brokerId(), request.brokerEpoch());
    }

    @Override
    public AllocateProducerIdsResponse done(AllocateProducerIds.Block block) {
        return new AllocateProducerIdsResponse().producerIdStart(block.first()).producerIdLen(block.count());
    }

    @Override
    public AllocateProducerIdsResponse failed(ApiError error) {
        return new AllocateProducerIdsResponse().errorCode(error.code().code());
    }
}
