package io.ottla.bench.compare;

import io.ottla.bench.load.BrokerClient;
import io.ottla.compat.process.NodeSecurity;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A cluster of Kafka or Ottla, for benchmarks with replicated partitions. Each node is a broker and a
 * controller in a process of its own. {@link #close} ends the nodes and deletes their folders. For use by one thread.
 */
final class Cluster implements AutoCloseable {
    static final int SIZE = 3;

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
        List<TargetSettings> alone = new ArrayList<>();
        for (int id = 1; id <= size; id++) {
            alone.add(Brokers.settings(parent, more)
                    .with("node.id", Integer.toString(id))
                    .with("process.roles", "broker,controller")
                    .with("controller.listener.names", "CONTROLLER")
                    .with("min.insync.replicas", "2"));
        }
        String voters = alone.stream()
                .map(node -> node.properties().get("node.id") + "@" + controller(node))
                .collect(Collectors.joining(","));
        List<Brokers.Started> nodes = new ArrayList<>();
        for (TargetSettings node : alone) {
            String client = security.protocol() + "://" + node.host() + ":" + node.port();
            TargetSettings settings = security.secure(node)
                    .with("advertised.listeners", client)
                    .with("controller.quorum.voters", voters)
                    .with("listeners", client + ",CONTROLLER://" + controller(node))
                    .with("log.dirs", node.dataFolder().toString());
            format(contestant, settings, security);
            nodes.add(Brokers.create(contestant, settings));
        }
        return new Cluster(nodes);
    }

    private static String controller(TargetSettings node) {
        return node.host() + ":" + node.controllerPort();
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
