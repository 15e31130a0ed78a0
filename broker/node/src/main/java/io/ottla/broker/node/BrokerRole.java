package io.ottla.broker.node;

import io.ottla.broker.api.ResponseCosts;
import io.ottla.broker.api.discovery.DiscoveryHandlers;
import io.ottla.broker.api.discovery.GiveUpQuestion;
import io.ottla.broker.api.discovery.OwnQuestion;
import io.ottla.broker.api.discovery.TeamsQuestion;
import io.ottla.broker.api.quorum.QuorumHandlers;
import io.ottla.broker.control.membership.Membership;
import io.ottla.broker.control.membership.RegisteredDirs;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.Coordinators;
import io.ottla.broker.coordinator.transaction.TransactionCoordinators;
import io.ottla.broker.data.append.BatchSender;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.share.SharePartitions;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.net.dispatch.HandlerTable;
import io.ottla.broker.net.dispatch.quota.ClientQuotas;
import io.ottla.broker.part.Broker;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Faults;
import io.ottla.broker.part.Node;
import io.ottla.broker.part.Replication;
import io.ottla.controller.Controller;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.wire.io.ApiMessage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

/** A node's broker: the list of its parts, and the steps of their start. Used on the thread that starts the node. */
final class BrokerRole implements Broker {
    private final Node node;
    private final NetworkWiring network;
    private final MembershipWiring membership;
    private final PartitionWiring partitions;
    private final GroupWiring groups;
    private final TransactionWiring transactions;
    private final ReplicationWiring replication;
    private final ClockWiring clock;
    private final TrafficWiring traffic;
    private final ShareStateWiring shareStates;
    private final ShareWiring shares;
    private final RepairWiring repair;
    private final StallWiring stalls;
    private final DeadLetterWiring deadLetters;
    private final Faults faults;
    private final List<BrokerPart> ofFeatures;

    /** The parts get each image in this order. The network comes last, since it lets clients in. */
    private final List<BrokerPart> parts = new ArrayList<>();

    /** Both are set by {@link #serve}, before clients are let in. */
    private volatile Handlers handlers;

    private volatile HandlerTable table;

    /** Prepares the parts. They start their work in {@link #serve}. */
    BrokerRole(Node node, NetworkWiring network, LogDirs dirs, List<BrokerPart> ofFeatures) {
        this.node = node;
        this.ofFeatures = ofFeatures;
        this.network = network;
        // The folders are read first, since another thread owns them once the partitions exist.
        membership = new MembershipWiring(node, network, RegisteredDirs.of(dirs));
        partitions = new PartitionWiring(node, network.shards(), dirs, membership, membership::epoch);
        PartitionService service = partitions.service();
        replication = new ReplicationWiring(node, network, service, membership::epoch);
        clock = new ClockWiring(node, service, replication, partitions.clockHold());
        for (BrokerPart part : ofFeatures) {
            part.extendLogs(service, replication);
        }
        shareStates = new ShareStateWiring(node, service, replication);
        groups = new GroupWiring(node, service, shareStates);
        transactions =
                new TransactionWiring(node, network.shards(), service, groups, replication.others(), membership::epoch);
        traffic = new TrafficWiring(node, network.shards(), service, transactions.guards());
        deadLetters = new DeadLetterWiring(node, service, replication);
        shares = new ShareWiring(node, service, shareStates, deadLetters, traffic.quotas());
        repair = new RepairWiring(node, network, service, replication, membership::epoch);
        stalls = new StallWiring(node, network, membership, partitions, replication.others());
        var scrub = new ScrubWiring(node, service.partitions());
        parts.addAll(List.of(
                partitions,
                shareStates,
                groups,
                new ShareGroupWiring(groups, shareStates, service, replication),
                transactions,
                new OrphanWiring(node, network, service, transactions.parts(), replication.others()),
                membership,
                stalls,
                clock,
                traffic,
                shares,
                replication,
                new ReachWiring(node, network, membership, replication, service.views(), stalls),
                repair,
                scrub,
                new BalanceWiring(node, network, replication.others()),
                new LogReportWiring(node, service),
                new IgnoredKeysWatch(node.settings())));
        parts.addAll(ofFeatures);
        parts.add(network);
        faults = new BrokerFaults(node, this, stalls, repair, replication, parts);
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
        // The logs come first, with what features have added to them, since all other parts use the logs.
        parts.getFirst().follow(cluster);
        ofFeatures.forEach(part -> part.followLogs(cluster));
        parts.stream().skip(1).forEach(part -> part.follow(cluster));
        table = makeHandlers(cluster, quorum);
        network.serve(table, traffic.quotas());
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
        for (BrokerPart part : parts) {
            part.settle();
        }
    }

    private HandlerTable makeHandlers(ControllerAccess cluster, Optional<QuorumEndpoint> quorum) {
        handlers = new Handlers(
                node.settings(),
                cluster.controller(),
                cluster.commands(),
                network.tls(),
                node.mutations(),
                node.hooks());
        handlers.tellOfStop(clock::isAfterStop);
        handlers.addDiscovery(network.nodeAddresses());
        handlers.add(DiscoveryHandlers.ofCluster(
                cluster.controller()::image,
                network.nodeAddresses(),
                faults::signs,
                stalls.notices(),
                questions(cluster)));
        parts.forEach(part -> handlers.add(part.handlers(cluster)));
        handlers.add(quorum.map(QuorumEndpoint::voterHandlers)
                .orElseGet(() -> QuorumHandlers.forLoneVoter(cluster.controller())));
        return handlers.table(cluster.link())
                .chargedBy(new ResponseCosts(cluster.controller()::image, node.budget()))
                .namingTopicsBy(id -> partitions().views().current().nameOf(id));
    }

    private List<OwnQuestion> questions(ControllerAccess cluster) {
        List<OwnQuestion> questions = new ArrayList<>();
        questions.add(new GiveUpQuestion(repair::repairs));
        questions.add(
                new TeamsQuestion(cluster.controller()::image, node.settings().configs(), node.id()));
        questions.addAll(node.hooks().questions());
        return List.copyOf(questions);
    }

    @Override
    public NetworkWiring network() {
        return network;
    }

    @Override
    public PartitionService partitions() {
        return partitions.service();
    }

    @Override
    public Replication replication() {
        return replication;
    }

    @Override
    public Coordinators<GroupCommand, GroupEvent, ApiMessage> groups() {
        return groups.coordinators();
    }

    @Override
    public TransactionCoordinators transactions() {
        return transactions.parts().coordinators();
    }

    @Override
    public ShareStates shareStates() {
        return shareStates.states();
    }

    @Override
    public Optional<SharePartitions> sharePartitions() {
        return shares.partitions();
    }

    @Override
    public BatchSender newBatchSender() {
        return deadLetters.batches();
    }

    @Override
    public ClientQuotas quotas() {
        return traffic.quotas();
    }

    @Override
    public Faults faults() {
        return faults;
    }

    @Override
    public HandlerTable handlers() {
        return table;
    }

    @Override
    public HandlerTable localHandlers() {
        return handlers.table(Optional.empty());
    }

    @Override
    public Membership membership() {
        return membership.member();
    }
}
