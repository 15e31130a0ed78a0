package io.ottla.broker;

import io.ottla.broker.api.alterreplicalogdirs.AlterReplicaLogDirsHandler;
import io.ottla.broker.api.deleterecords.DeleteRecordsHandler;
import io.ottla.broker.api.describelogdirs.DescribeLogDirsHandler;
import io.ottla.broker.api.describeproducers.DescribeProducersHandler;
import io.ottla.broker.api.fetch.FetchHandler;
import io.ottla.broker.api.listoffsets.ListOffsetsHandler;
import io.ottla.broker.api.offsetforleaderepoch.OffsetForLeaderEpochHandler;
import io.ottla.broker.api.produce.ProduceHandler;
import io.ottla.broker.api.writetxnmarkers.WriteTxnMarkersHandler;
import io.ottla.broker.config.BrokerSettings;
import io.ottla.broker.config.Settings;
import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.broker.logs.PartitionService;
import io.ottla.broker.partition.ClusterViews;
import io.ottla.broker.partition.Partitions;
import io.ottla.broker.quota.ClientQuotas;
import io.ottla.broker.transaction.TransactionParts;
import java.util.List;
import java.util.random.RandomGenerator;

/** The handlers of the APIs that work on this broker's copies of partitions. */
final class DataHandlers {
    private DataHandlers() {}

    /**
     * Creates the handlers.
     *
     * @param random draws the ids of fetch sessions; must be safe for use by several threads
     */
    static List<ApiHandler<?, ?>> of(
            PartitionService service,
            TransactionParts transactions,
            ClientQuotas quotas,
            Settings settings,
            RandomGenerator random) {
        Partitions partitions = service.partitions();
        ClusterViews views = service.views();
        BrokerSettings broker = settings.broker();
        return List.of(
                new ProduceHandler(
                        partitions, views, transactions.guarded().guards(), quotas, settings.compressionCheck()),
                new FetchHandler(partitions, views, quotas, broker.fetchMaxBytes(), broker.fetchSessionSlots(), random),
                new ListOffsetsHandler(partitions),
                new OffsetForLeaderEpochHandler(partitions),
                new DeleteRecordsHandler(partitions, service.logStarts()),
                new DescribeLogDirsHandler(service.reports()),
                new AlterReplicaLogDirsHandler(service.moves()),
                new DescribeProducersHandler(partitions),
                new WriteTxnMarkersHandler(transactions.markers()));
    }
}
