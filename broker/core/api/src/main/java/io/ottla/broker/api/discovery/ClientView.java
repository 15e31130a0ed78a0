package io.ottla.broker.api.discovery;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.PartitionRegistration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One image of the cluster, as the client of one connection sees it. Immutable. */
final class ClientView {
    /** Stands for a leader or controller that does not exist. */
    static final int NO_NODE = -1;

    private final ClusterImage image;
    private final NodeAddresses addresses;
    private final ConnectionInfo client;

    ClientView(ClusterImage image, NodeAddresses addresses, ConnectionInfo client) {
        this.image = image;
        this.addresses = addresses;
        this.client = client;
    }

    ClusterImage image() {
        return image;
    }

    /** The brokers that have the client's listener, in the order of their ids. Fenced ones are included. */
    List<Node> nodes() {
        List<Node> nodes = new ArrayList<>();
        for (BrokerRegistration broker : image.nodes().allBrokers()) {
            addresses.nodeOf(broker, client).ifPresent(nodes::add);
        }
        return nodes;
    }

    /** Those of {@link #nodes} that are not fenced. */
    List<Node> liveNodes() {
        return nodes().stream().filter(node -> !node.fenced()).toList();
    }

    /** The broker, if it is registered and has the client's listener. */
    Optional<Node> node(int brokerId) {
        return Optional.ofNullable(image.nodes().broker(brokerId)).flatMap(broker -> addresses.nodeOf(broker, client));
    }

    /**
     * The broker that clients should send controller requests to: this broker if it is live, otherwise another live
     * one. Brokers pass these requests on to the active controller.
     */
    int controllerId() {
        List<Integer> ids = liveNodes().stream().map(Node::id).toList();
        if (ids.contains(addresses.nodeId())) {
            return addresses.nodeId();
        }
        return ids.isEmpty() ? NO_NODE : ids.getFirst();
    }

    /**
     * The replicas that cannot serve clients: their broker is missing, is fenced or lacks the client's listener, or
     * their data folder has failed.
     */
    List<Integer> offlineReplicas(PartitionRegistration partition) {
        List<Integer> offline = new ArrayList<>();
        for (int id : partition.replicas().toList()) {
            boolean online = node(id).filter(node -> !node.fenced()).isPresent()
                    && image.nodes().isOnline(id, partition.directoryOf(id));
            if (!online) {
                offline.add(id);
            }
        }
        return offline;
    }
}
