package io.ottla.broker.monitoring.wiring;

import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.monitoring.jmx.BrokerState;
import io.ottla.broker.monitoring.jmx.NodeBeans;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Node;
import io.ottla.broker.part.OpenNode;
import io.ottla.broker.part.machine.Server;
import io.ottla.controller.Controller;
import io.ottla.controller.ControllerSettings;
import java.util.Optional;

/** Connects the parts of a node to its MBeans. Used on the thread that starts the node. */
final class JmxPart implements BrokerPart {

    private final Node node;
    private final NodeBeans beans;

    private JmxPart(Node node, NodeBeans beans) {
        this.node = node;
        this.beans = beans;
        node.parts().add("The MBeans", beans::close);
        node.hooks().countRaftRequestsBy(beans.raftChannel());
    }

    /** Empty if another node of this JVM has the beans. */
    static Optional<JmxPart> ifNamesAreFree(Node node) {
        return NodeBeans.open(node.id(), node.clockMs().getAsLong(), node.metrics())
                .map(beans -> new JmxPart(node, beans));
    }

    @Override
    public void watch(OpenNode opened) {
        node.mutations().reportTo(beans.quotas());
        opened.quorumServer().ifPresent(server -> watch(server, opened.broker().isEmpty()));
        opened.broker().ifPresent(broker -> {
            ClusterViews views = broker.partitions().views();
            watch(broker.network().server(), true);
            beans.addBroker(broker.network().shards(), views, opened.dirs(), () -> state(views));
            beans.addPartitions(broker.partitions());
            broker.quotas().reportTo(beans.quotas());
        });
        node.hooks().figures().forEach(figures -> beans.addValues(figures.beans()));
    }

    private void watch(Server server, boolean isMain) {
        server.reportTo(beans.addServer(server.listeners(), isMain), beans.requests());
    }

    @Override
    public Controller attach(Controller controller, ControllerSettings settings) {
        beans.addQuorum(controller);
        if (node.settings().node().isController()) {
            beans.addController(controller);
        }
        beans.awaitChanges();
        return controller;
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
