package io.ottla.broker.node;

import io.ottla.broker.api.group.GroupRequests;
import io.ottla.broker.api.transaction.FreshProducerIds;
import io.ottla.broker.api.transaction.TransactionHandlers;
import io.ottla.broker.control.link.BrokerCommands;
import io.ottla.broker.coordinator.guard.GuardedPartitions;
import io.ottla.broker.coordinator.guard.LostMarkers;
import io.ottla.broker.coordinator.guard.Markers;
import io.ottla.broker.coordinator.guard.TransactionGuards;
import io.ottla.broker.coordinator.guard.TransactionParts;
import io.ottla.broker.coordinator.guard.remote.OtherBrokers;
import io.ottla.broker.coordinator.guard.remote.RemoteMarkers;
import io.ottla.broker.coordinator.guard.remote.RemoteTransactions;
import io.ottla.broker.coordinator.transaction.TransactionCoordinators;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.shard.Shards;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.TopicMirror;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The transaction coordinators, the guards of partitions, and their APIs. */
final class TransactionWiring implements BrokerPart {
    private final Node node;
    private final GroupWiring groups;
    private final TransactionParts transactions;
    private final FreshProducerIds producerIds;

    /** Set by {@link #follow}, and read on other threads. */
    private volatile BrokerCommands commands;

    TransactionWiring(
            Node node,
            Shards shards,
            PartitionService partitions,
            GroupWiring groups,
            Optional<OtherBrokers> others,
            LongSupplier brokerEpoch) {
        this.node = node;
        this.groups = groups;
        LostMarkers lostMarkers = new LostMarkers();
        Markers markers = new Markers(partitions.partitions(), groups.coordinators(), lostMarkers);
        producerIds = new FreshProducerIds(
                shards.all().getFirst(), new ControllerProducerIds(() -> commands, node.id(), brokerEpoch));
        TransactionCoordinators coordinators = new TransactionCoordinators(
                node.settings().transactions(),
                partitions,
                others.isPresent() ? new RemoteMarkers(markers, others.get()) : markers,
                producerIds,
                node.metrics());
        TransactionGuards guards = new TransactionGuards(
                partitions.partitions(),
                others.isPresent() ? new RemoteTransactions(coordinators, others.get()) : coordinators,
                lostMarkers,
                node.settings().transactionGuards(),
                node.metrics());
        transactions = new TransactionParts(
                new GuardedPartitions(partitions.partitions(), guards),
                markers,
                lostMarkers,
                coordinators,
                producerIds);
        node.parts().addAwaited("The transaction coordinators", coordinators::stop);
    }

    TransactionParts parts() {
        return transactions;
    }

    TransactionGuards guards() {
        return transactions.guarded().guards();
    }

    @Override
    public void follow(ControllerAccess cluster) {
        commands = cluster.commands();
        TransactionCoordinators coordinators = transactions.coordinators();
        cluster.controller().addListener((before, after, delta) -> coordinators.clusterChanged(after, delta));
        cluster.controller().addListener((before, after, delta) -> {
            // The first mirror makes the ids jump. Lower ones may belong to producers of its source.
            long lowest = TopicMirror.PRODUCER_ID_MIN;
            if (before.nextProducerId() < lowest && after.nextProducerId() >= lowest) {
                producerIds.skipTo(lowest);
            }
        });
        cluster.whenConfigured(node, this::configure);
    }

    private void configure(BrokerConfigs configs) {
        guards().configure(configs.values().booleanValue("transaction.partition.verification.enable"));
    }

    @Override
    public List<ApiHandler<?, ?>> handlers(ControllerAccess cluster) {
        return TransactionHandlers.of(
                transactions, new GroupRequests(groups.coordinators()), cluster.controller()::image, groups.regexes());
    }

    @Override
    public void begin() {
        transactions.coordinators().begin();
    }
}
