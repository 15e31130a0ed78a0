package io.ottla.broker.cluster;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.node.format.FirstVoters;
import io.ottla.broker.node.format.InitialController;
import io.ottla.testkit.FreePorts;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** For tests: three voters of one metadata quorum, in this JVM. A test can also {@linkplain #keepOne keep only one}. */
final class ThreeNodes implements AutoCloseable {
    private static final long POLL_MS = 20;

    /** The nodes that have not been stopped. */
    final List<ClusterNode> nodes = new ArrayList<>();

    /** More settings for all nodes. They override the settings of {@link #configure}. */
    final Map<String, String> more = new LinkedHashMap<>();

    /** The source of the list of voters: the nodes' settings, or the metadata log. */
    enum Voters {
        STATIC,
        DYNAMIC
    }

    ThreeNodes(Path folder) {
        for (int id = 1; id <= 3; id++) {
            nodes.add(new ClusterNode(id, FreePorts.pick(), folder.resolve("node-" + id)));
        }
    }

    /** Keeps only the first node. Called before {@link #configure}. */
    ClusterNode keepOne() {
        nodes.subList(1, nodes.size()).clear();
        return nodes.getFirst();
    }

    /**
     * Writes the settings of the nodes.
     *
     * @param clientListener such as {@code PLAINTEXT://127.0.0.1:0}; empty if the nodes are only controllers
     */
    void configure(Voters voters, String roles, String clientListener) throws IOException {
        for (ClusterNode node : nodes) {
            String controllerListener = "CONTROLLER://127.0.0.1:" + node.controllerPort;
            Map<String, String> settings = new LinkedHashMap<>(quorum(voters));
            settings.put("process.roles", roles);
            settings.put(
                    "listeners",
                    clientListener.isEmpty() ? controllerListener : clientListener + "," + controllerListener);
            settings.putAll(more);
            node.configure(settings);
        }
    }

    /** Configures the nodes, formats their folders, and starts all nodes together. */
    void start(Voters voters, String roles, String clientListener) throws Exception {
        configure(voters, roles, clientListener);
        for (ClusterNode node : nodes) {
            node.format(voters == Voters.STATIC ? new FirstVoters.BySettings() : new FirstVoters.Listed(listed()));
        }
        startAll(ClusterNode::start);
    }

    /** Starts the configured nodes together. The start of a broker waits until the quorum has a leader. */
    void startAll(Consumer<ClusterNode> start) throws Exception {
        List<CompletableFuture<Void>> starts = nodes.stream()
                .map(node -> CompletableFuture.runAsync(() -> start.accept(node)))
                .toList();
        CompletableFuture.allOf(starts.toArray(CompletableFuture[]::new)).get();
    }

    /** Starts another broker, which has no vote. It finds the cluster by the addresses of the three controllers. */
    ClusterNode join(int id, Path folder) throws Exception {
        Map<String, String> settings = new LinkedHashMap<>(quorum(Voters.DYNAMIC));
        settings.put("process.roles", "broker");
        settings.put("listeners", "PLAINTEXT://127.0.0.1:0");
        ClusterNode node = new ClusterNode(id, 0, folder);
        node.configure(settings);
        node.format(new FirstVoters.BySettings());
        node.start();
        return node;
    }

    private Map<String, String> quorum(Voters voters) {
        return switch (voters) {
            case STATIC ->
                Map.of("controller.quorum.voters", join(node -> node.id + "@127.0.0.1:" + node.controllerPort));
            case DYNAMIC ->
                Map.of("controller.quorum.bootstrap.servers", join(node -> "127.0.0.1:" + node.controllerPort));
        };
    }

    private String join(Function<ClusterNode, String> entry) {
        return nodes.stream().map(entry).collect(Collectors.joining(","));
    }

    private List<InitialController> listed() {
        return nodes.stream()
                .map(node -> new InitialController(
                        node.id, new Endpoint("127.0.0.1", node.controllerPort), new Uuid(node.id, node.id)))
                .toList();
    }

    /** Waits until all nodes agree on a leader. */
    ClusterNode waitForLeader() throws Exception {
        while (true) {
            List<Integer> named = new ArrayList<>();
            for (ClusterNode node : nodes) {
                named.add(node.leaderId());
            }
            for (ClusterNode node : nodes) {
                if (named.stream().allMatch(id -> id == node.id)) {
                    return node;
                }
            }
            Thread.sleep(POLL_MS);
        }
    }

    void stop(ClusterNode node) {
        nodes.remove(node);
        node.close();
    }

    @Override
    public void close() {
        nodes.forEach(ClusterNode::close);
    }
}
