package io.ottla.compat.process;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Describes one {@link ProcessCluster}. By default, the cluster has three nodes of Ottla on loopback, with a dynamic
 * quorum, and without TLS and logins.
 *
 * <p>A node's settings are made in this order: its base settings, its id and network, the security, its roles and
 * listeners, and last each {@link #set} and {@link #configure} in the order of the calls.
 */
public final class ClusterBuilder {
    private static final int USUAL_CONTROLLERS = 3;

    private final IntFunction<TargetSettings> base;
    private final List<UnaryOperator<TargetSettings>> changes = new ArrayList<>();
    private int size = 3;
    private OptionalInt controllers = OptionalInt.empty();
    private Function<TargetSettings, Target> program = TargetKind.OTTLA::create;
    private Quorum quorum = Quorum.DYNAMIC;
    private String clusterId = ClusterFormat.newId();
    private Optional<Founding> formatTool = Optional.empty();
    private NodeSecurity security = NodeSecurity.NONE;
    private Optional<Networks> networks = Optional.empty();
    private Optional<IntUnaryOperator> relay = Optional.empty();

    /** @param base returns the base settings of the node with a given id */
    ClusterBuilder(IntFunction<TargetSettings> base) {
        this.base = base;
    }

    /** Sets the number of nodes at the beginning. More can {@linkplain ProcessCluster#join join} later. */
    public ClusterBuilder size(int count) {
        size = count;
        return this;
    }

    /**
     * Makes the nodes 1 to {@code count} controllers, including those that join later. By default, the first three of
     * the initial nodes are controllers.
     */
    public ClusterBuilder controllers(int count) {
        controllers = OptionalInt.of(count);
        return this;
    }

    /** Lets all nodes run Ottla, or all Kafka. */
    public ClusterBuilder kind(TargetKind kind) {
        return program(kind::create);
    }

    /** Makes one node for each entry, in the order of their ids. */
    public ClusterBuilder kinds(List<TargetKind> kinds) {
        return size(kinds.size()).program(node -> kinds.get(node.nodeId() - 1).create(node));
    }

    /** Lets all nodes run another program, for example an older release of Ottla. */
    public ClusterBuilder program(Function<TargetSettings, Target> program) {
        this.program = program;
        return this;
    }

    public ClusterBuilder quorum(Quorum quorum) {
        this.quorum = quorum;
        return this;
    }

    /** Replaces the random cluster id. */
    public ClusterBuilder clusterId(String clusterId) {
        this.clusterId = clusterId;
        return this;
    }

    /** Formats all nodes with this tool. By default, each node is formatted by the tool of its own program. */
    public ClusterBuilder formattedBy(Founding tool) {
        formatTool = Optional.of(tool);
        return this;
    }

    /** Sets TLS and logins. If the security names another inter-broker listener, each node gets that listener too. */
    public ClusterBuilder security(NodeSecurity security) {
        this.security = security;
        return this;
    }

    /** Runs each node in its own network namespace. The cluster closes the networks. */
    public ClusterBuilder networks(Networks networks) {
        this.networks = Optional.of(networks);
        return this;
    }

    /**
     * Lets the nodes reach each other through a relay, for example one that delays packets. The nodes advertise the
     * relay's ports for their controller listener, and for an inter-broker listener that clients do not use.
     *
     * @param portTo returns the port of the relay that leads to a given port of a node
     */
    public ClusterBuilder relay(IntUnaryOperator portTo) {
        relay = Optional.of(portTo);
        return this;
    }

    /** Gives each partition three replicas, also in the internal topics. Writes need two in-sync replicas. */
    public ClusterBuilder replicated() {
        return set("default.replication.factor", "3")
                .set("min.insync.replicas", "2")
                .set("offsets.topic.replication.factor", "3")
                .set("transaction.state.log.replication.factor", "3")
                .set("transaction.state.log.min.isr", "2");
    }

    /** Sets a server property of all nodes. */
    public ClusterBuilder set(String key, String value) {
        return set(Map.of(key, value));
    }

    /** Sets server properties of all nodes. */
    public ClusterBuilder set(Map<String, String> properties) {
        return configure(node -> node.with(properties));
    }

    /** Changes the settings of each node. The function is called once for each node, so it may pick ports. */
    public ClusterBuilder configure(UnaryOperator<TargetSettings> change) {
        changes.add(change);
        return this;
    }

    /** Makes the cluster, formats and starts its nodes, and waits until they serve. */
    public ProcessCluster start() {
        ProcessCluster cluster = create();
        try {
            cluster.format();
            cluster.start();
            return cluster;
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    /** Makes the cluster, but does not format or start its nodes. So they can still get disks and clocks. */
    public ProcessCluster create() {
        int controllerCount = controllers.orElse(Math.min(size, USUAL_CONTROLLERS));
        ClusterLayout layout = new ClusterLayout(this::plain, controllerCount, quorum, security.protocol(), relay);
        ClusterFormat format = new ClusterFormat(
                clusterId,
                formatTool,
                id -> Stream.concat(security.formatOptions().stream(), layout.formatOptionsOf(id).stream())
                        .toList());
        return new ProcessCluster(size, id -> changed(layout.settingsOf(id)), program, format, security, networks);
    }

    private TargetSettings plain(int id) {
        TargetSettings node = base.apply(id).with("node.id", Integer.toString(id));
        return security.secure(networks.map(all -> node.at(all.ofNode(id))).orElse(node));
    }

    private TargetSettings changed(TargetSettings node) {
        TargetSettings result = node;
        for (UnaryOperator<TargetSettings> change : changes) {
            result = change.apply(result);
        }
        return result;
    }
}
