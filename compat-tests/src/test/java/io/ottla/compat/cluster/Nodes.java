package io.ottla.compat.cluster;

import io.ottla.compat.OwnTarget;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.BrokerNetwork;
import io.ottla.compat.process.Founders;
import io.ottla.compat.process.Founders.Quorum;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.NodeSecurity;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TopicExistsException;

/** The nodes of one cluster. Each is a broker and a controller, in a process of its own. Their ids begin with 1. */
final class Nodes implements AutoCloseable {
    /** Settings that give each of three nodes a replica of every partition. */
    private static final Map<String, String> ALL_REPLICATED = Map.of(
            "default.replication.factor", "3",
            "min.insync.replicas", "2",
            "offsets.topic.replication.factor", "3",
            "offsets.topic.num.partitions", "3",
            "transaction.state.log.replication.factor", "3",
            "transaction.state.log.min.isr", "2");

    private static final Duration CAUGHT_UP_WITHIN = Duration.ofMinutes(2);

    private final List<Target> all;
    private final NodeSecurity security;

    private Nodes(List<Target> all, NodeSecurity security) {
        this.all = new ArrayList<>(all);
        this.security = security;
    }

    /** Formats a folder for each node, starts all, and waits until they serve. */
    static Nodes start(Path folder, List<TargetKind> kinds, Founding founding, Quorum quorum) {
        return start(folder, kinds, founding, quorum, id -> BrokerNetwork.LOOPBACK);
    }

    /** Like {@link #start(Path, List, Founding, Quorum)}, with a dynamic quorum and this security. */
    static Nodes start(Path folder, List<TargetKind> kinds, Founding founding, NodeSecurity security) {
        List<TargetSettings> plain = inNetworks(folder, kinds.size(), id -> BrokerNetwork.LOOPBACK);
        return start(plain, byId(kinds), founding, Quorum.DYNAMIC, security);
    }

    /**
     * Like {@link #start(Path, List, Founding, Quorum)}, but not all nodes need to be in the same network.
     *
     * @param networks returns the network of the node with a given id
     */
    static Nodes start(
            Path folder,
            List<TargetKind> kinds,
            Founding founding,
            Quorum quorum,
            IntFunction<BrokerNetwork> networks) {
        return start(inNetworks(folder, kinds.size(), networks), byId(kinds), founding, quorum, NodeSecurity.NONE);
    }

    /** Starts three nodes that {@code program} makes. */
    static Nodes start(Path folder, Function<TargetSettings, Target> program) {
        List<TargetSettings> plain = inNetworks(folder, 3, id -> BrokerNetwork.LOOPBACK);
        return start(plain, program, Founding.BY_OTTLA, Quorum.DYNAMIC, NodeSecurity.NONE);
    }

    private static Function<TargetSettings, Target> byId(List<TargetKind> kinds) {
        return node -> kinds.get(Integer.parseInt(node.properties().get("node.id")) - 1)
                .create(node);
    }

    private static List<TargetSettings> inNetworks(Path folder, int count, IntFunction<BrokerNetwork> networks) {
        List<TargetSettings> plain = new ArrayList<>();
        for (int id = 1; id <= count; id++) {
            plain.add(settings(folder, id)
                    .at(networks.apply(id))
                    // Another broker must be able to take over the groups.
                    .with("offsets.topic.replication.factor", Integer.toString(count)));
        }
        return plain;
    }

    /**
     * Starts three nodes of one kind, Ottla or Kafka. Each has a replica of every partition. Writes with
     * {@code acks=all} need two in-sync replicas.
     */
    static Nodes startReplicated(Path folder) {
        TargetKind kind = OwnTarget.kinds().findFirst().orElseThrow();
        return start(replicated(folder), kind::create, Founding.BY_OTTLA, Quorum.DYNAMIC, NodeSecurity.NONE);
    }

    /** The settings of three nodes that each have a replica of every partition. */
    static List<TargetSettings> replicated(Path folder) {
        List<TargetSettings> replicated = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            TargetSettings settings = settings(folder, id).withQuickGroups();
            for (Map.Entry<String, String> property : ALL_REPLICATED.entrySet()) {
                settings = settings.with(property.getKey(), property.getValue());
            }
            replicated.add(settings);
        }
        return replicated;
    }

    private static TargetSettings settings(Path folder, int id) {
        // Several I/O loops, also on a small machine.
        return TargetSettings.in(folder.resolve("node-" + id))
                .with("num.network.threads", "2")
                .with("node.id", Integer.toString(id));
    }

    /** @param plain the settings of each node, without addresses and security */
    static Nodes start(
            List<TargetSettings> plain,
            Function<TargetSettings, Target> program,
            Founding founding,
            Quorum quorum,
            NodeSecurity security) {
        Founders founders = new Founders(plain, founding, quorum, security.formatOptions());
        List<Target> targets = new ArrayList<>();
        for (TargetSettings node : plain) {
            TargetSettings settings = security.secure(founders.withAddresses(node, security.protocol()));
            founders.format(settings);
            targets.add(program.apply(settings));
        }
        Nodes nodes = new Nodes(targets, security);
        try {
            targets.forEach(Target::launch);
            targets.forEach(Target::awaitReady);
            return nodes;
        } catch (RuntimeException | Error e) {
            nodes.close();
            throw e;
        }
    }

    List<Target> all() {
        return List.copyOf(all);
    }

    Target node(int id) {
        return all.get(id - 1);
    }

    /** Stops a node, and starts another program on its folder and ports. */
    void restartAs(int id, Function<TargetSettings, Target> program) {
        node(id).stop();
        all.set(id - 1, program.apply(node(id).settings()));
        node(id).start();
    }

    /** The node that leads the controller quorum, as one of the nodes reports it. */
    Target activeController() {
        return node(idOfActiveController());
    }

    int idOfActiveController() {
        try (Admin admin = admin()) {
            return Clients.ask(() -> admin.describeMetadataQuorum().quorumInfo())
                    .leaderId();
        }
    }

    /** Waits until all nodes know these topics. A node that has just started may lag behind the leader for a moment. */
    void awaitTopics(List<String> names) {
        for (Target node : all) {
            try (Admin admin = Admin.create(security.client(node.bootstrap()))) {
                Await.until(
                        CAUGHT_UP_WITHIN,
                        () -> names.size() + " topics at " + node.bootstrap(),
                        () -> Clients.ask(() -> admin.listTopics().names()).containsAll(names));
            }
        }
    }

    /** The addresses of all nodes, as {@code bootstrap.servers} takes them. */
    String bootstrap() {
        return all.stream().map(Target::bootstrap).collect(Collectors.joining(","));
    }

    /** The settings by which a client connects to the cluster. */
    Map<String, Object> connection() {
        return security.client(bootstrap());
    }

    /** Creates a new topic. Its partitions may be without leaders for a moment. */
    static void create(Admin admin, NewTopic topic) {
        try {
            Clients.ask(() -> admin.createTopics(List.of(topic)).all());
        } catch (TopicExistsException e) {
            // Created by an attempt that got no answer.
        }
    }

    /**
     * A client that reaches the cluster by any of its nodes. It gives up early. {@link Clients#ask} then tries again,
     * perhaps at another node.
     */
    Admin admin() {
        Map<String, Object> settings = new HashMap<>(connection());
        settings.put("default.api.timeout.ms", 10_000);
        settings.put("request.timeout.ms", 5_000);
        settings.put("reconnect.backoff.max.ms", 100);
        return Admin.create(settings);
    }

    @Override
    public void close() {
        all.forEach(Target::close);
    }
}
