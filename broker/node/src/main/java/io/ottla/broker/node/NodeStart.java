package io.ottla.broker.node;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.ForeignClasses;
import io.ottla.broker.config.HostNames;
import io.ottla.broker.config.Listener;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.Security;
import io.ottla.broker.console.ConsoleEndpoint;
import io.ottla.broker.console.OwnFacts;
import io.ottla.broker.console.access.OwnAuthorizer;
import io.ottla.broker.console.history.Recorder;
import io.ottla.broker.console.schema.OwnRegistry;
import io.ottla.broker.control.membership.Membership;
import io.ottla.broker.meter.MetricsRegistry;
import io.ottla.broker.metrics.health.BudgetMetrics;
import io.ottla.broker.metrics.health.ClusterEvents;
import io.ottla.broker.metrics.health.ClusterHealth;
import io.ottla.broker.metrics.health.FirstCatchUp;
import io.ottla.broker.metrics.health.InSyncNews;
import io.ottla.broker.metrics.health.Readiness;
import io.ottla.broker.metrics.prometheus.MetricsEndpoint;
import io.ottla.broker.metrics.scrape.ScrapedValues;
import io.ottla.broker.net.dispatch.quota.MutationQuotas;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.net.tls.TlsSettings;
import io.ottla.broker.node.machine.Machine;
import io.ottla.broker.node.machine.RealMachine;
import io.ottla.broker.node.machine.Threads;
import io.ottla.broker.refusal.Refusals;
import io.ottla.broker.status.lag.OwnQueues;
import io.ottla.controller.Controller;
import io.ottla.controller.ControllerEnvironment;
import io.ottla.controller.ControllerSettings;
import io.ottla.controller.access.AccessKeys;
import io.ottla.controller.decide.Ids;
import io.ottla.controller.driver.ControllerStart;
import io.ottla.controller.image.TopicsImage;
import io.ottla.controller.raft.OtherHistoryException;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.dirs.DataFolderException;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskWithSpare;
import io.ottla.storage.log.StorageFailure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a node: its listeners, data folders and controller, and the broker if it has that role. Serves for one start,
 * on the caller's thread.
 */
public final class NodeStart {
    private static final Logger LOG = LoggerFactory.getLogger(NodeStart.class);

    private final Node node;
    private final NodeConfig settings;

    /** The topics that this node knew when it last stopped. */
    private TopicsImage beforeStop = TopicsImage.EMPTY;

    /** Empty if the metrics endpoint is off. */
    private Optional<Readiness> readiness = Optional.empty();

    /** Empty if the metrics endpoint is off. */
    private Optional<ScrapedValues> scraped = Optional.empty();

    private Optional<MetricsEndpoint> metricsPage = Optional.empty();

    /** Empty if the node has no MBeans. */
    private Optional<JmxWiring> jmx = Optional.empty();

    /** Empty until the data folders are open, and if the node is no broker. */
    private Optional<BrokerRole> broker = Optional.empty();

    private Optional<PortSecurity> consoleSecurity = Optional.empty();

    /** Empty if the node uses no TLS. */
    private Optional<StoredTls> storedTls = Optional.empty();

    /** Empty if the settings name no plug-in. */
    private Optional<PluginWiring> plugins = Optional.empty();

    NodeStart(NodeConfig settings, Machine machine, Consumer<Throwable> onFatal) {
        MetricsRegistry metrics = new MetricsRegistry();
        StateBudget budget = BudgetMetrics.publishedBudget(settings.stateBytesMax(), metrics);
        this.node = new Node(
                settings,
                machine,
                onFatal,
                metrics,
                new StartedParts(machine.threads()),
                new StartProgress(machine.threads()),
                new MutationQuotas(settings.configs(), budget),
                budget,
                new Refusals(metrics, machine::steadyMs));
        this.settings = settings;
    }

    public static RunningBroker start(NodeConfig settings, Consumer<Throwable> onFatal) {
        return onRealMachine(settings, onFatal, real -> new NodeStart(settings, real, onFatal).start());
    }

    static <T> T onRealMachine(NodeConfig settings, Consumer<Throwable> onFatal, Function<Machine, T> start) {
        try {
            for (Listener listener : settings.network().listeners()) {
                if (listener.security() instanceof Security.Sasl) {
                    OldClientLogins.enable();
                    break;
                }
            }
            return start.apply(new RealMachine(StallWiring.isNeeded(settings), onFatal));
        } catch (RuntimeException | Error e) {
            if (settings.storage().deleteOnClose()) {
                // Another broker may use the folder, if this start failed before locking it. Then it is not empty.
                TemporaryFolders.deleteEmpty(settings.storage().logDirs());
            }
            throw e;
        }
    }

    /** Returns when the node serves clients. A failed start stops all that it has started. */
    RunningBroker start() {
        try {
            if (Boolean.getBoolean(JmxWiring.PROPERTY)) {
                jmx = JmxWiring.open(node);
            }
            return run();
        } catch (DataFolderException | StorageFailure | IOException | TimeoutException e) {
            node.parts().stopAll();
            throw new BrokerStartException(e.getMessage(), e);
        } catch (InterruptedException e) {
            node.parts().stopAll();
            Thread.currentThread().interrupt();
            throw new BrokerStartException("interrupted", e);
        } catch (RuntimeException | Error e) {
            // The usual cause: a program that embeds the broker lacks a library, or has another version of it.
            node.parts().stopAll();
            throw e;
        }
    }

    Optional<BrokerRole> broker() {
        return broker;
    }

    private RunningBroker run() throws DataFolderException, IOException, TimeoutException, InterruptedException {
        Optional<Endpoint> metricsEndpoint = openMetrics();
        plugins = openPlugins();
        Optional<TlsEndpoints> tls = openTls();
        Optional<ConsoleEndpoint> console = openConsole(tls);
        Optional<RegistryListener> registry = openRegistry(tls);
        // The ports are bound before anything is written. If a port is taken, the start changes nothing.
        // The broker reaches the active controller over the quorum's I/O loop. So this loop starts before the broker,
        // and ends after it.
        Optional<QuorumEndpoint> quorum = openQuorumEndpoint(tls);
        Optional<NetworkWiring> network =
                settings.node().isBroker() ? Optional.of(new NetworkWiring(node, tls, plugins)) : Optional.empty();
        LogDirs dirs = DataFolderOpening.open(node);
        // The folders are locked now. Before, they might have belonged to another broker with the same settings.
        if (settings.storage().deleteOnClose()) {
            node.parts()
                    .add(
                            "The temporary folder",
                            () -> TemporaryFolders.delete(settings.storage().logDirs()));
        }
        broker = network.map(bound -> new BrokerRole(node, bound, dirs));
        if (broker.isEmpty()) {
            node.parts().add("The log directories", dirs::close);
        }
        DiskWithSpare metadataDisk =
                new DiskWithSpare(node.disk(), dirs.metadataDir().path());
        Controller controller = openController(dirs, metadataDisk, quorum);
        if (broker.isEmpty() || !dirs.online().contains(dirs.metadataDir())) {
            dirs.metadataDir().noteRecovered();
        }
        secure(controller);
        if (broker.isPresent()) {
            broker.get().serve(controller, beforeStop, quorum);
            ClusterFolder.warnOfMissingUsers(settings, controller.image().security());
        } else {
            controller.addListener(new IgnoredKeysWatch(settings));
            node.progress().complete();
        }
        metadataDisk.beginFilling();
        Optional<String> registryUrl = serveRegistry(registry);
        if (scraped.isPresent()) {
            serve(scraped.get(), dirs.metadataDir());
        }
        Optional<Endpoint> consoleEndpoint = Optional.empty();
        // A lambda here would load the console's classes at each start.
        if (console.isPresent() && broker.isPresent()) {
            serve(console.get(), broker.get(), controller, registry);
            consoleEndpoint = Optional.of(addressOf(console.get(), tls));
        }
        if (readiness.isPresent()) {
            tellOfReadiness(readiness.get(), controller);
        }
        return new RunningBroker(
                network.map(NetworkWiring::endpoints).orElse(List.of()),
                node.metrics(),
                metricsEndpoint,
                consoleEndpoint,
                registryUrl,
                node.parts());
    }

    /**
     * Opens the metrics endpoint before all other parts. The parts are closed in reverse order, so it is also the last
     * to close. Metrics are most useful during a long recovery or a slow stop.
     */
    private Optional<Endpoint> openMetrics() throws IOException {
        if (settings.metricsListener().isEmpty()) {
            return Optional.empty();
        }
        Endpoint wanted = settings.metricsListener().get();
        Readiness asked = new Readiness(node.progress()::step);
        readiness = Optional.of(asked);
        MetricsEndpoint opened = MetricsEndpoint.open(
                wanted.host(), wanted.port(), node.metrics(), settings.metricsGuard(), asked::lacking);
        node.parts().add("The metrics endpoint", opened::close);
        opened.noteRefusalsIn(node.refusals());
        ScrapedValues values = new ScrapedValues(settings.metricsSeriesMax(), node.clockMs());
        node.parts().add("The reading of metrics", values::close);
        opened.serveAlso(values::samples);
        scraped = Optional.of(values);
        metricsPage = Optional.of(opened);
        Endpoint reachable = new Endpoint(wanted.host().isEmpty() ? "localhost" : wanted.host(), opened.port());
        LOG.info("Metrics are at http://{}{}", reachable, MetricsEndpoint.PATH);
        return Optional.of(reachable);
    }

    private void serve(ScrapedValues values, LogDir metadataDir) {
        if (broker.isEmpty() || !settings.storage().logDirs().contains(metadataDir.path())) {
            values.add(metadataDir);
        }
        if (broker.isPresent()) {
            values.add(broker.get().partitions());
            values.add(broker.get().groupLags());
            broker.get().network().accounting().ifPresent(accounting -> accounting.addTo(values));
            values.add(new OwnQueues(broker.get().shares()::partitions));
            if (broker.get().tier().tiering().isPresent()) {
                values.add(
                        broker.get().tier().tiering().get(),
                        broker.get().tierReads().reads().orElseThrow());
            }
            metricsPage.orElseThrow().serveFirst(broker.get().telemetry()::page);
        }
    }

    /** The metrics endpoint tells if the node is ready, from now until the node begins to stop. All ports serve by now. */
    private void tellOfReadiness(Readiness asked, Controller controller) {
        FirstCatchUp catchUp = new FirstCatchUp(
                node.id(),
                () -> controller.image().topics(),
                () -> controller.quorum().isCatchingUp());
        metricsPage.orElseThrow().awaitReplicas(catchUp::lacking);
        if (broker.isPresent()) {
            Membership member = broker.get().membership();
            asked.serves(
                    member::isFenced,
                    () -> node.clockMs().getAsLong() - member.heardMs(),
                    settings.controller().brokerSessionTimeoutMs());
            asked.unless(broker.get().stalls()::outage);
        } else {
            asked.votes(() -> controller.quorum().leaderId().isPresent());
        }
        node.parts().add("The readiness", asked::stops);
    }

    private Optional<ConsoleEndpoint> openConsole(Optional<TlsEndpoints> tls) throws IOException {
        if (settings.consoleListener().isEmpty()) {
            return Optional.empty();
        }
        Endpoint wanted = settings.consoleListener().get();
        PortSecurity security = PortSecurity.ofConsole(node, tls);
        consoleSecurity = Optional.of(security);
        ConsoleEndpoint opened = ConsoleEndpoint.open(
                new InetSocketAddress(wanted.host(), wanted.port()),
                HostNames.of(settings, wanted),
                node.clockMs(),
                security.tls(),
                security::hasLogins);
        node.parts().add("The console", opened::close);
        opened.noteRefusalsIn(node.refusals());
        return Optional.of(opened);
    }

    private Optional<RegistryListener> openRegistry(Optional<TlsEndpoints> tls) throws IOException {
        return settings.schemasListener().isPresent() ? Optional.of(new RegistryListener(node, tls)) : Optional.empty();
    }

    /** Comes before the node is ready. It does not wait for the topic of schemas, which may have no leader. */
    private Optional<String> serveRegistry(Optional<RegistryListener> registry) {
        return registry.isPresent() ? Optional.of(registry.get().serve(broker.orElseThrow())) : Optional.empty();
    }

    private void serve(
            ConsoleEndpoint console, BrokerRole broker, Controller controller, Optional<RegistryListener> registry) {
        Optional<OwnRegistry> schemas =
                registry.isPresent() ? Optional.of(registry.get().forConsole(broker)) : Optional.empty();
        Recorder history = Recorder.start(broker.historySource(), node.clockMs());
        node.parts().add("The history of the console", history::close);
        console.serve(
                node.id(),
                broker.network().ownAddress(settings.consoleSource().name()),
                consoleSecurity
                        .orElseThrow()
                        .logins(broker.network())
                        .map(logins -> new ConsoleEndpoint.Logins(
                                logins,
                                () -> controller.image().security(),
                                settings.consoleSignOn(),
                                settings.consoleSource().tokenRules())),
                new OwnFacts(
                        node.metrics(),
                        broker.findings(),
                        new OwnQueues(broker.shares()::partitions),
                        schemas,
                        broker.mirrorLags(),
                        new OwnAuthorizer(
                                broker.network().authorizer(),
                                settings.consoleSource().name(),
                                AccessKeys.standardPolicy(settings.configs().given()),
                                settings.consoleSource().security() instanceof Security.Sasl sasl
                                        ? sasl.logins().plainUsers().keySet()
                                        : Set.of()),
                        broker::declarations,
                        history),
                settings.consoleWrites(),
                node.budget()::heldBytes);
    }

    private Endpoint addressOf(ConsoleEndpoint console, Optional<TlsEndpoints> tls) {
        Listener source = settings.consoleSource();
        return WebAddress.of(
                settings.consoleListener().orElseThrow(),
                console.address(),
                source,
                tls.isPresent() ? tls.get().of(source.name()) : Optional.empty());
    }

    /** Lets TLS follow the cluster's configuration, and waits for an authorizer that is a plug-in. */
    private void secure(Controller controller) throws TimeoutException, InterruptedException {
        if (storedTls.isPresent()) {
            controller.addListener(storedTls.get());
        }
        if (plugins.isPresent()) {
            plugins.get().awaitAuthorizer();
        }
    }

    private Optional<PluginWiring> openPlugins() {
        return ForeignClasses.keys(settings.configs().given()).isEmpty()
                ? Optional.empty()
                : Optional.of(new PluginWiring(node));
    }

    /** Reads the keys and certificates of all listeners with TLS. */
    private Optional<TlsEndpoints> openTls() throws IOException {
        List<TlsSettings> used = settings.tls(settings.configs());
        if (used.isEmpty()) {
            return Optional.empty();
        }
        TlsEndpoints opened = TlsEndpoints.open(used);
        node.parts().add("The certificates", opened::close);
        opened.follow(listener -> settings.tls(listener, settings.configs()));
        storedTls = Optional.of(new StoredTls(settings, opened));
        return Optional.of(opened);
    }

    /** Empty for a node whose controller is for its own broker alone. */
    private Optional<QuorumEndpoint> openQuorumEndpoint(Optional<TlsEndpoints> tls) throws IOException {
        if (!settings.controller().quorum().isOpen()) {
            return Optional.empty();
        }
        node.parts().add("The logins at other nodes", settings.network().ownLogins()::stop);
        QuorumEndpoint opened = new QuorumEndpoint(
                node, tls, plugins, jmx.isPresent() ? Optional.of(jmx.get().raftChannel()) : Optional.empty());
        node.parts().add("The controller listener", opened::close);
        return Optional.of(opened);
    }

    private Controller openController(LogDirs dirs, Disk disk, Optional<QuorumEndpoint> quorum)
            throws IOException, InterruptedException {
        if (jmx.isPresent()) {
            jmx.get().watch(quorum, broker, dirs);
        }
        Threads.Worker snapshots = node.threads().startWorker("metadata-snapshots");
        node.parts().add("The writer of metadata snapshots", snapshots.end()::run);
        ControllerSettings controller = ControllerSetup.settings(
                settings, dirs, quorum.map(QuorumEndpoint::listeners).orElse(List.of()));
        ControllerEnvironment environment = new ControllerEnvironment(
                disk,
                node.clockMs(),
                ClockWiring.expiryMs(node, broker),
                node.random(),
                snapshots.tasks(),
                ControllerSetup.rules(settings, node.budget()),
                this::controllerFailed);
        if (quorum.isEmpty()) {
            Controller opened = asPartOfNode(controller, ControllerStart.open(controller, environment));
            beforeStop = opened.image().topics();
            return opened;
        }
        // Ends the connections once the controller has stopped. Otherwise, the other nodes would wait in vain for its
        // answers.
        node.parts().add("The connections of the quorum", quorum.get()::disconnect);
        ReplicaKey self = new ReplicaKey(node.id(), controller.directoryId());
        Controller opened = asPartOfNode(
                controller,
                node.threads()
                        .startController(
                                controller, environment, quorum.get().network(controller.clusterId(), self), copy -> {
                                    beforeStop = copy.topics();
                                    quorum.get().begin(copy);
                                    if (storedTls.isPresent()) {
                                        storedTls.get().begin(copy);
                                    }
                                }));
        if (storedTls.isPresent()) {
            storedTls.get().awaitControllerListeners();
        }
        quorum.get().serve(opened);
        if (settings.node().isController()) {
            quorum.get().register(controller, Ids.random(node.random()));
            opened.addListener(
                    new ClusterEvents(() -> opened.quorum().leaderId().orElse(-1) == node.id()));
        }
        return opened;
    }

    /** A start that waits for the metadata of a controller with another history would never end. */
    private void controllerFailed(Throwable cause) {
        if (cause.getCause() instanceof OtherHistoryException) {
            node.fail(new BrokerStartException(cause.getMessage(), cause));
        } else {
            node.onFatal().accept(cause);
        }
    }

    /** Adds the controller's health to the metrics, attaches the plug-ins, and closes it when the node stops. */
    private Controller asPartOfNode(ControllerSettings own, Controller opened) {
        if (settings.node().isController()) {
            opened.addListener(new ClusterHealth(opened, node.id(), node.metrics()));
        }
        if (settings.controller().quorum().isOpen()) {
            opened.addListener(new InSyncNews(opened, node.id()));
        }
        node.parts().add("The controller", opened::close);
        if (jmx.isPresent()) {
            jmx.get().follow(opened);
        }
        if (plugins.isEmpty()) {
            return opened;
        }
        return plugins.get()
                .attach(
                        opened,
                        own,
                        broker.map(role -> role.network().endpointsToRegister()).orElse(List.of()));
    }
}
