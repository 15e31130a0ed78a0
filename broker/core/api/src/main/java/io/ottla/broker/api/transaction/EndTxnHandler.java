package io.ottla.broker.api.transaction;

import io.ottla.broker.coordinator.runtime.CoordinatorReply;
import io.ottla.broker.coordinator.transaction.TransactionAnswer;
import io.ottla.broker.coordinator.transaction.TransactionCommand.EndTransaction;
import io.ottla.broker.coordinator.transaction.TransactionCoordinators;
import io.ottla.broker.coordinator.transaction.TransactionalProducer;
import io.ottla.broker.coordinator.transaction.state.TransactionVersion;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.EndTxnRequest;
import io.ottla.wire.message.EndTxnResponse;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * EndTxn, versions 0 to 5: commits or aborts a transaction (KIP-98, KIP-890). From version 5 on, the producer has a new
 * epoch for each transaction, and the response contains the next one. The response is sent when the outcome is final.
 * Markers are written to the partitions later.
 */
public final class EndTxnHandler implements ApiHandler<EndTxnRequest, EndTxnResponse> {
    private static final int FIRST_VERSION_WITH_FENCED = 2;

    private final TransactionCoordinators transactions;

    public EndTxnHandler(TransactionCoordinators transactions) {
        this.transactions = transactions;
    }

    @Override
    public ApiKey key() {
        return ApiKey.END_TXN;
    }

    @Override
    public Permit<EndTxnRequest, EndTxnResponse> permit(RequestContext context, EndTxnRequest request) {
        return Permit.transactionalId(context, request.transactionalId());
    }

    @Override
    public void handle(RequestContext context, EndTxnRequest request, Responder<EndTxnResponse> responder) {
        TransactionalProducer producer =
                new TransactionalProducer(request.transactionalId(), request.producerId(), request.producerEpoch());
        EndTransaction command = new EndTransaction(
                producer, request.committed(), TransactionVersion.ofEndTxn(context.apiVersion()), OptionalLong.empty());
        transactions.ask(command, new Answering(context.apiVersion(), responder));
    }

    private record Answering(short apiVersion, Responder<EndTxnResponse> responder)
            implements CoordinatorReply<TransactionAnswer> {
        @Override
        public void reply(TransactionAnswer answer) {
            TransactionAnswer.Ended ended = (TransactionAnswer.Ended) answer;
            responder.send(new EndTxnResponse()
                    .producerId(ended.next().id())
                    .producerEpoch(ended.next().epoch()));
        }

        @Override
        public void reject(ErrorCode error) {
            responder.send(failed(
                    TransactionErrors.forClient(withoutUnknownError(error), apiVersion, FIRST_VERSION_WITH_FENCED)));
        }
    }

    /**
     * After {@code UNKNOWN_SERVER_ERROR}, a client would give up without knowing the outcome. After {@code
     * COORDINATOR_NOT_AVAILABLE}, it repeats the request.
     */
    private static ErrorCode withoutUnknownError(ErrorCode error) {
        return error == ErrorCode.UNKNOWN_SERVER_ERROR ? ErrorCode.COORDINATOR_NOT_AVAILABLE : error;
    }

    @Override
    public Optional<EndTxnResponse> failure(RequestContext context, EndTxnRequest request, ErrorCode error) {
        return Optional.of(failed(withoutUnknownError(error)));
    }

    private static EndTxnResponse failed(ErrorCode error) {
        return new EndTxnResponse().errorCode(error.code());
    }
}
