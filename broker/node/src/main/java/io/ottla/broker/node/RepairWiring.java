package io.ottla.broker.node;

import io.ottla.broker.data.follow.FollowSettings;
import io.ottla.broker.data.follow.RangeReads;
import io.ottla.broker.data.follow.lane.LeaderCalls;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.repair.Repairs;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Node;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.controller.configdef.ConfigValues;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Lets replicas step aside when they are damaged or their disk is full, and repairs them. */
final class RepairWiring implements BrokerPart {
    private final Node node;
    private final NetworkWiring network;
    private final PartitionService service;
    private final ReplicationWiring replication;
    private final LongSupplier brokerEpoch;
    private volatile Optional<Repairs> repairs = Optional.empty();

    RepairWiring(
            Node node,
            NetworkWiring network,
            PartitionService service,
            ReplicationWiring replication,
            LongSupplier brokerEpoch) {
        this.node = node;
        this.network = network;
        this.service = service;
        this.replication = replication;
        this.brokerEpoch = brokerEpoch;
    }

    /** Empty before {@link #afterJoin}, and if no other node can join this one. */
    Optional<Repairs> repairs() {
        return repairs;
    }

    @Override
    public void afterJoin() {
        if (replication.copied().isEmpty()) {
            return;
        }
        service.holdTombstonesFor(node.settings().tombstoneHoldMs());
        ConfigValues values = node.settings().configs().values();
        PeerCalls peers =
                network.connections(network.toBrokers().withResponseBytes(FollowSettings.answerBytesMax(values)));
        node.parts().add("The connections for repairs", peers::close);
        FollowSettings settings = FollowSettings.of(node.id(), values);
        LeaderCalls calls = new LeaderCalls(
                peers,
                replication.others().orElseThrow()::addressOf,
                node.id(),
                brokerEpoch,
                settings.timeoutMs(),
                replication.refusals().orElseThrow());
        RangeReads reads = new RangeReads(service.partitions(), calls, settings.partitionMaxBytes());
        Repairs started = Repairs.start(service, replication.copied().get(), reads, node.metrics());
        node.parts().add("The repairs", started::stop);
        repairs = Optional.of(started);
    }
}
