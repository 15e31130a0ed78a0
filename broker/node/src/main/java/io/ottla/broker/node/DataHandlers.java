package io.ottla.broker.node;

import io.ottla.broker.api.fetch.FetchHandler;
import io.ottla.broker.api.log.LogHandlers;
import io.ottla.broker.api.produce.ProduceHandler;
import io.ottla.broker.api.produce.ProduceHooks;
import io.ottla.broker.config.BrokerSettings;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.coordinator.guard.TransactionGuards;
import io.ottla.broker.data.fetchsession.FetchSessionCache;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.quota.ClientQuotas;
import io.ottla.storage.budget.StateBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** The handlers of the APIs that work on this broker's copies of partitions. */
record DataHandlers(PartitionService service, TransactionGuards guards, ClientQuotas quotas, ProduceHooks hooks) {
    /**
     * Creates the handlers.
     *
     * @param random draws the ids of fetch sessions; must be safe for use by several threads
     */
    List<ApiHandler<?, ?>> create(NodeConfig settings, RandomGenerator random, StateBudget budget) {
        Partitions partitions = service.partitions();
        ClusterViews views = service.views();
        BrokerSettings broker = settings.broker();
        List<ApiHandler<?, ?>> handlers = new ArrayList<>(LogHandlers.of(service));
        handlers.add(new ProduceHandler(partitions, views, guards, quotas, settings.compressionCheck(), hooks));
        handlers.add(new FetchHandler(
                partitions,
                views,
                quotas,
                broker.fetchMaxBytes(),
                FetchSessionCache.ofShards(partitions.shards().size(), broker.fetchSessionSlots(), random, budget)));
        return handlers;
    }
}
