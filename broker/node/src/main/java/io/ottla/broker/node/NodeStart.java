package io.ottla.broker.node;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.config.Listener;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.Security;
import io.ottla.broker.control.health.BudgetMetrics;
import io.ottla.broker.control.health.ClusterEvents;
import io.ottla.broker.control.health.ClusterHealth;
import io.ottla.broker.control.health.InSyncNews;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.net.dispatch.quota.MutationQuotas;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.net.tls.TlsSettings;
import io.ottla.broker.node.machine.RealMachine;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Feature;
import io.ottla.broker.part.FeatureParts;
import io.ottla.broker.part.Hooks;
import io.ottla.broker.part.Node;
import io.ottla.broker.part.OpenNode;
import io.ottla.broker.part.StartProgress;
import io.ottla.broker.part.StartedParts;
import io.ottla.broker.part.machine.Machine;
import io.ottla.broker.part.machine.Threads;
import io.ottla.broker.refusal.Refusals;
import io.ottla.controller.Controller;
import io.ottla.controller.ControllerEnvironment;
import io.ottla.controller.ControllerSettings;
import io.ottla.controller.decide.Ids;
import io.ottla.controller.driver.ControllerStart;
import io.ottla.controller.image.TopicsImage;
import io.ottla.controller.raft.OtherHistoryException;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.dirs.DataFolderException;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskWithSpare;
import io.ottla.storage.log.StorageFailure;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Starts a node: its listeners, data folders and controller, and the broker if it has that role. Serves for one start,
 * on the caller's thread.
 */
public final class NodeStart {

    private final Node node;
    private final NodeConfig settings;
    private final List<Feature> features;

    /** The topics that this node knew when it last stopped. */
    private TopicsImage beforeStop = TopicsImage.EMPTY;

    private FeatureParts parts = new FeatureParts(List.of());

    /** Empty until the data folders are open, and if the node is no broker. */
    private Optional<BrokerRole> broker = Optional.empty();

    /** Empty if the node uses no TLS. */
    private Optional<StoredTls> storedTls = Optional.empty();

    NodeStart(NodeConfig settings, Machine machine, Consumer<Throwable> onFatal) {
        this(settings, machine, onFatal, Features.all());
    }

    NodeStart(NodeConfig settings, Machine machine, Consumer<Throwable> onFatal, List<Feature> features) {
        this.features = features;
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
                new Refusals(metrics, machine::steadyMs),
                new Hooks());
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

    FeatureParts parts() {
        return parts;
    }

    private RunningBroker run() throws DataFolderException, IOException, TimeoutException, InterruptedException {
        parts = FeatureParts.of(features, node);
        Optional<TlsEndpoints> tls = openTls();
        // The ports are bound before anything is written. If a port is taken, the start changes nothing.
        for (BrokerPart part : parts.all()) {
            part.bind(tls);
        }
        // The broker reaches the active controller over the quorum's I/O loop. So this loop starts before the broker,
        // and ends after it.
        Optional<QuorumEndpoint> quorum = openQuorumEndpoint(tls);
        Optional<NetworkWiring> network =
                settings.node().isBroker() ? Optional.of(new NetworkWiring(node, tls)) : Optional.empty();
        LogDirs dirs = DataFolderOpening.open(node);
        // The folders are locked now. Before, they might have belonged to another broker with the same settings.
        if (settings.storage().deleteOnClose()) {
            node.parts()
                    .add(
                            "The temporary folder",
                            () -> TemporaryFolders.delete(settings.storage().logDirs()));
        }
        OpenNode opened = openParts(network, quorum, dirs);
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
        parts.all().forEach(part -> part.serve(opened, controller));
        parts.all().forEach(BrokerPart::ready);
        return new RunningBroker(
                network.map(NetworkWiring::endpoints).orElse(List.of()),
                node.metrics(),
                parts.all().stream().flatMap(part -> part.webPort().stream()).toList(),
                node.parts());
    }

    private OpenNode openParts(Optional<NetworkWiring> network, Optional<QuorumEndpoint> quorum, LogDirs dirs) {
        broker = network.map(bound -> new BrokerRole(node, bound, dirs, parts.all()));
        broker.ifPresentOrElse(
                role -> parts.all().forEach(part -> part.open(role)),
                () -> node.parts().add("The log directories", dirs::close));
        var opened = new OpenNode(dirs, broker.map(role -> role), quorum.map(QuorumEndpoint::server), parts);
        parts.all().forEach(part -> part.watch(opened));
        return opened;
    }

    /** Lets TLS follow the cluster's configuration, and waits for an authorizer that is a plug-in. */
    private void secure(Controller controller) throws TimeoutException, InterruptedException {
        if (storedTls.isPresent()) {
            controller.addListener(storedTls.get());
        }
        node.hooks().gatekeeper().awaitAuthorizer();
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
        QuorumEndpoint opened = new QuorumEndpoint(node, tls);
        node.parts().add("The controller listener", opened::close);
        return Optional.of(opened);
    }

    private Controller openController(LogDirs dirs, Disk disk, Optional<QuorumEndpoint> quorum)
            throws IOException, InterruptedException {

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

    /** Adds the controller's health to the metrics, attaches the parts, and closes the controller when the node stops. */
    private Controller asPartOfNode(ControllerSettings own, Controller opened) {
        if (settings.node().isController()) {
            opened.addListener(new ClusterHealth(opened, node.id(), node.metrics()));
        }
        if (settings.controller().quorum().isOpen()) {
            opened.addListener(new InSyncNews(opened, node.id()));
        }
        node.parts().add("The controller", opened::close);
        Controller attached = opened;
        for (BrokerPart part : parts.all()) {
            attached = part.attach(attached, own);
        }
        return attached;
    }
}
