package io.ottla.compat.cluster;

import io.ottla.compat.TemporaryFolder;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.NodeSecurity;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/**
 * A cluster for tests of joining nodes. It begins with one node, which is a broker and a controller. Further nodes find
 * the cluster by {@code controller.quorum.bootstrap.servers}. Node ids begin with 1.
 */
final class GrowingCluster implements AutoCloseable {
    private static final Duration FORMATTED_WITHIN = Duration.ofMinutes(3);

    private final Path folder;
    private final Map<String, String> settings;
    private final String clusterId = Uuid.randomUuid().toString();
    private final List<Target> nodes = new ArrayList<>();

    /**
     * The settings of all controllers, also of those that join later. Every node knows their addresses. A removed voter
     * needs them to find the other controllers.
     */
    private final List<TargetSettings> controllers;

    private GrowingCluster(Path folder, Map<String, String> settings, int controllers) {
        this.folder = folder;
        this.settings = settings;
        this.controllers =
                IntStream.rangeClosed(1, controllers).mapToObj(this::plain).toList();
    }

    private TargetSettings plain(int id) {
        return TargetSettings.in(folder.resolve("node-" + id)).with("node.id", Integer.toString(id));
    }

    /**
     * Formats and starts the first node.
     *
     * @param settings more settings for all nodes
     * @param controllers how many of the first nodes will be controllers
     */
    static GrowingCluster found(Path folder, TargetKind kind, Map<String, String> settings, int controllers) {
        GrowingCluster cluster = new GrowingCluster(folder, settings, controllers);
        cluster.add(kind, "broker,controller", "--standalone");
        return cluster;
    }

    /** Starts a node that is a broker alone, and waits until it serves. */
    Target joinBroker(TargetKind kind) {
        return add(kind, "broker");
    }

    /** Starts a broker and controller, and waits until it serves. It is no voter yet. */
    Target joinController(TargetKind kind) {
        return add(kind, "broker,controller", "--no-initial-controllers");
    }

    private Target add(TargetKind kind, String roles, String... formatOptions) {
        int id = nodes.size() + 1;
        TargetSettings own = id <= controllers.size() ? controllers.get(id - 1) : plain(id);
        boolean isController = roles.contains("controller");
        String clients = "PLAINTEXT://" + own.host() + ":" + own.port();
        own = own.with("process.roles", roles)
                .with("listeners", isController ? clients + ",CONTROLLER://" + controller(own) : clients)
                .with("controller.listener.names", "CONTROLLER")
                .with("controller.quorum.voters", "")
                .with(
                        "controller.quorum.bootstrap.servers",
                        controllers.stream().map(GrowingCluster::controller).collect(Collectors.joining(",")));
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            own = own.with(setting.getKey(), setting.getValue());
        }
        format(kind, own, formatOptions);
        Target node = kind.create(own);
        nodes.add(node);
        try {
            node.start();
            return node;
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /** Stops a broker of Ottla that is no controller, and starts it on a newly formatted folder. */
    void replaceDisk(Target broker) {
        broker.stop();
        TemporaryFolder.delete(broker.settings().dataFolder());
        format(TargetKind.OTTLA, broker.settings());
        broker.start();
    }

    /** The address of a node's controller. */
    static String controller(TargetSettings node) {
        return node.host() + ":" + node.controllerPort();
    }

    /** The file with all settings of the node. */
    static Path properties(Target node) {
        return node.settings().workFolder().resolve("format.properties");
    }

    private void format(TargetKind kind, TargetSettings node, String... options) {
        List<String> lines = new ArrayList<>();
        node.properties().forEach((key, value) -> lines.add(key + "=" + value));
        lines.add("log.dirs=" + node.dataFolder());
        Path properties = node.workFolder().resolve("format.properties");
        try {
            Files.createDirectories(node.workFolder());
            Files.write(properties, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        List<String> arguments =
                new ArrayList<>(List.of("format", "--cluster-id", clusterId, "--config", properties.toString()));
        arguments.addAll(List.of(options));
        Founding tool = kind == TargetKind.OTTLA ? Founding.BY_OTTLA : Founding.BY_KAFKA;
        ToolResult result = ToolProcess.run(tool.command(arguments), null, FORMATTED_WITHIN);
        if (result.exitCode() != 0) {
            throw new AssertionError("cannot format: " + result);
        }
    }

    /** All nodes, in the order of their ids. */
    List<Target> nodes() {
        return List.copyOf(nodes);
    }

    /** The addresses of all nodes for clients. */
    String bootstrap() {
        return nodes.stream().map(Target::bootstrap).collect(Collectors.joining(","));
    }

    /** The settings by which a client connects to the cluster. */
    Map<String, Object> connection() {
        return NodeSecurity.NONE.client(bootstrap());
    }

    @Override
    public void close() {
        nodes.forEach(Target::close);
    }
}
