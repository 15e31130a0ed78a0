package io.ottla.bench.compare;

import io.ottla.bench.load.BrokerClient;
import io.ottla.compat.Installation;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
    private static final Duration FORMATTED_WITHIN = Duration.ofMinutes(3);

    private final List<Brokers.Started> nodes;

    private Cluster(List<Brokers.Started> nodes) {
        this.nodes = nodes;
    }

    /** Creates the nodes with new folders below {@code parent}, and does not start them. */
    static Cluster create(TargetKind kind, Path parent) throws IOException {
        return create(kind, parent, SIZE);
    }

    static Cluster create(TargetKind kind, Path parent, int size) throws IOException {
        return create(kind, parent, size, Map.of());
    }

    /** @param more further settings of each node */
    static Cluster create(TargetKind kind, Path parent, int size, Map<String, String> more) throws IOException {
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
            String client = "PLAINTEXT://" + node.host() + ":" + node.port();
            TargetSettings settings = node.with("controller.quorum.voters", voters)
                    .with("listeners", client + ",CONTROLLER://" + controller(node))
                    .with("log.dirs", node.dataFolder().toString());
            if (kind == TargetKind.OTTLA) {
                format(settings);
            }
            nodes.add(new Brokers.Started(kind.create(settings), settings.workFolder()));
        }
        return new Cluster(nodes);
    }

    private static String controller(TargetSettings node) {
        return node.host() + ":" + node.controllerPort();
    }

    /** Formats the folder of an Ottla node. {@link Target#launch} formats the folder of a Kafka node. */
    private static void format(TargetSettings settings) throws IOException {
        List<String> lines = settings.properties().entrySet().stream()
                .map(property -> property.getKey() + "=" + property.getValue())
                .toList();
        Path properties = Files.write(settings.workFolder().resolve("format.properties"), lines);
        List<String> command = List.of(
                "env",
                "OTTLA_JAVA_HOME=" + System.getProperty("java.home"),
                "sh",
                Installation.ottlaHome().resolve("bin/ottla").toString(),
                "format",
                "--cluster-id",
                CLUSTER_ID,
                "--config",
                properties.toString());
        ToolResult result = ToolProcess.run(command, null, FORMATTED_WITHIN);
        if (result.exitCode() != 0) {
            throw new IOException("cannot format a data folder: " + result);
        }
    }

    /** Starts all nodes, and waits until each of them lists all brokers. */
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

    @Override
    public void close() throws IOException {
        for (Brokers.Started node : nodes) {
            node.close();
        }
    }
}
