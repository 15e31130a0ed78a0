package io.ottla.broker.api.transaction;

import io.ottla.broker.coordinator.runtime.CoordinatorReply;
import io.ottla.broker.coordinator.transaction.ProducerIdSource;
import io.ottla.broker.coordinator.transaction.TransactionAnswer;
import io.ottla.broker.coordinator.transaction.TransactionCommand.InitialiseProducer;
import io.ottla.broker.coordinator.transaction.TransactionCoordinators;
import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.InitProducerIdRequest;
import io.ottla.wire.message.InitProducerIdResponse;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * InitProducerId, versions 0 to 5: gives a producer its id and epoch (KIP-98). An idempotent producer gets a new id
 * with epoch 0 each time. For a transactional id, the transaction coordinator chooses id and epoch. Version 6 (KIP-939)
 * is not offered.
 */
public final class InitProducerIdHandler implements ApiHandler<InitProducerIdRequest, InitProducerIdResponse> {
    private static final long NO_PRODUCER_ID = -1;
    private static final short NO_PRODUCER_EPOCH = -1;
    private static final int FIRST_VERSION_WITH_FENCED = 4;

    private final ProducerIdSource ids;
    private final TransactionCoordinators transactions;

    public InitProducerIdHandler(ProducerIdSource ids, TransactionCoordinators transactions) {
        this.ids = ids;
        this.transactions = transactions;
    }

    @Override
    public ApiKey key() {
        return ApiKey.INIT_PRODUCER_ID;
    }

    @Override
    public Permit<InitProducerIdRequest, InitProducerIdResponse> permit(
            RequestContext context, InitProducerIdRequest request) {
        if (request.transactionalId() != null) {
            return Permit.transactionalId(context, request.transactionalId());
        }
        // The second check is slower. It may look at all ACLs of the client.
        return context.access().sees(Operation.IDEMPOTENT_WRITE)
                        || context.access().mayWithAny(Operation.WRITE, ResourceKind.TOPIC)
                ? Permit.whole()
                : Permit.cluster(context, Operation.IDEMPOTENT_WRITE);
    }

    @Override
    public void handle(
            RequestContext context, InitProducerIdRequest request, Responder<InitProducerIdResponse> responder) {
        boolean namesId = request.producerId() != NO_PRODUCER_ID;
        boolean namesEpoch = request.producerEpoch() != NO_PRODUCER_EPOCH;
        if (namesId != namesEpoch) {
            responder.send(failed(ErrorCode.INVALID_REQUEST));
        } else if (request.transactionalId() == null) {
            ids.next(fresh -> responder.send(idempotent(fresh)));
        } else {
            InitialiseProducer command = new InitialiseProducer(
                    request.transactionalId(),
                    request.transactionTimeoutMs(),
                    namesId
                            ? Optional.of(new ProducerIdAndEpoch(request.producerId(), request.producerEpoch()))
                            : Optional.empty(),
                    OptionalLong.empty(),
                    Optional.of(context));
            transactions.ask(command, new Answering(context.apiVersion(), responder));
        }
    }

    private static InitProducerIdResponse idempotent(OptionalLong fresh) {
        return fresh.isPresent()
                ? new InitProducerIdResponse().producerId(fresh.getAsLong()).producerEpoch((short) 0)
                // No controller can be reached. This error makes producers repeat the request.
                : failed(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
    }

    private record Answering(short apiVersion, Responder<InitProducerIdResponse> responder)
            implements CoordinatorReply<TransactionAnswer> {
        @Override
        public void reply(TransactionAnswer answer) {
            ProducerIdAndEpoch producer = ((TransactionAnswer.Initialised) answer).producer();
            responder.send(
                    new InitProducerIdResponse().producerId(producer.id()).producerEpoch(producer.epoch()));
        }

        @Override
        public void reject(ErrorCode error) {
            responder.send(failed(TransactionErrors.forClient(error, apiVersion, FIRST_VERSION_WITH_FENCED)));
        }
    }

    @Override
    public Optional<InitProducerIdResponse> failure(
            RequestContext context, InitProducerIdRequest request, ErrorCode error) {
        return Optional.of(failed(error));
    }

    private static InitProducerIdResponse failed(ErrorCode error) {
        return new InitProducerIdResponse()
                .errorCode(error.code())
                .producerId(NO_PRODUCER_ID)
                .producerEpoch(NO_PRODUCER_EPOCH);
    }
}
