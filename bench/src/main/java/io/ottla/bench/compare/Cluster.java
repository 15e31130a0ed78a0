package io.ottla.bench.compare;

import io.ottla.bench.load.BrokerClient;
import io.ottla.bench.relay.Relay;
import io.ottla.compat.accidents.SlowWrites;
import io.ottla.compat.process.NodeSecurity;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.FreePorts;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A cluster of Kafka or Ottla, for benchmarks with replicated partitions. Each node is a broker in a process of its own,
 * and the first three are controllers too. {@link #close} ends the nodes and deletes their folders. For use by one thread.
 */
final class Cluster implements Closeable {
    static final int SIZE = 3;

    /** A listener that the nodes get if their settings name it as {@code inter.broker.listener.name}. */
    static final String BETWEEN_NODES = "NODES";

    private static final int CONTROLLERS_MAX = 3;

    private static final String CLUSTER_ID = "YmVuY2gtdGhyZWUtbm9kZQ";

    private final List<Brokers.Started> nodes;

    private Cluster(List<Brokers.Started> nodes) {
        this.nodes = nodes;
    }

    /** Creates the nodes with new folders below {@code parent}, and does not start them. */
    static Cluster create(Contestant contestant, Path parent) throws IOException {
        return create(contestant, parent, SIZE);
    }

    static Cluster create(Contestant contestant, Path parent, int size) throws IOException {
        return create(contestant, parent, size, Map.of());
    }

    /** @param more further settings of each node */
    static Cluster create(Contestant contestant, Path parent, int size, Map<String, String> more) throws IOException {
        return create(contestant, parent, size, more, NodeSecurity.NONE);
    }

    static Cluster create(Contestant contestant, Path parent, int size, Map<String, String> more, NodeSecurity security)
            throws IOException {
        return create(contestant, parent, size, more, security, Optional.empty());
    }

    /** @param relay carries the connections to the controllers and to {@link #BETWEEN_NODES} */
    static Cluster create(
            Contestant contestant,
            Path parent,
            int size,
            Map<String, String> more,
            NodeSecurity security,
            Optional<Relay> relay)
            throws IOException {
        List<TargetSettings> alone = new ArrayList<>();
        List<String> voters = new ArrayList<>();
        for (int id = 1; id <= size; id++) {
            TargetSettings node = security.secure(Brokers.settings(parent, more));
            String client = security.protocol() + "://" + node.host() + ":" + node.port();
            node = node.with("node.id", Integer.toString(id))
                    .with("process.roles", "broker")
                    .with("controller.listener.names", "CONTROLLER")
                    .with("min.insync.replicas", "2")
                    .with("listeners", client)
                    .with("advertised.listeners", client)
                    .with("log.dirs", node.dataFolder().toString());
            if (BETWEEN_NODES.equals(node.properties().get("inter.broker.listener.name"))) {
                int port = FreePorts.pick();
                node = listening(node, BETWEEN_NODES, port, portTo(port, relay));
            }
            if (id <= CONTROLLERS_MAX) {
                int advertisedPort = portTo(node.controllerPort(), relay);
                node = listening(node, "CONTROLLER", node.controllerPort(), advertisedPort)
                        .with("process.roles", "broker,controller");
                voters.add(id + "@" + node.host() + ":" + advertisedPort);
            }
            alone.add(node);
        }
        List<Brokers.Started> nodes = new ArrayList<>();
        for (TargetSettings node : alone) {
            TargetSettings settings = node.with("controller.quorum.voters", String.join(",", voters));
            format(contestant, settings, security);
            nodes.add(Brokers.create(contestant, settings));
        }
        return new Cluster(nodes);
    }

    private static int portTo(int port, Optional<Relay> relay) throws IOException {
        return relay.isPresent() ? relay.get().portTo(port) : port;
    }

    private static TargetSettings listening(TargetSettings node, String listener, int port, int advertisedPort) {
        String next = "," + listener + "://" + node.host() + ":";
        return node.with("listeners", node.properties().get("listeners") + next + port)
                .with("advertised.listeners", node.properties().get("advertised.listeners") + next + advertisedPort);
    }

    private static void format(Contestant contestant, TargetSettings settings, NodeSecurity security)
            throws IOException {
        List<String> lines = settings.properties().entrySet().stream()
                .map(property -> property.getKey() + "=" + property.getValue())
                .toList();
        Path properties = Files.write(settings.workFolder().resolve("format.properties"), lines);
        contestant.format(properties, CLUSTER_ID, security.formatOptions());
    }

    /** Starts nodes without TLS and logins, and waits until each of them lists all brokers. */
    void start() throws InterruptedException {
        nodes().forEach(Target::launch);
        for (Target node : nodes()) {
            Brokers.await(node, this::checkComplete);
        }
    }

    /** Lets {@link SlowWrites} delay the syncs of the nodes. Call it before their start. */
    void prepareSlowSyncs(Contestant contestant) throws IOException, InterruptedException {
        for (int i = 0; i < nodes.size(); i++) {
            nodes.set(
                    i,
                    Brokers.create(
                            contestant,
                            SlowWrites.prepareSyncs(nodes.get(i).target().settings())));
        }
    }

    /** Changes the settings of a node that is stopped. */
    void change(Contestant contestant, int index, UnaryOperator<TargetSettings> change) {
        nodes.set(
                index,
                Brokers.create(
                        contestant, change.apply(nodes.get(index).target().settings())));
    }

    private void checkComplete(BrokerClient client) {
        if (client.brokers().size() < nodes.size()) {
            throw new IllegalStateException("not all brokers have joined yet");
        }
    }

    List<Target> nodes() {
        return nodes.stream().map(Brokers.Started::target).toList();
    }

    List<Long> pids() {
        return nodes().stream().map(Target::pid).toList();
    }

    @Override
    public void close() throws IOException {
        for (Brokers.Started node : nodes) {
            node.close();
        }
    }
}
