package io.ottla.broker.node;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.api.ResponseCosts;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.PortWatchSettings;
import io.ottla.broker.config.QuorumSettings;
import io.ottla.broker.control.link.ControllerLink;
import io.ottla.broker.control.link.ControllerRegistrar;
import io.ottla.broker.control.quorum.BrokerWatch;
import io.ottla.broker.control.quorum.CopyGuard;
import io.ottla.broker.control.quorum.InboundRequests;
import io.ottla.broker.control.quorum.QuorumConnections;
import io.ottla.broker.control.quorum.QuorumRoute;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.net.BoundListener;
import io.ottla.broker.net.ListenAddress;
import io.ottla.broker.net.ServerSettings;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.RequestQuota;
import io.ottla.broker.net.dispatch.quota.MutationQuotas;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.part.Gatekeeper;
import io.ottla.broker.part.Node;
import io.ottla.broker.part.machine.Server;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.PeerLoop;
import io.ottla.broker.peer.PeerSettings;
import io.ottla.broker.peer.PortWatches;
import io.ottla.broker.security.sasl.ClientLogin;
import io.ottla.broker.security.sasl.SaslLogins;
import io.ottla.controller.Controller;
import io.ottla.controller.ControllerSettings;
import io.ottla.controller.QuorumInfo;
import io.ottla.controller.QuorumNetwork;
import io.ottla.controller.configdef.HostAndPort;
import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ControllerRegistration;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.controller.image.SecurityImage;
import io.ottla.controller.quorum.KnownQuorum;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.storage.budget.StateBudget;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.pcollections.TreePMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's network for the controller quorum: its controller listener, if it is a controller, and its connections to
 * other controllers. It has its own I/O loop, and its own memory for requests. So busy clients do not delay a vote.
 * Opened by the thread that starts the node, and closed by the thread that stops the node.
 */
final class QuorumEndpoint implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumEndpoint.class);

    /** Enough memory for the fetches of all nodes at once, and for a large request of an administrator. */
    private static final long REQUEST_BYTES_MAX = 16L << 20;

    /** The longest time that {@link #disconnect} waits until requests from other nodes are answered. */
    private static final Duration DRAIN_PATIENCE = Duration.ofSeconds(1);

    private static final int NO_LIMIT = Integer.MAX_VALUE;

    /** The answer about the quorum until the controller is open. */
    private static final QuorumInfo UNKNOWN =
            new QuorumInfo(OptionalInt.empty(), 0, OptionalLong.empty(), List.of(), List.of());

    private final NodeConfig settings;
    private final MutationQuotas mutations;
    private final Gatekeeper gatekeeper;
    private final List<ListenAddress> wanted;
    private final Server server;
    private final PeerLoop loop;
    private final PeerCalls peers;
    private final Supplier<PeerCalls> newPeers;

    /** Empty if the settings turn the watches off. */
    private final Optional<PortWatches> ports;

    /** Tells this process from a copy of the node. */
    private final long process;

    private final StateBudget budget;

    private final Consumer<BrokerStartException> onFailure;

    private InboundRequests inbound;
    private CopyGuard guard;
    private QuorumConnections connections;
    private ControllerLink link;
    /** Null until {@link #register}, and always if this node is no controller or watches no ports. */
    private BrokerWatch brokers;

    /** Set by {@link #serve}, and read on other threads. */
    private volatile Controller controller;

    /**
     * The users that may log in by SCRAM. Controllers have to log in to each other before they can elect a leader.
     * Without a leader, this node cannot fetch the newest users. So {@link #begin} takes them from the node's own copy
     * of the metadata.
     */
    private volatile SecurityImage users = SecurityImage.EMPTY;

    /** Binds the controller listener, without accepting connections yet. */
    QuorumEndpoint(Node node, Optional<TlsEndpoints> tls) throws IOException {
        this.settings = node.settings();
        this.mutations = node.mutations();
        this.budget = node.budget();
        this.gatekeeper = node.hooks().gatekeeper();
        this.process = node.random().nextLong();
        this.onFailure = node::fail;
        Metrics metrics = new ControllerMetrics(node.metrics());
        this.wanted = settings.network().controllersToBind(tls, () -> users, metrics);
        this.server = node.machine()
                .bind(
                        gatekeeper.withLogins(wanted),
                        withOwnLimits(settings.network().server()),
                        Optional.empty(),
                        metrics);
        server.recordIn(node.refusals());
        this.loop = server.loop();
        String listener = settings.controller().quorum().listenerName();
        PeerSettings peerSettings = PeerSettings.defaults(
                        "node-" + settings.node().nodeId())
                .over(tls.flatMap(endpoints -> endpoints.of(listener)))
                .withLogin(settings.network().ownLogins().atControllers());
        this.newPeers = () -> loop.connections(peerSettings, node.random());
        this.peers = loop.connections(peerSettings.countedBy(node.hooks().raftProbe()), node.random());
        this.ports = PortWatchSettings.of(settings).isEnabled() ? Optional.of(new PortWatches(loop)) : Optional.empty();
    }

    /**
     * Drops the general limits on the number and rate of connections, since those are meant for clients. Limits of
     * single listeners still apply.
     */
    private static ServerSettings withOwnLimits(ServerSettings ofClients) {
        ServerSettings.Connections connections = new ServerSettings.Connections(
                NO_LIMIT,
                NO_LIMIT,
                Map.of(),
                NO_LIMIT,
                ofClients.connections().maxIdleMs(),
                ofClients.connections().ofListeners());
        ServerSettings.Requests requests =
                new ServerSettings.Requests(ofClients.requests().maxFrameBytes(), REQUEST_BYTES_MAX);
        return new ServerSettings(1, ofClients.sockets(), connections, requests);
    }

    /** The open controller listeners; none if this node is no controller. */
    List<BoundListener> listeners() {
        return server.listeners();
    }

    PeerLoop loop() {
        return loop;
    }

    Server server() {
        return server;
    }

    /**
     * Returns the connections to other controllers, for the controller that is about to open.
     *
     * @param self this node, with the id of its metadata folder
     */
    QuorumNetwork network(String clusterId, ReplicaKey self) {
        inbound = new InboundRequests(loop, listener -> KnownQuorum.of(clusterId, self, listener, quorumNow()));
        QuorumSettings quorum = settings.controller().quorum();
        connections = new QuorumConnections(
                peers,
                inbound,
                new QuorumRoute(
                        quorum.listenerName(), quorum.joining().timeouts().requestMs(), addressesIn(quorum)),
                loop::steadyMs,
                ports);
        guard = new CopyGuard(connections);
        return guard;
    }

    /** The controllers' addresses in the settings. Voters that were static may still be listed in their old way. */
    private static List<HostAndPort> addressesIn(QuorumSettings quorum) {
        if (!quorum.joining().bootstrapServers().isEmpty()) {
            return quorum.joining().bootstrapServers();
        }
        return quorum.voters().stream()
                .map(voter -> new HostAndPort(
                        voter.endpoint().host(), voter.endpoint().port()))
                .toList();
    }

    private QuorumInfo quorumNow() {
        Controller opened = controller;
        return opened == null ? UNKNOWN : opened.quorum();
    }

    /**
     * Lets other controllers log in before there is a leader. Called before {@link #serve}.
     *
     * @param ownCopy the cluster as this node knows it at its start
     */
    void begin(ClusterImage ownCopy) {
        users = ownCopy.security();
        Optional<ClientLogin> own = settings.network().ownLogins().atControllers();
        if (settings.node().isController() && own.isPresent() && !own.get().isKnownTo(users)) {
            LOG.warn(
                    "Controllers log in to each other by {}, and this node does not know that user. For the first"
                            + " election, the log directory of each controller has to be formatted with --add-scram",
                    own.get());
        }
    }

    /**
     * Begins to accept connections. Do not wait for a leader before this call: to elect one, other controllers need
     * these connections.
     */
    void serve(Controller opened) {
        controller = opened;
        server.serve(
                ControllerHandlers.table(settings, opened, inbound, mutations, process)
                        .chargedBy(new ResponseCosts(opened::image, budget)),
                Authorizers.of(settings, opened, gatekeeper),
                RequestQuota.NONE);
        server.accept();
        checkForOriginal();
        int heartbeatMs = settings.controller().brokerSessionTimeoutMs() / 2;
        link = new ControllerLink(
                loop, newPeers, opened, settings.node().nodeId(), connections::addressOf, heartbeatMs);
        if (gatekeeper.mayBlock()) {
            link.separateClients();
        }
    }

    private void checkForOriginal() {
        KnownQuorum known = inbound.quorum(settings.controller().quorum().listenerName());
        known.ownAddressAmongVoters()
                .map(own -> new PeerAddress(known.clusterId(), known.self().id(), own.host(), own.port()))
                .ifPresentOrElse(
                        own -> guard.check(
                                own,
                                process,
                                loop,
                                newPeers.get(),
                                why -> onFailure.accept(new BrokerStartException(why, null))),
                        guard::admit);
    }

    /**
     * Keeps this node's controller registered with the active controller. Also starts the {@link BrokerWatch}, and
     * follows changes of the users. Called after {@link #serve}, on controllers only.
     */
    void register(ControllerSettings own, Uuid incarnationId) {
        TreePMap<String, ListenerEndpoint> listeners = TreePMap.empty();
        for (ListenerEndpoint listener : own.listeners()) {
            listeners = listeners.plus(listener.listener(), listener);
        }
        ControllerRegistration registration = new ControllerRegistration(
                own.nodeId(),
                incarnationId,
                false,
                listeners,
                TreePMap.from(FeaturePolicy.CURRENT.ofController(settings.node().isBroker())),
                settings.node().isBroker() ? Optional.empty() : settings.node().rack());
        controller.addListener(new ControllerRegistrar(link, registration));
        if (ports.isPresent()) {
            brokers = new BrokerWatch(
                    ports.get(),
                    own.nodeId(),
                    controller,
                    PortWatchSettings.of(settings).brokerListener(),
                    own.sessions().timeoutMs(),
                    loop::steadyMs);
            controller.addListener(brokers);
        }
        controller.addListener((before, after, delta) -> users = after.security());
        SaslLogins.followPasswords(wanted, controller);
    }

    /** The handlers by which clients of a broker change the set of voters. Called after {@link #serve}. */
    List<ApiHandler<?, ?>> voterHandlers() {
        return ControllerHandlers.forVoters(settings, inbound);
    }

    /** The link from this node's broker to the active controller. Called after {@link #serve}. */
    ControllerLink link() {
        return link;
    }

    /**
     * Ends the connections, in both directions. Called when the controller has stopped. The link may still be used, and
     * refuses all requests.
     */
    void disconnect() throws InterruptedException {
        if (brokers != null) {
            brokers.close();
        }
        if (link != null) {
            link.close();
        }
        if (inbound != null) {
            inbound.disconnect();
            connections.disconnect();
        }
        peers.close();
        server.drain(DRAIN_PATIENCE);
    }

    /** Ends the I/O loop. Nothing may use the link any more. */
    @Override
    public void close() {
        server.close();
    }
}
