package io.ottla.broker.node;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.config.HeartbeatSettings;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.control.membership.DirectoryReports;
import io.ottla.broker.control.membership.Introduction;
import io.ottla.broker.control.membership.Membership;
import io.ottla.broker.control.membership.RegisteredDirs;
import io.ottla.broker.control.membership.RunningVoters;
import io.ottla.broker.data.logs.OfflineDirs;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.Shards;
import io.ottla.controller.Controller;
import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.log.StorageFailure;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The broker's registration at the active controller, the reports about its data folders, and its leaving. */
final class MembershipWiring implements BrokerPart, OfflineDirs {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerRole.class);

    /** The interval at which a stopping broker checks if enough controllers are left to let it stop. */
    private static final int VOTERS_INTERVAL_MS = 100;

    private final Node node;
    private final NodeConfig settings;
    private final NetworkWiring network;
    private final RegisteredDirs registered;

    /** Completes when the broker begins to register. Reports about data folders wait until then. */
    private final CompletableFuture<Membership> membership = new CompletableFuture<>();

    /** Reports in which data folders replicas lie. Set before {@link #membership}. */
    private DirectoryReports directoryReports;

    private Shard owner;

    /** True if the broker led partitions when its stop began, while other brokers were active. */
    private boolean hasHandedOver;

    MembershipWiring(Node node, NetworkWiring network, RegisteredDirs registered) {
        this.node = node;
        this.settings = node.settings();
        this.network = network;
        this.registered = registered;
    }

    /** Called after {@link #join}. */
    Membership member() {
        return membership.join();
    }

    /** The broker's epoch, or -1 before it registers. Any thread may call this method. */
    long epoch() {
        Membership known = membership.getNow(null);
        return known == null ? -1 : known.epoch();
    }

    @Override
    public void failed(LogDir dir, List<Assignment> replicas) {
        var unused = membership.thenAccept(known -> {
            directoryReports.report(replicas);
            directoryReports.whenTaken(() -> known.logDirFailed(dir.id()));
        });
    }

    @Override
    public void metadataDirGone(StorageFailure failure) {
        node.fail(new BrokerStartException("the metadata log is gone: " + failure.getMessage(), failure));
    }

    @Override
    public void noneLeft(StorageFailure last) {
        node.fail(new BrokerStartException("no usable log directory is left: " + last.getMessage(), last));
    }

    @Override
    public void follow(ControllerAccess cluster) {
        cluster.whenConfigured(node, configs -> {
            var unused = membership.thenAccept(Membership::logDirsConfigured);
        });
    }

    /**
     * Registers the broker. Returns when the controller has accepted it and the partitions are usable.
     *
     * @return the reports about data folders that remain to be sent
     */
    FirstFolderReports join(ControllerAccess cluster, PartitionWiring partitions)
            throws TimeoutException, InterruptedException {
        if (cluster.link().isPresent() && registered.tellOfLastRun()) {
            // The logs are checked against the old registration, and the result goes into the new one.
            node.progress().awaitPatiently(partitions.opened(), "getting the cluster's metadata and opening the logs");
        }
        Shard shard = network.shards().all().getFirst();
        owner = StallWiring.isNeeded(settings) ? startOwnShard() : shard;
        HeartbeatSettings heartbeats = HeartbeatSettings.of(settings);
        Introduction introduction = introduction(partitions.service());
        Membership member = new Membership(
                owner,
                cluster.controller(),
                cluster.commands(),
                heartbeats.wantsShortSession() ? introduction.withShortSession() : introduction,
                partitions.service()::cordonedDirs,
                heartbeats.intervalMs());
        directoryReports = new DirectoryReports(shard, cluster.commands(), node.id(), this::epoch);
        membership.complete(member);
        cluster.controller().addListener((before, after, delta) -> member.clusterChanged(after, delta));
        FirstFolderReports folders = new FirstFolderReports(node, partitions.service(), directoryReports);
        if (cluster.link().isEmpty()) {
            CompletableFuture<Void> joined = member.join();
            node.progress().awaitPatiently(partitions.usable(), "opening the logs");
            node.progress().await(joined, "joining the cluster");
        } else {
            // Other brokers can lead this broker's partitions until the logs are open. The waits have no time limit,
            // since the other controllers may start later.
            CompletableFuture<Void> mayLead = new CompletableFuture<>();
            CompletableFuture<Void> joined = member.join(mayLead);
            node.progress().awaitPatiently(partitions.opened(), "getting the cluster's metadata and opening the logs");
            node.progress().awaitPatiently(member.registration(), "joining the cluster");
            folders.sendForSoleReplicas();
            mayLead.complete(null);
            node.progress().awaitPatiently(joined, "joining the cluster");
        }
        return folders;
    }

    /** Starts a shard without partitions. No I/O loop takes its turns, so it never waits for a disk. */
    private Shard startOwnShard() {
        Shards own = node.threads().startShards("membership", 1);
        node.parts().add("The heartbeats", own::close);
        return own.all().getFirst();
    }

    /** The shard that owns the membership. Called after {@link #join}. */
    Shard owner() {
        return owner;
    }

    private Introduction introduction(PartitionService partitions) {
        Introduction facts = new Introduction(
                        node.id(),
                        partitions.views().current().incarnationId(),
                        network.endpointsToRegister(),
                        FeaturePolicy.CURRENT.ofBroker(),
                        settings.node().rack(),
                        registered.ids(),
                        partitions.ledgers().doubtsCleanStop() ? OptionalLong.empty() : registered.cleanShutdownEpoch())
                .withDefaultsOf(partitions.views().current().fileConfigs())
                .pausingForHandOvers();
        return partitions.ignoresCase() ? facts.ignoringCase() : facts;
    }

    void leaveIfOthersAreActive(ControllerAccess cluster) throws InterruptedException, ExecutionException {
        if (areOthersActive(cluster)) {
            hasHandedOver = cluster.controller().image().topics().counts().ledBy(node.id()) > 0;
            leave(cluster);
        }
    }

    private boolean areOthersActive(ControllerAccess cluster) {
        return cluster.controller().image().nodes().hasActiveBesides(node.id());
    }

    /**
     * Goes on serving after the hand-over, so that busy clients get NOT_LEADER_OR_FOLLOWER or NOT_COORDINATOR before
     * the port closes. For example, aiokafka looks for a new transaction coordinator only after that error.
     *
     * <p>The wait takes {@code broker.heartbeat.interval.ms}, with Kafka's default of 2 s, since Kafka's broker gets
     * the controller's consent only with a later heartbeat. It ends early if the whole cluster stops.
     */
    void redirectClients(ControllerAccess cluster) throws InterruptedException, ExecutionException {
        if (!hasHandedOver) {
            return;
        }
        long endMs = node.machine().steadyMs() + settings.controller().brokerHeartbeatIntervalMs();
        try (RunningVoters voters = runningVoters(cluster.controller())) {
            while (node.machine().steadyMs() < endMs && areOthersActive(cluster) && voters.mayHaveMajority()) {
                isDone(new CompletableFuture<>(), VOTERS_INTERVAL_MS);
            }
        }
    }

    /** Asks the active controller to let the broker stop. Waits no longer than the broker's session. */
    void leave(ControllerAccess cluster) throws InterruptedException, ExecutionException {
        int patienceMs = settings.controller().brokerSessionTimeoutMs();
        CompletableFuture<Void> gone = member().leave();
        boolean isSettled = cluster.link().isEmpty()
                ? isDone(gone, patienceMs)
                : isDoneOrHopeless(cluster.controller(), gone, patienceMs);
        if (!isSettled) {
            LOG.warn(
                    "Broker {} stops without the controller's consent, after waiting for it for {} ms",
                    node.id(),
                    patienceMs);
        }
        // Without the controller's consent, this ends the heartbeats.
        gone.complete(null);
    }

    /**
     * True if the controller has let the broker stop, or if too few voters run to elect a controller. The latter
     * happens when the whole cluster stops.
     */
    private boolean isDoneOrHopeless(Controller controller, CompletableFuture<Void> gone, int patienceMs)
            throws InterruptedException, ExecutionException {
        try (RunningVoters voters = runningVoters(controller)) {
            for (int waitedMs = 0; waitedMs < patienceMs; waitedMs += VOTERS_INTERVAL_MS) {
                if (isDone(gone, VOTERS_INTERVAL_MS)) {
                    return true;
                }
                if (!voters.mayHaveMajority()) {
                    LOG.info(
                            "Broker {} stops without the controller's consent: most controllers have stopped",
                            node.id());
                    return true;
                }
            }
        }
        return false;
    }

    private RunningVoters runningVoters(Controller controller) {
        String listener = settings.controller().quorum().listenerName();
        PeerCalls peers = network.connections(network.toControllers());
        return new RunningVoters(controller::quorum, controller.image().clusterId(), node.id(), listener, peers);
    }

    private boolean isDone(CompletableFuture<Void> gone, int waitMs) throws InterruptedException, ExecutionException {
        try {
            node.threads().await(gone, waitMs);
            return true;
        } catch (TimeoutException notYet) {
            return false;
        }
    }
}
