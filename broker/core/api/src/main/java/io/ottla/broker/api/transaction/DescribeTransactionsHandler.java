package io.ottla.broker.api.transaction;

import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.transaction.TransactionAnswer;
import io.ottla.broker.coordinator.transaction.TransactionCommand;
import io.ottla.broker.coordinator.transaction.TransactionCoordinators;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Parted;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.Repetitions;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeTransactionsRequest;
import io.ottla.wire.message.DescribeTransactionsResponse;
import io.ottla.wire.message.DescribeTransactionsResponse.TransactionState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * DescribeTransactions, version 0: returns the state of transactional ids and their transactions (KIP-664). An id whose
 * coordinator is on another broker gets an error.
 */
public final class DescribeTransactionsHandler
        implements ApiHandler<DescribeTransactionsRequest, DescribeTransactionsResponse> {
    private final TransactionCoordinators transactions;

    public DescribeTransactionsHandler(TransactionCoordinators transactions) {
        this.transactions = transactions;
    }

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_TRANSACTIONS;
    }

    /** Refuses each transactional id that the client may not describe. */
    @Override
    public Permit<DescribeTransactionsRequest, DescribeTransactionsResponse> permit(
            RequestContext context, DescribeTransactionsRequest request) {
        return Parted.of(
                        request.transactionalIds(),
                        id -> context.access().may(Operation.DESCRIBE, ResourceKind.TRANSACTIONAL_ID, id)
                                ? ErrorCode.NONE
                                : ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED)
                .permit(
                        request::transactionalIds,
                        (response, refused, error) -> response.transactionStates(Parted.joined(
                                response.transactionStates(),
                                refused.stream().map(id -> failed(id, error)).toList())));
    }

    @Override
    public void handle(
            RequestContext context,
            DescribeTransactionsRequest request,
            Responder<DescribeTransactionsResponse> responder) {
        List<String> ids = request.transactionalIds();
        if (Repetitions.areExcessive(ids)) {
            responder.send(failure(context, request, ErrorCode.INVALID_REQUEST).orElseThrow());
            return;
        }
        List<TransactionCommand.Describe> valid = ids.stream()
                .filter(id -> !id.isEmpty())
                .map(TransactionCommand.Describe::new)
                .toList();
        transactions.askAll(
                valid,
                outcomes -> context.access()
                        .run(() -> responder.send(visible(context, merge(ids, outcomes))), responder::fail),
                responder::fail);
    }

    /** Leaves out the topics that the client may not describe. */
    private static DescribeTransactionsResponse visible(RequestContext context, DescribeTransactionsResponse response) {
        if (!context.access().isUnlimited()) {
            response.transactionStates()
                    .forEach(state -> state.topics(state.topics().stream()
                            .filter(topic ->
                                    context.access().sees(Operation.DESCRIBE, ResourceKind.TOPIC, topic.topic()))
                            .toList()));
        }
        return response;
    }

    /** Builds the response in the order of the request. An empty id is refused without asking a coordinator. */
    private static DescribeTransactionsResponse merge(
            List<String> ids, List<Outcome<TransactionAnswer>> outcomesOfValid) {
        List<TransactionState> states = new ArrayList<>();
        int next = 0;
        for (String id : ids) {
            if (id.isEmpty()) {
                states.add(failed(id, ErrorCode.INVALID_REQUEST));
            } else {
                states.add(state(id, outcomesOfValid.get(next)));
                next++;
            }
        }
        return new DescribeTransactionsResponse().transactionStates(states);
    }

    private static TransactionState state(String id, Outcome<TransactionAnswer> outcome) {
        if (outcome instanceof Outcome.Reply<TransactionAnswer> reply) {
            return ((TransactionAnswer.Described) reply.response()).state();
        }
        return failed(
                id,
                outcome instanceof Outcome.Reject<TransactionAnswer> reject
                        ? reject.error()
                        : ErrorCode.UNKNOWN_SERVER_ERROR);
    }

    @Override
    public Optional<DescribeTransactionsResponse> failure(
            RequestContext context, DescribeTransactionsRequest request, ErrorCode error) {
        return Optional.of(new DescribeTransactionsResponse()
                .transactionStates(request.transactionalIds().stream()
                        .map(id -> failed(id, error))
                        .toList()));
    }

    private static TransactionState failed(String id, ErrorCode error) {
        return new TransactionState().transactionalId(id).errorCode(error.code());
    }
}
