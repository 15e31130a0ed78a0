package io.ottla.broker.node;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.api.discovery.NodeAddresses;
import io.ottla.broker.api.group.GroupRequests;
import io.ottla.broker.api.transaction.FreshProducerIds;
import io.ottla.broker.config.ConnectionLimits;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Settings;
import io.ottla.broker.control.link.BrokerCommands;
import io.ottla.broker.control.link.ControllerLink;
import io.ottla.broker.control.link.InSyncCommands;
import io.ottla.broker.control.membership.DirectoryReports;
import io.ottla.broker.control.membership.Introduction;
import io.ottla.broker.control.membership.Membership;
import io.ottla.broker.control.membership.RegisteredDirs;
import io.ottla.broker.control.membership.RunningVoters;
import io.ottla.broker.coordinator.group.GroupCoordinatorKind;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.guard.GuardedPartitions;
import io.ottla.broker.coordinator.guard.Markers;
import io.ottla.broker.coordinator.guard.TransactionGuards;
import io.ottla.broker.coordinator.guard.TransactionParts;
import io.ottla.broker.coordinator.guard.remote.OtherBrokers;
import io.ottla.broker.coordinator.guard.remote.RemoteMarkers;
import io.ottla.broker.coordinator.guard.remote.RemoteTransactions;
import io.ottla.broker.coordinator.runtime.CoordinatorMetrics;
import io.ottla.broker.coordinator.runtime.Coordinators;
import io.ottla.broker.coordinator.transaction.TransactionCoordinators;
import io.ottla.broker.data.follow.CopiedPartitions;
import io.ottla.broker.data.follow.CopyThrottle;
import io.ottla.broker.data.follow.FollowSettings;
import io.ottla.broker.data.logs.OfflineDirs;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.dispatch.Dispatcher;
import io.ottla.broker.dispatch.HandlerTable;
import io.ottla.broker.dispatch.quota.ClientQuotas;
import io.ottla.broker.dispatch.quota.QuotaWindow;
import io.ottla.broker.net.NetworkServer;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.observe.health.BrokerHealth;
import io.ottla.broker.peer.PeerSettings;
import io.ottla.broker.peer.Peers;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.Shards;
import io.ottla.controller.Controller;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.controller.image.NodesImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.log.StorageFailure;
import io.ottla.wire.io.ApiMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a node's broker in three steps: {@link #bind} opens its listeners, {@link #host} prepares partitions and
 * coordinators, and {@link #serve} registers the broker and lets clients in. Each step adds what it has started to the
 * {@link StartedParts}, which are stopped in reverse order. Used on the thread that starts the node.
 */
final class BrokerRole {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerRole.class);
    private static final long LEAVE_PATIENCE_S = 30;

    /** The interval at which a stopping broker checks if enough controllers are left to let it stop. */
    private static final int VOTERS_INTERVAL_MS = 100;

    /** The time that clients have to read their last answers. Waiting requests are answered at once. */
    private static final Duration DRAIN_PATIENCE = Duration.ofSeconds(10);

    /** The highest number of messages that wait for a shard. Enough for all partitions of all requests in flight. */
    private static final int SHARD_INBOX_CAPACITY = 1 << 20;

    /** While a shard has more queued messages than this, no requests are read. */
    private static final int SHARD_BACKLOG_MAX = SHARD_INBOX_CAPACITY / 2;

    private final Node node;
    private final Settings settings;
    private final Optional<TlsEndpoints> tls;
    private final ClientAddresses addresses;
    private final Shards shards;
    private final RequestBursts requests;
    private final NetworkServer server;
    /** Completes when the broker begins to register. Reports about data folders wait until then. */
    private final CompletableFuture<Membership> membership = new CompletableFuture<>();

    /** Reports in which data folders replicas lie. Set before {@link #membership}. */
    private DirectoryReports directoryReports;

    private RegisteredDirs registered;
    private PartitionImageListener follower;
    private Coordinators<GroupCommand, GroupEvent, ApiMessage> groups;
    private TransactionParts transactions;
    private Optional<OtherBrokers> others = Optional.empty();

    private Controller controller;
    /** The link to the active controller. Empty if this node is the only one of its quorum. */
    private Optional<ControllerLink> link = Optional.empty();

    /** Set by {@link #serve}, and read on other threads. */
    private volatile BrokerCommands commands;

    private BrokerRole(Node node, Optional<TlsEndpoints> tls) throws IOException {
        this.node = node;
        this.tls = tls;
        this.settings = node.settings();
        this.addresses = new ClientAddresses(
                settings.network(), settings.controller().quorum().isOpen());
        this.shards = startShards(node);
        this.requests = new RequestBursts(shards);
        this.server = openListeners();
    }

    /** Starts the shards and opens the listeners, without accepting connections yet. */
    static BrokerRole bind(Node node, Optional<TlsEndpoints> tls) throws IOException {
        return new BrokerRole(node, tls);
    }

    private static Shards startShards(Node node) {
        Shards shards = Shards.start(
                node.settings().broker().shards(),
                SHARD_INBOX_CAPACITY,
                node.clockMs(),
                (thread, cause) -> node.onFatal().accept(cause));
        node.parts().add("The shards", shards::close);
        shards.register(node.metrics());
        return shards;
    }

    private NetworkServer openListeners() throws IOException {
        NetworkServer opened = NetworkServer.bind(
                settings.network().toBind(tls, () -> controller.image().security(), node.metrics()),
                OpenFiles.limitConnections(settings.network().server()),
                requests,
                this::isBehind,
                node.metrics());
        node.parts().add("The listeners", opened::close);
        return opened;
    }

    private boolean isBehind() {
        for (Shard shard : shards.all()) {
            if (shard.queuedMessages() > SHARD_BACKLOG_MAX) {
                return true;
            }
        }
        return false;
    }

    /** The addresses for clients, in the order of the settings. */
    List<Endpoint> endpoints() {
        return addresses.endpoints(server.listeners());
    }

    PartitionService partitions() {
        return follower.service();
    }

    /** The registration of the broker. Called after {@link #serve}. */
    Membership membership() {
        return membership.join();
    }

    /** The address of the listener with this name, as reached from this machine. */
    InetSocketAddress ownAddress(String name) {
        InetSocketAddress bound = server.listeners().stream()
                .filter(listener -> listener.name().equals(name))
                .findFirst()
                .orElseThrow()
                .address();
        return bound.getAddress().isAnyLocalAddress()
                ? new InetSocketAddress(InetAddress.getLoopbackAddress(), bound.getPort())
                : bound;
    }

    /** Prepares the partitions in the data folders, and the coordinators. Both start their work in {@link #serve}. */
    void host(LogDirs dirs) {
        // Read now, since another thread owns the folders from the next step on.
        registered = RegisteredDirs.of(dirs);
        follower = new PartitionImageListener(PartitionHosting.of(node, shards, dirs, offlineDirs()));
        node.parts().add("The host of the partitions", () -> follower.close(brokerEpoch()));
        groups = groupCoordinators();
        node.parts().add("The group coordinators", this::stopGroups);
        transactions = transactions();
        node.parts()
                .add(
                        "The transaction coordinators",
                        () -> transactions.coordinators().stop().get(LEAVE_PATIENCE_S, TimeUnit.SECONDS));
        follower.service().register(node.metrics());
        if (settings.metricsListener().isPresent()) {
            partitions().partitions().countTraffic();
        }
    }

    private OfflineDirs offlineDirs() {
        return new OfflineDirs() {
            @Override
            public void failed(LogDir dir, List<Assignment> replicas) {
                var unused = membership.thenAccept(known -> {
                    directoryReports.report(replicas);
                    directoryReports.whenTaken(() -> known.logDirFailed(dir.id()));
                });
            }

            @Override
            public void noneLeft(StorageFailure last) {
                node.fail(new BrokerStartException("no usable data folder is left: " + last.getMessage(), last));
            }
        };
    }

    private Coordinators<GroupCommand, GroupEvent, ApiMessage> groupCoordinators() {
        return new Coordinators<>(
                new GroupCoordinatorKind(
                        settings.groups(), image -> settings.configs().at(image, node.id()), node.random()),
                follower.service(),
                new CoordinatorMetrics(node.metrics(), "group_coordinator"));
    }

    private TransactionParts transactions() {
        PartitionService partitions = follower.service();
        Markers markers = new Markers(partitions.partitions(), groups);
        if (settings.controller().quorum().isOpen()) {
            others = Optional.of(otherBrokers());
        }
        FreshProducerIds producerIds = new FreshProducerIds(
                shards.all().getFirst(), new ControllerProducerIds(() -> commands, node.id(), this::brokerEpoch));
        TransactionCoordinators coordinators = new TransactionCoordinators(
                settings.transactions(),
                partitions,
                others.isPresent() ? new RemoteMarkers(markers, others.get()) : markers,
                producerIds,
                node.metrics());
        TransactionGuards guards = new TransactionGuards(
                partitions.partitions(),
                others.isPresent() ? new RemoteTransactions(coordinators, others.get()) : coordinators,
                settings.transactionGuards(),
                node.metrics());
        return new TransactionParts(
                new GuardedPartitions(partitions.partitions(), guards), markers, coordinators, producerIds);
    }

    private OtherBrokers otherBrokers() {
        return new OtherBrokers(
                node.id(),
                settings.network().interBrokerListenerName(),
                () -> follower.service().views().current().image(),
                connections(),
                connections(),
                settings.broker().requestTimeoutMs());
    }

    private Peers connections() {
        return new Peers(server.loop(), peerSettings(), node.random());
    }

    private PeerSettings peerSettings() {
        String listener = settings.network().interBrokerListenerName();
        return PeerSettings.defaults("broker-" + node.id())
                .over(tls.flatMap(endpoints -> endpoints.of(listener)))
                .withLogin(settings.network().ownLogins().atBrokers());
    }

    /**
     * Registers the broker, and lets clients in when all logs are open and the active controller has accepted it.
     *
     * @param opened this node's own controller
     * @param beforeStop the topics that this node knew when it last stopped
     * @param quorum the way to the active controller, if that may be another node
     */
    void serve(Controller opened, TopicsImage beforeStop, Optional<QuorumEndpoint> quorum)
            throws TimeoutException, InterruptedException {
        controller = opened;
        link = quorum.map(QuorumEndpoint::link);
        commands = link.isPresent() ? link.get() : BrokerCommands.to(opened);
        ClientQuotas quotas =
                new ClientQuotas(shards.all(), QuotaWindow.of(settings.configs().values()));
        follower.follow(controller, beforeStop);
        followTheImage(quotas);
        HandlerTable handlers = new Handlers(
                        settings, controller, commands, new NodeAddresses(node.id(), addresses.unadvertised()), tls)
                .withData(follower.service(), transactions, quotas, node.random())
                .withCoordinators(new GroupRequests(groups), transactions)
                .withVoters(quorum.map(QuorumEndpoint::voterHandlers).orElse(List.of()))
                .table(link);
        requests.serve(new Dispatcher(handlers, Authorizers.of(settings, controller), quotas, node.metrics()));
        node.parts().add("The connections", server::close);
        others.ifPresent(brokers -> node.parts().add("The connections to other brokers", brokers::close));
        others.ifPresent(this::copyFrom);

        follower.service().partitions().changeInSyncThrough(new InSyncCommands(commands, node.id(), this::brokerEpoch));
        Membership member = join();
        addStops(member);
        new FirstFolderReports(node, partitions(), directoryReports).sendAll();
        node.progress().complete();
        letClientsIn();
    }

    /**
     * Adds the steps that end the service for clients. The last step added runs first. If other brokers are active,
     * this broker leaves in that step, and they take over its partitions before it stops serving clients. Otherwise, it
     * leaves only after its last answers.
     */
    private void addStops(Membership member) {
        node.parts().add("The membership", () -> leave(member));
        node.parts().add("The answers to requests in flight", () -> {
            CompletableFuture<Void> unused = follower.service().endWaits();
            server.drain(DRAIN_PATIENCE);
        });
        // Runs before the drain. Otherwise, the drain would wait for JoinGroup requests, which may take minutes.
        node.parts().add("The answers to waiting group members", this::stopGroups);
        node.parts().add("The leaderships", () -> {
            if (othersAreActive()) {
                leave(member);
            }
        });
    }

    private boolean othersAreActive() {
        NodesImage nodes = controller.image().nodes();
        return nodes.allBrokers().stream().anyMatch(other -> other.id() != node.id() && nodes.isActive(other.id()));
    }

    /** Starts to copy the partitions that other brokers lead. */
    private void copyFrom(OtherBrokers brokers) {
        ConfigValues values = settings.configs().values();
        PeerSettings peers = peerSettings().withResponseBytes(FollowSettings.answerBytesMax(values));
        CopiedPartitions copied = new CopiedPartitions(
                () -> new Peers(server.loop(), peers, node.random()),
                brokers::addressOf,
                FollowSettings.of(node.id(), values),
                this::brokerEpoch,
                new CopyThrottle(follower.service().views()::current));
        copied.start(follower.service().partitions(), follower.service()::storeRecoveryPoint);
        node.parts().add("The copying from other brokers", copied::close);
    }

    private void followTheImage(ClientQuotas quotas) {
        controller.addListener((before, after, delta) -> groups.clusterChanged(after, delta));
        controller.addListener(
                (before, after, delta) -> transactions.coordinators().clusterChanged(after, delta));
        whenConfigured(configs -> transactions
                .guarded()
                .guards()
                .configure(configs.values().booleanValue("transaction.partition.verification.enable")));
        whenConfigured(configs -> logDirsConfigured());
        controller.addListener(quotas);
        controller.addListener(
                new BrokerHealth(follower.service().views(), follower.service().partitions(), node.metrics()));
        whenConfigured(configs -> server.limit(OpenFiles.limitConnections(ConnectionLimits.of(configs))));
    }

    /** Calls {@code changed} with this broker's configuration each time it changes. */
    private void whenConfigured(Consumer<BrokerConfigs> changed) {
        controller.addListener(new OwnConfigsFollower(settings.configs(), node.id(), changed));
    }

    private void logDirsConfigured() {
        var unused = membership.thenAccept(Membership::logDirsConfigured);
    }

    /** Registers the broker. Returns when the controller has accepted it and all logs are open. */
    private Membership join() throws TimeoutException, InterruptedException {
        Membership member = new Membership(
                shards.all().getFirst(),
                controller,
                commands,
                introduction(),
                follower.service()::cordonedDirs,
                settings.controller().brokerHeartbeatIntervalMs());
        directoryReports = new DirectoryReports(shards.all().getFirst(), commands, node.id(), this::brokerEpoch);
        membership.complete(member);
        controller.addListener((before, after, delta) -> member.clusterChanged(after, delta));
        if (link.isEmpty()) {
            CompletableFuture<Void> joined = member.join();
            node.progress().awaitPatiently(follower.opened(), "opening the logs");
            node.progress().await(joined, "joining the cluster");
        } else {
            // Other brokers can lead this broker's partitions until the logs are open. The waits have no time limit,
            // since the other controllers may start later.
            CompletableFuture<Void> mayLead = new CompletableFuture<>();
            CompletableFuture<Void> joined = member.join(mayLead);
            node.progress().awaitPatiently(follower.opened(), "getting the cluster's metadata and opening the logs");
            node.progress().awaitPatiently(member.registration(), "joining the cluster");
            new FirstFolderReports(node, partitions(), directoryReports).sendForSoleReplicas();
            mayLead.complete(null);
            node.progress().awaitPatiently(joined, "joining the cluster");
        }
        return member;
    }

    /** Asks the active controller to let the broker stop. Waits no longer than the broker's session. */
    private void leave(Membership member) throws InterruptedException, ExecutionException {
        int patienceMs = settings.controller().brokerSessionTimeoutMs();
        CompletableFuture<Void> gone = member.leave();
        boolean isSettled = link.isEmpty() ? isDone(gone, patienceMs) : isDoneOrHopeless(gone, patienceMs);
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
    private boolean isDoneOrHopeless(CompletableFuture<Void> gone, int patienceMs)
            throws InterruptedException, ExecutionException {
        try (RunningVoters voters = runningVoters()) {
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

    private RunningVoters runningVoters() {
        String listener = settings.controller().quorum().listenerName();
        PeerSettings toControllers = peerSettings()
                .over(tls.flatMap(endpoints -> endpoints.of(listener)))
                .withLogin(settings.network().ownLogins().atControllers());
        Peers peers = new Peers(server.loop(), toControllers, node.random());
        return new RunningVoters(controller::quorum, controller.image().clusterId(), node.id(), listener, peers);
    }

    private static boolean isDone(CompletableFuture<Void> gone, int waitMs)
            throws InterruptedException, ExecutionException {
        try {
            gone.get(waitMs, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException notYet) {
            return false;
        }
    }

    private Introduction introduction() {
        return new Introduction(
                node.id(),
                follower.service().views().current().incarnationId(),
                addresses.toRegister(server.listeners()),
                FeaturePolicy.CURRENT.supported(),
                settings.node().rack(),
                registered.ids(),
                registered.cleanShutdownEpoch());
    }

    /**
     * Accepts connections. The coordinators' timeouts start only now, because clients could not send heartbeats before.
     */
    private void letClientsIn() {
        groups.begin();
        transactions.coordinators().begin();
        server.accept();
    }

    private void stopGroups() throws Exception {
        groups.stop().get(LEAVE_PATIENCE_S, TimeUnit.SECONDS);
    }

    private long brokerEpoch() {
        Membership known = membership.getNow(null);
        return known == null ? -1 : known.epoch();
    }
}
