package io.ottla.broker.data.follow;

import io.ottla.broker.api.fetch.FetchHandler;
import io.ottla.broker.api.group.GroupHandlers;
import io.ottla.broker.api.group.GroupRequests;
import io.ottla.broker.api.log.ListOffsetsHandler;
import io.ottla.broker.api.produce.ProduceHandler;
import io.ottla.broker.api.transaction.TransactionHandlers;
import io.ottla.broker.config.Settings;
import io.ottla.broker.coordinator.group.GroupCoordinatorKind;
import io.ottla.broker.coordinator.group.GroupCoordinatorSettings;
import io.ottla.broker.coordinator.group.classic.ClassicSettings;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.guard.GuardedPartitions;
import io.ottla.broker.coordinator.guard.Markers;
import io.ottla.broker.coordinator.guard.TransactionGuards;
import io.ottla.broker.coordinator.guard.TransactionParts;
import io.ottla.broker.coordinator.guard.remote.OtherBrokers;
import io.ottla.broker.coordinator.guard.remote.RemoteMarkers;
import io.ottla.broker.coordinator.guard.remote.RemoteTransactions;
import io.ottla.broker.coordinator.runtime.Coordinators;
import io.ottla.broker.coordinator.transaction.ProducerIdSource;
import io.ottla.broker.coordinator.transaction.TransactionCoordinatorSettings;
import io.ottla.broker.coordinator.transaction.TransactionCoordinators;
import io.ottla.broker.coordinator.transaction.TransactionSettings;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.CompressionCheck;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.broker.dispatch.quota.ClientQuotas;
import io.ottla.broker.dispatch.quota.QuotaWindow;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.transaction.GuardSettings;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Creates the coordinators and request handlers of a simulated broker, and connects them as in a real broker. */
final class SimulatedServer {
    private static final int NEVER_MS = 1_000_000_000;
    private static final int COMMIT_TIMEOUT_MS = 400;
    private static final BrokerConfigs CONFIGS = Settings.builder().build().configs();
    private static final GroupCoordinatorSettings GROUPS = new GroupCoordinatorSettings(
            1,
            (short) 3,
            1 << 20,
            0,
            COMMIT_TIMEOUT_MS,
            4_096,
            NEVER_MS,
            NEVER_MS,
            new ClassicSettings(Integer.MAX_VALUE, 0, 6_000, 1_800_000));
    private static final TransactionCoordinatorSettings TRANSACTIONS = new TransactionCoordinatorSettings(
            1,
            (short) 3,
            1,
            1 << 20,
            COMMIT_TIMEOUT_MS,
            new TransactionSettings(NEVER_MS, NEVER_MS, 100, NEVER_MS, 50, 20, 100));

    private final Coordinators<GroupCommand, GroupEvent, ApiMessage> groups;
    private final TransactionCoordinators transactions;
    private final Map<ApiKey, ApiHandler<?, ?>> handlers = new EnumMap<>(ApiKey.class);

    SimulatedServer(SimulatedBroker broker, OtherBrokers others, ProducerIdSource producerIds, Random random) {
        Partitions partitions = broker.service.partitions();
        ClusterViews views = broker.service.views();
        Supplier<ClusterImage> images = () -> views.current().image();
        MetricsRegistry metrics = new MetricsRegistry();
        groups = new Coordinators<>(new GroupCoordinatorKind(GROUPS, image -> CONFIGS, random), broker.service);
        Markers markers = new Markers(partitions, groups);
        transactions = new TransactionCoordinators(
                TRANSACTIONS, broker.service, new RemoteMarkers(markers, others), producerIds, metrics);
        TransactionGuards guards = new TransactionGuards(
                partitions, new RemoteTransactions(transactions, others), GuardSettings.DEFAULTS, metrics);
        broker.follow(groups::clusterChanged);
        broker.follow(transactions::clusterChanged);
        ClientQuotas quotas = new ClientQuotas(broker.shards.all(), new QuotaWindow(11, 1_000));
        GroupRequests groupRequests = new GroupRequests(groups);
        offer(List.of(
                new ProduceHandler(partitions, views, guards, quotas, CompressionCheck.SAMPLE),
                new FetchHandler(partitions, views, quotas, 55 << 20, 100, random),
                new ListOffsetsHandler(partitions)));
        offer(GroupHandlers.of(groupRequests, CONFIGS, images));
        TransactionParts parts =
                new TransactionParts(new GuardedPartitions(partitions, guards), markers, transactions, producerIds);
        offer(TransactionHandlers.of(parts, groupRequests, images));
    }

    private void offer(List<ApiHandler<?, ?>> offered) {
        offered.forEach(handler -> handlers.put(handler.key(), handler));
    }

    /** Starts the coordinators. Called when clients are let in. */
    void begin() {
        groups.begin();
        transactions.begin();
    }

    /** Ends the group coordinators. Called before the broker asks for a controlled shutdown. */
    void stopGroups() {
        CompletableFuture<Void> unused = groups.stop();
    }

    /** Ends the transaction coordinators. Called before the broker closes its logs. */
    void stop() {
        CompletableFuture<Void> unused = transactions.stop();
    }

    ApiHandler<?, ?> handler(ApiKey api) {
        return handlers.get(api);
    }
}
