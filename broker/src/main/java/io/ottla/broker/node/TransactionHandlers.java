package io.ottla.broker.node;

import io.ottla.broker.api.group.GroupRequests;
import io.ottla.broker.api.transaction.AddOffsetsToTxnHandler;
import io.ottla.broker.api.transaction.AddPartitionsToTxnHandler;
import io.ottla.broker.api.transaction.DescribeTransactionsHandler;
import io.ottla.broker.api.transaction.EndTxnHandler;
import io.ottla.broker.api.transaction.InitProducerIdHandler;
import io.ottla.broker.api.transaction.ListTransactionsHandler;
import io.ottla.broker.coordinator.transaction.ProducerIdSource;
import io.ottla.broker.coordinator.transaction.TransactionCoordinators;
import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.controller.image.ClusterImage;
import java.util.List;
import java.util.function.Supplier;

/** The handlers of the APIs that transaction coordinators serve. */
final class TransactionHandlers {
    private TransactionHandlers() {}

    static List<ApiHandler<?, ?>> of(
            TransactionCoordinators transactions,
            ProducerIdSource producerIds,
            GroupRequests groups,
            Supplier<ClusterImage> images) {
        return List.of(
                new InitProducerIdHandler(producerIds, transactions),
                new AddPartitionsToTxnHandler(transactions, images),
                new AddOffsetsToTxnHandler(transactions, groups::partitionOf),
                new EndTxnHandler(transactions),
                new DescribeTransactionsHandler(transactions),
                new ListTransactionsHandler(transactions));
    }
}
