package io.ottla.broker.tier.wiring;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.part.Broker;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.part.Replication;
import io.ottla.broker.part.machine.Machine;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.tier.ClusterClaim;
import io.ottla.broker.tier.TierEnvironment;
import io.ottla.broker.tier.TierKeys;
import io.ottla.broker.tier.TierSettings;
import io.ottla.broker.tier.TierSigns;
import io.ottla.broker.tier.Tiering;
import io.ottla.broker.tier.export.ExportGuard;
import io.ottla.broker.tier.export.Exporter;
import io.ottla.broker.tier.follow.LeaderQuestions;
import io.ottla.broker.tier.follow.TierFollowing;
import io.ottla.broker.tier.read.TierReads;
import io.ottla.broker.tier.restore.Backup;
import io.ottla.broker.tier.restore.CoordinatedOffsets;
import io.ottla.storage.object.ReadRoom;
import java.nio.file.Path;
import java.util.List;

/** A broker's tiered storage: the uploads, the reads of remote records, and what a restore needs. */
public final class TierPart implements BrokerPart {
    private final Node node;
    private Tiering tiering;
    private TierReads reads;
    private Broker broker;

    TierPart(Node node) {
        this.node = node;
    }

    @Override
    public void extendLogs(PartitionService partitions, Replication replication) {
        Machine machine = node.machine();
        TierSettings settings = TierKeys.settingsOf(node.settings()).orElseThrow();
        var environment = new TierEnvironment(
                machine.openStore(settings.store()),
                node.threads()::startPool,
                machine::steadyMs,
                node.random(),
                ReadRoom.ofNode(),
                node.budget());
        tiering = new Tiering(settings, environment, partitions.partitions(), partitions.views());
        node.parts().add("Tiered storage", tiering::stop);
        startFollowing(partitions, replication);
    }

    /** Comes before any log is opened, since an empty log must not lead at once. */
    private void startFollowing(PartitionService service, Replication replication) {
        PeerCalls peers = replication.callsUntilFenced();
        node.parts().add("The connections for tiered followers", peers::close);
        var leaders = new LeaderQuestions(
                node.id(),
                peers,
                replication::addressOf,
                node.settings().broker().requestTimeoutMs());
        var following = new TierFollowing(tiering, service.partitions(), service.views(), leaders);
        PeerCalls trials = replication.callsUntilFenced();
        node.parts().add("The connections for trial fetches", trials::close);
        following.start(trials);
        replication.skip(following);
    }

    @Override
    public void open(Broker opened) {
        broker = opened;
        PartitionService service = broker.partitions();
        reads = new TierReads(
                tiering,
                service.partitions(),
                node.disk(),
                service.views().current().brokerConfigs());
        node.hooks().show(new TierFigures(tiering::snapshot, reads::counts));
        // Keeps Kafka's topic of remote segments up to date.
        Exporter.attach(tiering, service.views(), broker.newBatchSender(), node.clockMs());
    }

    @Override
    public void followLogs(ControllerAccess cluster) {
        cluster.whenConfigured(node, tiering::configure);
        cluster.controller().addListener(tiering.imageListener());
        tiering.start(cluster.controller()::epochsOfDeletedTopics, new ClusterClaim(cluster.commands()::alterConfigs));
        Partitions partitions = broker.partitions().partitions();
        ShardWiring wiring = partitions.wiringOf(partitions.shards().getFirst());
        for (Path folder : node.settings().storage().logDirs()) {
            cluster.controller()
                    .addListener(new ExportGuard(wiring, broker.partitions().views(), folder));
        }
    }

    @Override
    public void follow(ControllerAccess cluster) {
        cluster.whenConfigured(node, reads::configure);
        reads.start();
        PartitionService service = broker.partitions();
        new Backup(tiering, service.partitions().shards().getFirst(), service.views()::current)
                .start(
                        cluster.controller()::deletedTopics,
                        new CoordinatedOffsets(broker.groups(), broker::shareStates));
    }

    @Override
    public void afterJoin() {
        // Otherwise, the stop would wait for searches in a bucket that hangs.
        node.parts().add("The reads of remote records", reads::stop);
    }

    @Override
    public List<Sign> signs() {
        return TierSigns.of(tiering.snapshot());
    }

    /** Available after {@link #open}. */
    public Tiering tiering() {
        return tiering;
    }

    /** Available after {@link #open}. */
    public TierReads reads() {
        return reads;
    }
}
