package io.ottla.broker.node;

import io.ottla.broker.api.ResponseCosts;
import io.ottla.broker.api.discovery.ActivityQuestion;
import io.ottla.broker.api.discovery.DiscoveryHandlers;
import io.ottla.broker.api.discovery.GiveUpQuestion;
import io.ottla.broker.api.discovery.OwnQuestion;
import io.ottla.broker.api.quorum.QuorumHandlers;
import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.sign.Signs;
import io.ottla.broker.console.Findings;
import io.ottla.broker.console.MirrorLags;
import io.ottla.broker.console.Tiers;
import io.ottla.broker.console.action.Declarations;
import io.ottla.broker.console.history.HistorySource;
import io.ottla.broker.control.membership.Membership;
import io.ottla.broker.control.membership.RegisteredDirs;
import io.ottla.broker.data.follow.CopiedPartitions;
import io.ottla.broker.data.follow.KeptOffsets;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.repair.Repairs;
import io.ottla.broker.data.repair.ReplicaStatus;
import io.ottla.broker.meter.RequestErrors;
import io.ottla.broker.net.dispatch.HandlerTable;
import io.ottla.broker.net.dispatch.quota.ClientQuotas;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.client.NodeClient;
import io.ottla.broker.status.lag.GroupLags;
import io.ottla.broker.tier.TierSigns;
import io.ottla.controller.Controller;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.dirs.LogDirs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

/** A node's broker: the list of its parts, and the steps of their start. Used on the thread that starts the node. */
final class BrokerRole {
    private static final BrokerPart ABSENT = new BrokerPart() {};

    private final Node node;
    private final NetworkWiring network;
    private final MembershipWiring membership;
    private final PartitionWiring partitions;
    private final TierWiring tier;
    private final GroupWiring groups;
    private final ReplicationWiring replication;
    private final ClockWiring clock;
    private final SchemaWiring schemas;
    private final TrafficWiring traffic;
    private final TierReadWiring tierReads;
    private final ShareStateWiring shareStates;
    private final ShareWiring shares;
    private final RepairWiring repair;
    private final StallWiring stalls;
    private final TelemetryWiring telemetry;
    private final ActivityWiring activity;
    private final Optional<MirrorWiring> mirrors;
    private final Optional<ProvisionWiring> provision;

    /** The parts get each image in this order. The network comes last, since it lets clients in. */
    private final List<BrokerPart> parts;

    /** Prepares the parts. They start their work in {@link #serve}. */
    BrokerRole(Node node, NetworkWiring network, LogDirs dirs) {
        this.node = node;
        this.network = network;
        // The folders are read first, since another thread owns them once the partitions exist.
        membership = new MembershipWiring(node, network, RegisteredDirs.of(dirs));
        partitions = new PartitionWiring(node, network.shards(), dirs, membership, membership::epoch);
        PartitionService service = partitions.service();
        tier = new TierWiring(node, service);
        replication = new ReplicationWiring(node, network, service, membership::epoch);
        clock = new ClockWiring(node, service, replication, partitions.clockHold());
        if (tier.tiering().isPresent()) {
            TierFollowWiring.start(node, tier.tiering().get(), service, replication);
        }
        shareStates = new ShareStateWiring(node, service, replication);
        groups = new GroupWiring(node, service, shareStates);
        var transactions =
                new TransactionWiring(node, network.shards(), service, groups, replication.others(), membership::epoch);
        schemas = new SchemaWiring(node, network, service, replication);
        traffic = new TrafficWiring(node, network.shards(), service, transactions.guards(), schemas);
        tierReads = new TierReadWiring(node, tier, service);
        var deadLetters = new DeadLetterWiring(node, service, replication);
        tier.exportThrough(deadLetters, service);
        shares = new ShareWiring(node, service, shareStates, deadLetters, traffic.quotas());
        repair = new RepairWiring(node, network, service, replication, membership::epoch);
        stalls = new StallWiring(node, network, membership, partitions, replication.others());
        var scrub = new ScrubWiring(node, service.partitions());
        telemetry = new TelemetryWiring(node);
        activity = new ActivityWiring(node, this);
        mirrors = node.settings().configs().namesSources()
                ? Optional.of(new MirrorWiring(node, network, service, replication.others()))
                : Optional.empty();
        provision = provisionIfDeclared();
        parts = List.of(
                partitions,
                tier,
                shareStates,
                groups,
                new ShareGroupWiring(groups, shareStates, service, replication),
                transactions,
                new OrphanWiring(node, network, service, transactions.parts(), replication.others()),
                membership,
                stalls,
                clock,
                traffic,
                tierReads,
                shares,
                replication,
                new ReachWiring(node, network, membership, replication, service.views(), stalls),
                repair,
                scrub,
                new BalanceWiring(node, network, replication.others()),
                new BackupWiring(tier, service, groups, shareStates),
                new LogReportWiring(node, service),
                new IgnoredKeysWatch(node.settings()),
                telemetry,
                schemas,
                mirrors.isPresent() ? mirrors.get() : ABSENT,
                provision.isPresent() ? provision.get() : ABSENT,
                network);
    }

    Declarations declarations() {
        return provision.isPresent() ? provision.get().declarations() : Declarations.NONE;
    }

    private Optional<ProvisionWiring> provisionIfDeclared() {
        return node.settings().declaresResources()
                ? Optional.of(new ProvisionWiring(node, network, replication.others()))
                : Optional.empty();
    }

    /**
     * Registers the broker, and lets clients in when its partitions are usable and the active controller has accepted it.
     *
     * @param controller this node's own controller
     * @param beforeStop the topics that this node knew when it last stopped
     * @param quorum the way to the active controller, if that may be another node
     */
    void serve(Controller controller, TopicsImage beforeStop, Optional<QuorumEndpoint> quorum)
            throws IOException, TimeoutException, InterruptedException {
        ControllerAccess cluster = new ControllerAccess(controller, quorum.map(QuorumEndpoint::link), beforeStop);
        quorum.ifPresent(endpoint -> stalls.tellOthersOn(endpoint.loop()));
        parts.forEach(part -> part.follow(cluster));
        HandlerTable handlers = handlers(cluster, quorum);
        schemas.askThrough(handlers);
        if (mirrors.isPresent()) {
            mirrors.get().askThrough(handlers);
        }
        network.serve(handlers, traffic.quotas());
        parts.forEach(part -> part.beforeJoin(cluster));
        FirstFolderReports folders = membership.join(cluster, partitions);

        // The last stop added runs first. If other brokers are active, they take over this broker's partitions before
        // it stops serving clients. Otherwise, it leaves only after its last answers.
        node.parts().add("The membership", () -> membership.leave(cluster));
        node.parts().add("The responses to requests in flight", () -> {
            CompletableFuture<Void> unused = partitions().endWaits();
            network.drain();
        });
        parts.forEach(BrokerPart::afterJoin);
        node.parts().addGracePeriod("The redirection of clients", () -> membership.redirectClients(cluster));
        node.parts().add("The leaderships", () -> membership.leaveIfOthersAreActive(cluster));

        network.awaitStoredTls();
        folders.sendAll();
        node.progress().complete();
        parts.forEach(BrokerPart::begin);
        if (provision.isPresent()) {
            provision.get().awaitSettled();
        }
    }

    private HandlerTable handlers(ControllerAccess cluster, Optional<QuorumEndpoint> quorum) {
        Handlers handlers = new Handlers(
                node.settings(), cluster.controller(), cluster.commands(), network.tls(), node.mutations());
        handlers.tellOfStop(clock::isAfterStop);
        handlers.addDiscovery(network.nodeAddresses(), provision);
        handlers.add(DiscoveryHandlers.ofCluster(
                cluster.controller()::image, network.nodeAddresses(), this::signs, stalls.notices(), questions()));
        parts.forEach(part -> handlers.add(part.handlers(cluster)));
        handlers.add(quorum.map(QuorumEndpoint::voterHandlers)
                .orElseGet(() -> QuorumHandlers.forLoneVoter(cluster.controller())));
        if (provision.isPresent()) {
            provision.get().askThrough(handlers.table(Optional.empty()));
        }
        return handlers.table(cluster.link())
                .chargedBy(new ResponseCosts(cluster.controller()::image, node.budget()))
                .namingTopicsBy(id -> partitions().views().current().nameOf(id));
    }

    private List<OwnQuestion> questions() {
        List<OwnQuestion> questions = new ArrayList<>();
        questions.add(new GiveUpQuestion(this::repairs));
        questions.add(new ActivityQuestion(activity));
        if (mirrors.isPresent()) {
            questions.add(mirrors.get().question());
        }
        if (network.accounting().isPresent()) {
            questions.add(network.accounting().get().question());
        }
        return List.copyOf(questions);
    }

    /** Empty if no other node can join this one. Called after {@link #serve}. */
    Optional<Repairs> repairs() {
        return repair.repairs();
    }

    /** The faults and repairs that the console shows. Called after {@link #serve}. */
    Findings.Source findings() {
        return new Findings.Source(
                () -> stalls.trouble().isPresent(),
                this::troubledReplicas,
                this::keptOffsets,
                tier.tiering().isPresent() ? Optional.of(tiers()) : Optional.empty(),
                this::signs);
    }

    Optional<MirrorLags> mirrorLags() {
        return mirrors.isPresent() ? Optional.of(new MirrorLags(partitions().views()::current)) : Optional.empty();
    }

    private List<ReplicaStatus> troubledReplicas() {
        return repairs().map(Repairs::snapshot).orElse(List.of());
    }

    private List<KeptOffsets> keptOffsets() {
        return replication.copied().map(CopiedPartitions::kept).orElse(List.of());
    }

    /** The faults that only this broker knows. Any thread may ask, and none waits for a disk. */
    private List<Sign> signs() {
        List<Sign> signs = new ArrayList<>(Signs.ofReplicas(troubledReplicas()));
        signs.addAll(Signs.ofKept(keptOffsets()));
        signs.addAll(Signs.ofBudget(node.budget()));
        signs.addAll(Signs.ofMissingSources(partitions().views().current()));
        signs.addAll(Signs.ofRestores(partitions().views().current()));
        tier.tiering().ifPresent(tiering -> signs.addAll(TierSigns.of(tiering.snapshot())));
        network.tls()
                .map(TlsEndpoints::certificates)
                .orElse(Map.of())
                .forEach((listener, own) -> Signs.ofCertificate(
                                "the listener " + listener, own, node.machine().nowMs())
                        .ifPresent(signs::add));
        parts.forEach(part -> signs.addAll(part.signs()));
        return signs;
    }

    private Tiers tiers() {
        return new Tiers(
                tier.tiering().orElseThrow()::snapshot,
                topic -> partitions().views().current().settingsOf(topic).isTiered());
    }

    ClientQuotas quotas() {
        return traffic.quotas();
    }

    TierReadWiring tierReads() {
        return tierReads;
    }

    ShareWiring shares() {
        return shares;
    }

    SchemaWiring schemas() {
        return schemas;
    }

    TierWiring tier() {
        return tier;
    }

    StallWiring stalls() {
        return stalls;
    }

    TelemetryWiring telemetry() {
        return telemetry;
    }

    NetworkWiring network() {
        return network;
    }

    PartitionService partitions() {
        return partitions.service();
    }

    /** Prepares the reading of lags for the metrics. It gets connections of its own, since old batches are slow to read. */
    GroupLags groupLags() {
        // Under this name, its errors are not shown as those of clients.
        PeerCalls peers = network.connections(network.toBrokers().named(RequestErrors.CONSOLE_CLIENT_ID));
        node.parts().add("The connections for the lags of groups", peers::close);
        return groupLags(peers);
    }

    GroupLags groupLags(PeerCalls peers) {
        var brokers = new NodeClient(peers, this::addressOf, GroupLags.ANSWER_TIMEOUT_MS);
        return new GroupLags(groups.coordinators(), shareStates::states, partitions(), brokers);
    }

    /** The sources of the console's history. The other brokers are asked as this node, since no user may be logged in. */
    HistorySource historySource() {
        // Responses keep their order. On a shared connection, ListOffsets for this broker's report would wait behind
        // the other broker's report, which waits in the same way.
        PeerCalls peers = network.connections(network.toBrokers().named(RequestErrors.CONSOLE_CLIENT_ID));
        node.parts().add("The connections for the reports of brokers", peers::close);
        return new HistorySource(
                partitions().views()::current,
                activity,
                new NodeClient(peers, this::addressOf, HistorySource.ANSWER_TIMEOUT_MS),
                node.machine()::steadyMs);
    }

    /** Where a broker listens for other brokers; empty if that is unknown. */
    Optional<PeerAddress> addressOf(int brokerId) {
        return replication.others().flatMap(others -> others.addressOf(brokerId));
    }

    GroupWiring groups() {
        return groups;
    }

    /** The registration of the broker. Called after {@link #serve}. */
    Membership membership() {
        return membership.member();
    }
}
