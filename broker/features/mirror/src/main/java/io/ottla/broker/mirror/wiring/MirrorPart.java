package io.ottla.broker.mirror.wiring;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.config.ForeignClasses;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.mirror.ChosenNames;
import io.ottla.broker.mirror.MirrorSettings;
import io.ottla.broker.mirror.Mirrors;
import io.ottla.broker.mirror.keep.Keeper;
import io.ottla.broker.mirror.source.SourceCluster;
import io.ottla.broker.net.tls.TlsEndpoint;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.net.tls.TlsException;
import io.ottla.broker.net.tls.TlsSettings;
import io.ottla.broker.part.Broker;
import io.ottla.broker.part.BrokerNetwork;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.part.OwnCalls;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.PeerSettings;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.NodeClient;
import io.ottla.broker.security.sasl.ClientLogin;
import io.ottla.broker.security.sasl.PasswordLogin;
import io.ottla.broker.shard.Waiting;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.wire.api.ApiKey;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The copying from other clusters. Loaded only if the settings name a source. */
public final class MirrorPart implements BrokerPart {
    private static final long STOP_PATIENCE_MS = 30_000;

    private final Node node;
    private Broker broker;
    private BrokerNetwork network;
    private List<MirrorSettings> sources;
    /** Empty if no other node can join this one. */
    private Optional<PeerCalls> toOwnCluster;

    private Mirrors mirrors;

    MirrorPart(Node node) {
        this.node = node;
    }

    @Override
    public void open(Broker opened) {
        broker = opened;
        network = broker.network();
        toOwnCluster = broker.replication().others().map(_ -> network.ownConnections());
        toOwnCluster.ifPresent(peers -> node.parts().add("The connections of mirrors", peers::close));
        sources = MirrorSettings.of(node.settings().configs().given());
        PartitionService service = broker.partitions();
        var keeping = new Keeper.Environment(
                service.views()::current, node.clockMs(), node.machine()::steadyMs, node.random(), usersAt(sources));
        mirrors = new Mirrors(
                sources.stream().map(this::sourceOf).toList(),
                new Mirrors.Environment(
                        service.partitions(),
                        keeping,
                        this::ownCluster,
                        node.threads()::startWaiter,
                        network.fetchMemory().fresh()));
        node.hooks().answer(mirrors);
    }

    @Override
    public void follow(ControllerAccess cluster) {
        List<String> names = sources.stream().map(MirrorSettings::name).toList();
        node.hooks().reserveTopics(new ChosenNames(names, cluster.controller()::image)::among);
    }

    private static Map<String, String> usersAt(List<MirrorSettings> sources) {
        Map<String, String> users = new TreeMap<>();
        for (MirrorSettings source : sources) {
            if (source.security().login().orElse(null) instanceof PasswordLogin login) {
                users.put(source.name(), login.user());
            }
        }
        return users;
    }

    private SourceCluster sourceOf(MirrorSettings source) {
        Optional<ClientLogin> login = source.security().login();
        login.ifPresent(own -> node.parts().add("The login at " + source.name(), own::stop));
        PeerSettings peers = PeerSettings.defaults(SourceCluster.CLIENT_ID)
                .toOtherCluster()
                .reusing(network.fetchMemory().buffers())
                .over(source.security().tls().map(tls -> openTls(source.name(), tls)))
                .withLogin(login);
        return new SourceCluster(
                source.name(),
                source.bootstrapServers().stream()
                        .map(each -> new PeerAddress(each.host(), each.port()))
                        .toList(),
                () -> network.busyConnections(peers));
    }

    private TlsEndpoint openTls(String source, TlsSettings settings) {
        try {
            TlsEndpoints opened = TlsEndpoints.open(List.of(settings));
            node.parts().add("The TLS to " + source, opened::close);
            return opened.of(settings.listener()).orElseThrow();
        } catch (TlsException e) {
            String cause = e.getMessage().replace("listener " + settings.listener() + ": ", "");
            throw new BrokerStartException(
                    "the keys " + OttlaConfigKeys.OF_MIRRORS + source + ".ssl.* are wrong: " + cause, e);
        }
    }

    /** A single node asks itself, since it has no login of its own. */
    private BrokerCalls ownCluster(Waiting waiting) {
        if (toOwnCluster.isPresent()) {
            return new NodeClient(
                            toOwnCluster.orElseThrow(),
                            broker.replication()::addressOf,
                            SourceCluster.TIMEOUT_MS,
                            waiting)
                    .preferring(node.id());
        }
        boolean hasPlugIn =
                ForeignClasses.hasAuthorizer(node.settings().configs().given());
        return (brokerId, call) -> {
            if (hasPlugIn && call.api() == ApiKey.DESCRIBE_ACLS) {
                // Copied ACLs would go to the metadata, which the plug-in may ignore.
                throw new IOException("a single node cannot copy ACLs to an authorizer from a plug-in."
                        + " Create them yourself, and leave out --acls");
            }
            return new OwnCalls(node, broker.handlers(), SourceCluster.TIMEOUT_MS, waiting).send(brokerId, call);
        };
    }

    @Override
    public void begin() {
        mirrors.start(node.metrics());
        node.parts().add("The mirrors", () -> {
            CompletableFuture<Void> ended = mirrors.stop();
            toOwnCluster.ifPresent(PeerCalls::close);
            node.threads().await(ended, STOP_PATIENCE_MS);
        });
    }

    @Override
    public List<Sign> signs() {
        return mirrors.signs();
    }
}
