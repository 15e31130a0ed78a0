package io.ottla.broker.node;

import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.node.machine.Machine;
import io.ottla.broker.tier.ClusterClaim;
import io.ottla.broker.tier.TierEnvironment;
import io.ottla.broker.tier.TierSettings;
import io.ottla.broker.tier.Tiering;
import io.ottla.broker.tier.export.ExportGuard;
import io.ottla.broker.tier.export.Exporter;
import io.ottla.storage.object.ReadRoom;
import java.nio.file.Path;
import java.util.Optional;

/** Tiered storage. A broker without it loads none of its classes. */
final class TierWiring implements BrokerPart {
    private final Node node;
    private final PartitionService service;
    private final Optional<Tiering> tiering;

    TierWiring(Node node, PartitionService partitions) {
        this.node = node;
        service = partitions;
        Optional<TierSettings> settings = node.settings().tier();
        tiering = settings.isPresent() ? Optional.of(open(node, settings.get(), partitions)) : Optional.empty();
    }

    private static Tiering open(Node node, TierSettings settings, PartitionService partitions) {
        Machine machine = node.machine();
        var environment = new TierEnvironment(
                machine.openStore(settings.store()),
                node.threads()::startPool,
                machine::steadyMs,
                node.random(),
                ReadRoom.ofNode(),
                node.budget());
        Tiering opened = new Tiering(settings, environment, partitions.partitions(), partitions.views());
        node.parts().add("Tiered storage", opened::stop);
        return opened;
    }

    /** Empty if it is off. A lambda that takes the value would load its class even then. */
    Optional<Tiering> tiering() {
        return tiering;
    }

    /** Keeps Kafka's topic of remote segments up to date, over the connections of the dead letters. */
    void exportThrough(DeadLetterWiring sender, PartitionService partitions) {
        if (tiering.isPresent()) {
            Exporter.attach(tiering.get(), partitions.views(), sender.batches(), node.clockMs());
        }
    }

    @Override
    public void follow(ControllerAccess cluster) {
        if (tiering.isPresent()) {
            cluster.whenConfigured(node, tiering.get()::configure);
            cluster.controller().addListener(tiering.get().imageListener());
            tiering.get()
                    .start(
                            cluster.controller()::epochsOfDeletedTopics,
                            new ClusterClaim(cluster.commands()::alterConfigs));
            guardFolders(cluster);
        }
    }

    private void guardFolders(ControllerAccess cluster) {
        ShardWiring wiring =
                service.partitions().wiringOf(service.partitions().shards().getFirst());
        for (Path folder : node.settings().storage().logDirs()) {
            cluster.controller().addListener(new ExportGuard(wiring, service.views(), folder));
        }
    }
}
