package io.ottla.broker.node;

import io.ottla.broker.api.discovery.NodeAddresses;
import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.sign.Signs;
import io.ottla.broker.config.ConnectionLimits;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.net.InFlightLimits;
import io.ottla.broker.net.ListenAddress;
import io.ottla.broker.net.dispatch.Authorizer;
import io.ottla.broker.net.dispatch.HandlerTable;
import io.ottla.broker.net.dispatch.RequestQuota;
import io.ottla.broker.net.dispatch.address.ConnectionQuotas;
import io.ottla.broker.net.dispatch.quota.QuotaWindow;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.part.BrokerNetwork;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Gatekeeper;
import io.ottla.broker.part.Node;
import io.ottla.broker.part.machine.Server;
import io.ottla.broker.peer.FetchMemory;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.PeerSettings;
import io.ottla.broker.security.sasl.LoginTrial;
import io.ottla.broker.security.sasl.SaslLogins;
import io.ottla.broker.shard.Shards;
import io.ottla.controller.Controller;
import io.ottla.controller.image.ListenerEndpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** The broker's listeners, the shards that work on their requests, and connections to other nodes. */
final class NetworkWiring implements BrokerPart, BrokerNetwork {
    /** The time that clients have to read their last answers. Waiting requests are answered at once. */
    private static final Duration DRAIN_PATIENCE = Duration.ofSeconds(10);

    private static final int BUSY_LOOPS = 4;

    private final AtomicInteger busySets = new AtomicInteger();
    private final Node node;
    private final NodeConfig settings;
    private final Optional<TlsEndpoints> tls;
    private final Gatekeeper gatekeeper;
    private final ClientAddresses addresses;
    private final Shards shards;
    private final List<ListenAddress> wanted;
    private final Server server;

    /** Has the credentials for logins. Set before clients are let in. */
    private volatile Controller controller;

    private Authorizer authorizer;

    /** Null until it is asked for. */
    private FetchMemory fetchMemory;

    /** Starts the shards and opens the listeners, without accepting connections yet. */
    NetworkWiring(Node node, Optional<TlsEndpoints> tls) throws IOException {
        this.node = node;
        this.tls = tls;
        this.gatekeeper = node.hooks().gatekeeper();
        this.settings = node.settings();
        this.addresses = new ClientAddresses(
                settings.network(),
                settings.controller().quorum(),
                tls.isPresent() ? tls.get().certificates() : Map.of());
        this.shards = startShards(node);
        this.wanted = settings.network().toBind(tls, () -> controller.image().security(), node.metrics());
        this.server = openListeners();
    }

    private static Shards startShards(Node node) {
        Shards shards =
                node.threads().startShards("shard", node.settings().broker().shards());
        node.parts().add("The shards", shards::close);
        shards.register(node.metrics());
        return shards;
    }

    private Server openListeners() throws IOException {
        Server opened = node.machine()
                .bind(gatekeeper.withLogins(wanted), settings.network().server(), Optional.of(shards), node.metrics());
        opened.recordIn(node.refusals());
        node.parts().add("The listeners", opened::close);
        return opened;
    }

    @Override
    public void follow(ControllerAccess cluster) {
        controller = cluster.controller();
        var quotas = new ConnectionQuotas(
                QuotaWindow.of(settings.configs().values()), node.machine()::steadyMs, node.budget());
        controller.addListener(quotas);
        server.enforce(quotas);
        SaslLogins.followPasswords(wanted, controller);
        cluster.whenConfigured(node, configs -> server.limit(ConnectionLimits.of(configs)));
    }

    void serve(HandlerTable handlers, RequestQuota quota) {
        authorizer = Authorizers.of(settings, controller, gatekeeper);
        server.serve(handlers, authorizer, quota);
        node.parts().add("The connections", server::close);
    }

    /** Waits until the listeners have their dynamic TLS settings. Called once the broker has joined its cluster. */
    void awaitStoredTls() throws IOException, InterruptedException {
        if (tls.isPresent()) {
            for (ListenAddress listener : wanted) {
                tls.get().awaitSettings(listener.name());
            }
        }
    }

    @Override
    public void begin() {
        server.accept();
    }

    @Override
    public List<Sign> signs() {
        List<Sign> signs = new ArrayList<>();
        server.crowds().forEach(crowd -> signs.add(Signs.of(crowd)));
        server.largestHolder()
                .ifPresent(sender -> signs.add(Sign.ofBroker(Sign.Type.REQUESTS_WAIT, 1, sender.toString())));
        return signs;
    }

    void refuseRequests(Optional<String> reason) {
        server.refuseRequests(reason);
    }

    void drain() throws InterruptedException {
        server.drain(DRAIN_PATIENCE);
    }

    @Override
    public Controller controller() {
        return controller;
    }

    @Override
    public Authorizer authorizer() {
        return authorizer;
    }

    @Override
    public LoginTrial loginTrial(String name) {
        var logins = (SaslLogins) wanted.stream()
                .filter(listener -> listener.name().equals(name))
                .findFirst()
                .flatMap(ListenAddress::logins)
                .orElseThrow();
        return logins.trialWith(gatekeeper.mechanismsOf(name));
    }

    @Override
    public Server server() {
        return server;
    }

    @Override
    public Shards shards() {
        return shards;
    }

    Optional<TlsEndpoints> tls() {
        return tls;
    }

    /** The addresses for clients, in the order of the settings. */
    List<Endpoint> endpoints() {
        return addresses.endpoints(server.listeners());
    }

    @Override
    public List<ListenerEndpoint> endpointsToRegister() {
        return addresses.toRegister(server.listeners());
    }

    NodeAddresses nodeAddresses() {
        return new NodeAddresses(node.id(), addresses.unadvertised());
    }

    @Override
    public InetSocketAddress ownAddress(String name) {
        InetSocketAddress bound = server.listeners().stream()
                .filter(listener -> listener.name().equals(name))
                .findFirst()
                .orElseThrow()
                .address();
        return bound.getAddress().isAnyLocalAddress()
                ? new InetSocketAddress(InetAddress.getLoopbackAddress(), bound.getPort())
                : bound;
    }

    @Override
    public PeerCalls connections(PeerSettings peers) {
        return server.loop().connections(peers, node.random());
    }

    @Override
    public PeerCalls busyConnections(PeerSettings peers) {
        return server.loop(busySets.getAndIncrement() % BUSY_LOOPS).connections(peers, node.random());
    }

    @Override
    public FetchMemory fetchMemory() {
        if (fetchMemory == null) {
            fetchMemory = new FetchMemory(InFlightLimits.budgetBytes() / 4, server.loop());
            fetchMemory.register(node.metrics());
        }
        return fetchMemory;
    }

    @Override
    public PeerSettings toBrokers() {
        String listener = settings.network().interBrokerListenerName();
        return PeerSettings.defaults("broker-" + node.id())
                .over(tls.flatMap(endpoints -> endpoints.of(listener)))
                .withLogin(settings.network().ownLogins().atBrokers());
    }

    PeerSettings toControllers() {
        String listener = settings.controller().quorum().listenerName();
        return toBrokers()
                .over(tls.flatMap(endpoints -> endpoints.of(listener)))
                .withLogin(settings.network().ownLogins().atControllers());
    }
}
