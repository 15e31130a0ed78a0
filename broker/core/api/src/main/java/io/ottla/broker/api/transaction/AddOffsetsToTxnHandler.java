package io.ottla.broker.api.transaction;

import io.ottla.broker.coordinator.runtime.CoordinatorReply;
import io.ottla.broker.coordinator.transaction.TransactionAnswer;
import io.ottla.broker.coordinator.transaction.TransactionCommand.AddPartitions;
import io.ottla.broker.coordinator.transaction.TransactionCoordinators;
import io.ottla.broker.coordinator.transaction.TransactionalProducer;
import io.ottla.broker.coordinator.transaction.state.TransactionVersion;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.AddOffsetsToTxnRequest;
import io.ottla.wire.message.AddOffsetsToTxnResponse;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * AddOffsetsToTxn, versions 0 to 4: announces that a transaction will commit offsets of a group. The partition that
 * stores these offsets is added to the transaction. Clients that have a new epoch for each transaction (KIP-890) do not
 * send this request.
 */
public final class AddOffsetsToTxnHandler implements ApiHandler<AddOffsetsToTxnRequest, AddOffsetsToTxnResponse> {
    private static final int FIRST_VERSION_WITH_FENCED = 2;

    private final TransactionCoordinators transactions;
    private final Function<String, TopicPartition> partitionOfGroup;

    /** @param partitionOfGroup returns the partition that stores the offsets of a group */
    public AddOffsetsToTxnHandler(
            TransactionCoordinators transactions, Function<String, TopicPartition> partitionOfGroup) {
        this.transactions = transactions;
        this.partitionOfGroup = partitionOfGroup;
    }

    @Override
    public ApiKey key() {
        return ApiKey.ADD_OFFSETS_TO_TXN;
    }

    @Override
    public Permit<AddOffsetsToTxnRequest, AddOffsetsToTxnResponse> permit(
            RequestContext context, AddOffsetsToTxnRequest request) {
        return Permit.<AddOffsetsToTxnRequest, AddOffsetsToTxnResponse>transactionalId(
                        context, request.transactionalId())
                .and(() -> Permit.group(context, Operation.READ, request.groupId()));
    }

    @Override
    public void handle(
            RequestContext context, AddOffsetsToTxnRequest request, Responder<AddOffsetsToTxnResponse> responder) {
        TransactionalProducer producer =
                new TransactionalProducer(request.transactionalId(), request.producerId(), request.producerEpoch());
        AddPartitions command = new AddPartitions(
                producer,
                new TreeSet<>(List.of(partitionOfGroup.apply(request.groupId()))),
                TransactionVersion.KEEPING_EPOCH);
        transactions.ask(command, new Answering(context.apiVersion(), responder));
    }

    private record Answering(short apiVersion, Responder<AddOffsetsToTxnResponse> responder)
            implements CoordinatorReply<TransactionAnswer> {
        @Override
        public void reply(TransactionAnswer answer) {
            responder.send(new AddOffsetsToTxnResponse());
        }

        @Override
        public void reject(ErrorCode error) {
            responder.send(failed(TransactionErrors.forClient(error, apiVersion, FIRST_VERSION_WITH_FENCED)));
        }
    }

    @Override
    public Optional<AddOffsetsToTxnResponse> failure(
            RequestContext context, AddOffsetsToTxnRequest request, ErrorCode error) {
        return Optional.of(failed(error));
    }

    private static AddOffsetsToTxnResponse failed(ErrorCode error) {
        return new AddOffsetsToTxnResponse().errorCode(error.code());
    }
}
