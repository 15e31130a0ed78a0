package io.ottla.broker.api.transaction;

import io.ottla.broker.api.group.GroupRequests;
import io.ottla.broker.api.group.TxnOffsetCommitHandler;
import io.ottla.broker.coordinator.guard.TransactionParts;
import io.ottla.broker.coordinator.regex.RegexQueue;
import io.ottla.broker.coordinator.transaction.TransactionCoordinators;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.controller.image.ClusterImage;
import java.util.List;
import java.util.function.Supplier;

/** The handlers of the APIs for transactions. TxnOffsetCommit is among them, since it needs their guards. */
public final class TransactionHandlers {
    private TransactionHandlers() {}

    public static List<ApiHandler<?, ?>> of(
            TransactionParts parts, GroupRequests groups, Supplier<ClusterImage> images, RegexQueue regexes) {
        TransactionCoordinators transactions = parts.coordinators();
        return List.of(
                new InitProducerIdHandler(parts.producerIds(), transactions),
                new AddPartitionsToTxnHandler(transactions, images),
                new AddOffsetsToTxnHandler(transactions, groups::partitionOf),
                new TxnOffsetCommitHandler(groups, images, parts.guarded()),
                new EndTxnHandler(transactions),
                new WriteTxnMarkersHandler(parts.markers()),
                new DescribeTransactionsHandler(transactions),
                new ListTransactionsHandler(transactions, images, regexes));
    }
}
