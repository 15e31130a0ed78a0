package io.ottla.broker.console.wiring;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.HostNames;
import io.ottla.broker.config.Listener;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.Security;
import io.ottla.broker.console.ConsoleEndpoint;
import io.ottla.broker.console.ConsoleKeys;
import io.ottla.broker.console.Findings;
import io.ottla.broker.console.MirrorLags;
import io.ottla.broker.console.OwnFacts;
import io.ottla.broker.console.Tiers;
import io.ottla.broker.console.access.OwnAuthorizer;
import io.ottla.broker.console.action.Declarations;
import io.ottla.broker.console.history.HistorySource;
import io.ottla.broker.console.history.Recorder;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.mirror.wiring.MirrorPart;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.part.Broker;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Faults;
import io.ottla.broker.part.FeatureParts;
import io.ottla.broker.part.Node;
import io.ottla.broker.part.OpenNode;
import io.ottla.broker.part.PortSecurity;
import io.ottla.broker.part.WebAddress;
import io.ottla.broker.part.WebPort;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.client.NodeClient;
import io.ottla.broker.provision.plan.Declared;
import io.ottla.broker.provision.wiring.ProvisionPart;
import io.ottla.broker.schemas.wiring.RegistryPort;
import io.ottla.broker.status.lag.OwnQueues;
import io.ottla.broker.status.wiring.ActivityPart;
import io.ottla.broker.tier.wiring.TierPart;
import io.ottla.controller.Controller;
import io.ottla.controller.access.AccessKeys;
import io.ottla.controller.access.Acl;
import io.ottla.controller.team.Teams;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** The console's port, and the facts that the console reads from the other parts of its broker. */
final class ConsolePart implements BrokerPart {
    private final Node node;
    private final NodeConfig settings;
    private final Endpoint wanted;
    private PortSecurity security;
    private ConsoleEndpoint endpoint;
    private Optional<WebPort> served = Optional.empty();

    ConsolePart(Node node) {
        this.node = node;
        this.settings = node.settings();
        this.wanted = ConsoleKeys.address(settings).orElseThrow();
    }

    @Override
    public void bind(Optional<TlsEndpoints> tls) throws IOException {
        security = new PortSecurity(node, ConsoleKeys.source(settings), tls);
        endpoint = ConsoleEndpoint.open(
                new InetSocketAddress(wanted.host(), wanted.port()),
                HostNames.of(settings, wanted),
                node.clockMs(),
                security.tls(),
                security::hasLogins);
        node.parts().add("The console", endpoint::close);
        endpoint.noteRefusalsIn(node.refusals());
    }

    @Override
    public void serve(OpenNode opened, Controller controller) {
        if (opened.broker().isEmpty()) {
            return;
        }
        Broker broker = opened.broker().get();
        Listener source = security.source();
        endpoint.serve(
                node.id(),
                broker.network().ownAddress(source.name()),
                security.connectingLogins(broker.network())
                        .map(logins -> new ConsoleEndpoint.Logins(
                                logins,
                                () -> controller.image().security(),
                                ConsoleKeys.signOn(settings),
                                source.tokenRules())),
                factsOf(broker, opened.parts()),
                ConsoleKeys.writes(settings),
                node.budget()::heldBytes);
        Endpoint address = WebAddress.of(wanted, endpoint.address(), source, security.certified());
        served = Optional.of(new WebPort(
                "ottla.console.listener", address, security.certified().isPresent()));
    }

    @Override
    public Optional<WebPort> webPort() {
        return served;
    }

    private OwnFacts factsOf(Broker broker, FeatureParts parts) {
        Optional<ProvisionPart> provision = parts.find(ProvisionPart.class);
        return new OwnFacts(
                node.metrics(),
                findingsOf(broker, parts),
                new OwnQueues(broker::sharePartitions),
                parts.find(RegistryPort.class).map(port -> RegistryAccess.of(port, broker, security.source(), node)),
                parts.find(MirrorPart.class)
                        .map(_ -> new MirrorLags(broker.partitions().views()::current)),
                authorizerOf(broker),
                () -> provision.map(part -> declarationsOf(part.declaredNow())).orElse(Declarations.NONE),
                () -> Teams.in(broker.partitions().views().current().image()),
                startHistory(broker, parts));
    }

    private static Findings.Source findingsOf(Broker broker, FeatureParts parts) {
        Faults faults = broker.faults();
        ClusterViews views = broker.partitions().views();
        Optional<Tiers> tiers = parts.find(TierPart.class)
                .map(tier -> new Tiers(
                        tier.tiering()::snapshot,
                        topic -> views.current().settingsOf(topic).isTiered()));
        return new Findings.Source(
                faults::isDiskHanging, faults::troubledReplicas, faults::keptOffsets, tiers, faults::signs);
    }

    private OwnAuthorizer authorizerOf(Broker broker) {
        Listener source = security.source();
        return new OwnAuthorizer(
                broker.network().authorizer(),
                source.name(),
                AccessKeys.standardPolicy(settings.configs().given()),
                source.security() instanceof Security.Sasl sasl
                        ? sasl.logins().plainUsers().keySet()
                        : Set.of());
    }

    /** The other brokers are asked as this node, since no user may be logged in. */
    private Recorder startHistory(Broker broker, FeatureParts parts) {
        // Responses keep their order. On a shared connection, ListOffsets for this broker's report would wait behind
        // the other broker's report, which waits in the same way.
        PeerCalls peers = broker.network().ownConnections();
        node.parts().add("The connections for the reports of brokers", peers::close);
        Optional<ActivityPart> activity = parts.find(ActivityPart.class);
        var source = new HistorySource(
                broker.partitions().views()::current,
                () -> activity.map(ActivityPart::report).orElseGet(() -> CompletableFuture.completedFuture(List.of())),
                new NodeClient(peers, broker.replication()::addressOf, HistorySource.ANSWER_TIMEOUT_MS),
                node.machine()::steadyMs);
        Recorder history = Recorder.start(source, node.clockMs());
        node.parts().add("The history of the console", history::close);
        return history;
    }

    private static Declarations declarationsOf(Declared next) {
        Set<String> withPassword = new HashSet<>();
        Set<Acl> acls = new HashSet<>();
        Map<String, Set<String>> quotas = new HashMap<>();
        for (Declared.User user : next.users()) {
            user.password().ifPresent(unused -> withPassword.add(user.name()));
            user.acls().orElse(List.of()).forEach(acl -> acls.add(acl.withCanonicalHost()));
            quotas.put(user.name(), user.quotas().orElse(Map.of()).keySet());
        }
        Map<String, Set<String>> groups = new HashMap<>();
        next.groups()
                .forEach(group ->
                        groups.put(group.name(), group.config().orElse(Map.of()).keySet()));
        Set<String> topics = next.topics().stream().map(Declared.Topic::name).collect(Collectors.toSet());
        return new Declarations(topics, withPassword, acls, quotas, groups);
    }
}
