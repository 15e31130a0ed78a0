package io.ottla.broker.node;

import io.ottla.broker.api.discovery.NodeAddresses;
import io.ottla.broker.config.ConnectionLimits;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Settings;
import io.ottla.broker.dispatch.Dispatcher;
import io.ottla.broker.net.NetworkServer;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.peer.PeerSettings;
import io.ottla.broker.peer.Peers;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.Shards;
import io.ottla.controller.Controller;
import io.ottla.controller.image.ListenerEndpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The broker's listeners, the shards that work on their requests, and connections to other nodes. */
final class NetworkWiring implements BrokerPart {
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

    /** Has the credentials for logins. Set before clients are let in. */
    private volatile Controller controller;

    /** Starts the shards and opens the listeners, without accepting connections yet. */
    NetworkWiring(Node node, Optional<TlsEndpoints> tls) throws IOException {
        this.node = node;
        this.tls = tls;
        this.settings = node.settings();
        this.addresses = new ClientAddresses(
                settings.network(), settings.controller().quorum().isOpen());
        this.shards = startShards(node);
        this.requests = new RequestBursts(shards);
        this.server = openListeners();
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

    @Override
    public void follow(ControllerAccess cluster) {
        controller = cluster.controller();
        cluster.whenConfigured(node, configs -> server.limit(OpenFiles.limitConnections(ConnectionLimits.of(configs))));
    }

    void serve(Dispatcher dispatcher) {
        requests.serve(dispatcher);
        node.parts().add("The connections", server::close);
    }

    @Override
    public void begin() {
        server.accept();
    }

    void drain() throws InterruptedException {
        server.drain(DRAIN_PATIENCE);
    }

    Shards shards() {
        return shards;
    }

    Optional<TlsEndpoints> tls() {
        return tls;
    }

    /** The addresses for clients, in the order of the settings. */
    List<Endpoint> endpoints() {
        return addresses.endpoints(server.listeners());
    }

    List<ListenerEndpoint> endpointsToRegister() {
        return addresses.toRegister(server.listeners());
    }

    NodeAddresses nodeAddresses() {
        return new NodeAddresses(node.id(), addresses.unadvertised());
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

    Peers connections(PeerSettings peers) {
        return new Peers(server.loop(), peers, node.random());
    }

    PeerSettings toBrokers() {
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
