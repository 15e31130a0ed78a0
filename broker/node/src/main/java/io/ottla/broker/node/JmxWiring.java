package io.ottla.broker.node;

import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.metrics.jmx.BrokerState;
import io.ottla.broker.metrics.jmx.NodeBeans;
import io.ottla.broker.node.machine.Server;
import io.ottla.broker.peer.PeerProbe;
import io.ottla.controller.Controller;
import io.ottla.storage.dirs.LogDirs;
import java.util.Optional;

/** Connects the parts of a node to its MBeans. Used on the thread that starts the node. */
final class JmxWiring {
    /** The system property that turns the beans on. The launcher sets it for a JVM with an agent or with remote JMX. */
    static final String PROPERTY = "ottla.jmx";

    private final Node node;
    private final NodeBeans beans;

    private JmxWiring(Node node, NodeBeans beans) {
        this.node = node;
        this.beans = beans;
        node.parts().add("The MBeans", beans::close);
    }

    /** Empty if another node of this JVM has the beans. */
    static Optional<JmxWiring> open(Node node) {
        return NodeBeans.open(node.id(), node.clockMs().getAsLong(), node.metrics())
                .map(beans -> new JmxWiring(node, beans));
    }

    PeerProbe raftChannel() {
        return beans.raftChannel();
    }

    /** Called before the node opens a log or accepts a connection. */
    void watch(Optional<QuorumEndpoint> quorum, Optional<BrokerRole> broker, LogDirs dirs) {
        node.mutations().reportTo(beans.quotas());
        quorum.ifPresent(endpoint -> watch(endpoint.server(), broker.isEmpty()));
        broker.ifPresent(role -> {
            ClusterViews views = role.partitions().views();
            watch(role.network().server(), true);
            beans.addBroker(role.network().shards(), views, dirs, () -> state(views));
            beans.addPartitions(role.partitions());
            role.quotas().reportTo(beans.quotas());
            if (role.tier().tiering().isPresent()) {
                beans.addTiers(
                        role.tier().tiering().get(), role.tierReads().reads().orElseThrow());
            }
        });
    }

    private void watch(Server server, boolean isMain) {
        server.reportTo(beans.addServer(server.listeners(), isMain), beans.requests());
    }

    void follow(Controller controller) {
        beans.addQuorum(controller);
        if (node.settings().node().isController()) {
            beans.addController(controller);
        }
        beans.awaitChanges();
    }

    private BrokerState state(ClusterViews views) {
        if (node.parts().areStopping()) {
            return BrokerState.SHUTTING_DOWN;
        }
        if (node.progress().hasSucceeded()) {
            return BrokerState.RUNNING;
        }
        return views.current().isRegistered() ? BrokerState.RECOVERY : BrokerState.STARTING;
    }
}
