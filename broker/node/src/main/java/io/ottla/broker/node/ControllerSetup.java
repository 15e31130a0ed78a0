package io.ottla.broker.node;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.HeartbeatSettings;
import io.ottla.broker.config.Listener;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.QuorumSettings;
import io.ottla.broker.config.SecurityProtocol;
import io.ottla.broker.net.BoundListener;
import io.ottla.controller.ControllerSettings;
import io.ottla.controller.configdef.DelegationTokenKeys;
import io.ottla.controller.configdef.KnownConfigRules;
import io.ottla.controller.decide.DecisionRules;
import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.decide.MetadataBudget;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.dirs.LogDirs;
import java.util.List;
import java.util.OptionalInt;

/** Turns a node's settings into those of its controller. */
final class ControllerSetup {
    private ControllerSetup() {}

    /** @param bound the open controller listeners, with their actual ports */
    static ControllerSettings settings(NodeConfig settings, LogDirs dirs, List<BoundListener> bound) {
        var controller = settings.controller();
        return new ControllerSettings(
                settings.node().nodeId(),
                dirs.clusterId(),
                dirs.metadataDir().id(),
                dirs.metadataDir().path(),
                listeners(settings, bound),
                controller.quorum().voters().stream()
                        .map(voter -> new ControllerSettings.Voter(
                                voter.nodeId(),
                                voter.endpoint().host(),
                                voter.endpoint().port()))
                        .toList(),
                controller.quorum().joining(),
                new ControllerSettings.Sessions(
                        controller.brokerSessionTimeoutMs(), HeartbeatSettings.allowsShortSessions(settings)),
                controller.maxIdleIntervalMs(),
                new ControllerSettings.Log(
                        controller.log().segmentBytes(),
                        controller.log().segmentMs(),
                        controller.log().retentionBytes(),
                        controller.log().retentionMs()),
                new ControllerSettings.Snapshots(
                        controller.maxRecordBytesBetweenSnapshots(), controller.maxSnapshotIntervalMs()),
                new ControllerSettings.Elections(controller.preferredElectionMs(), controller.uncleanElectionMs()));
    }

    static DecisionRules rules(NodeConfig settings, StateBudget budget) {
        return new DecisionRules(
                settings.node().nodeId(),
                settings.node().isBroker(),
                settings.broker().defaultPartitions(),
                settings.replicasFollowBrokers()
                        ? OptionalInt.empty()
                        : OptionalInt.of(settings.broker().defaultReplicationFactor()),
                new KnownConfigRules(settings.configs()),
                FeaturePolicy.CURRENT,
                DelegationTokenKeys.rules(settings.configs()),
                new MetadataBudget(settings.node().nodeId(), budget));
    }

    static List<ListenerEndpoint> listeners(NodeConfig settings, List<BoundListener> bound) {
        List<ListenerEndpoint> listeners = settings.network().controllerListeners().stream()
                .map(listener -> endpoint(listener, settings, bound))
                .toList();
        return listeners.isEmpty() ? List.of(unreachable(settings)) : listeners;
    }

    /** Stands for the controller's address when no controller listener is set. Nothing connects to it. */
    private static ListenerEndpoint unreachable(NodeConfig settings) {
        return new ListenerEndpoint(
                settings.controller().quorum().listenerName(), "localhost", 9093, SecurityProtocol.PLAINTEXT.id());
    }

    /** The address at which the other nodes reach a listener. */
    private static ListenerEndpoint endpoint(Listener listener, NodeConfig settings, List<BoundListener> bound) {
        Endpoint address = listener.advertised().orElseGet(() -> unadvertised(listener, settings));
        int port = address.port();
        for (BoundListener open : bound) {
            if (port == 0 && open.name().equals(listener.name())) {
                port = open.address().getPort();
            }
        }
        return new ListenerEndpoint(
                listener.name(),
                address.host(),
                port,
                listener.securityProtocol().id());
    }

    /**
     * The address of a listener that advertises none. If it is bound to every address, this node's entry in {@code
     * controller.quorum.voters} comes before the machine's name, as in Kafka: the other nodes are known to reach it.
     */
    private static Endpoint unadvertised(Listener listener, NodeConfig settings) {
        if (!listener.host().isEmpty()) {
            return new Endpoint(listener.host(), listener.port());
        }
        QuorumSettings quorum = settings.controller().quorum();
        for (QuorumSettings.Voter voter : quorum.voters()) {
            if (voter.nodeId() == settings.node().nodeId() && listener.name().equals(quorum.listenerName())) {
                return voter.endpoint();
            }
        }
        return new Endpoint(ClientAddresses.ownName(quorum.isOpen()), listener.port());
    }
}
