package io.ottla.broker.cli;

import io.ottla.broker.cli.certificate.CertificateFolder;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.console.action.Writes;
import io.ottla.storage.disk.ClosedPaths;
import io.ottla.storage.disk.FileDisk;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The cluster that {@code ottla cluster} runs on this machine. Each node is broker and controller, and has a process of
 * its own. Used by one thread, except for {@link #stop} and {@link #isStopping}, which any thread may call.
 */
final class LocalCluster {
    static final String METRICS = "ottla.metrics.listener";
    static final String CONSOLE = "ottla.console.listener";
    static final String REPLACE_LOST = "--replace-lost";
    static final int NODES_MAX = 9;

    private static final int PORT_MAX = 65_535;
    private static final int LOOK_MS = 10;

    /** The time for which the certificates are valid: longer than any trial. */
    private static final Duration VALID = Duration.ofDays(3650);

    private final List<LocalNode> nodes = new ArrayList<>();
    /** The port of the first node for each wanted HTTP listener, by its key. */
    private final Map<String, Integer> firstPorts;

    /** Empty if all connections are plain. */
    private final Optional<CertificateFolder> certificates;

    private final Path folder;
    private boolean allowsChanges;
    private volatile boolean isStopping;

    /** Opens when the processes that are being started exist, so that {@link #stop} finds them all. */
    private volatile CountDownLatch launchEnded = new CountDownLatch(0);

    /**
     * Prepares the nodes.
     *
     * @param folder holds a folder for each node, which may have data of an earlier start
     * @param firstPort the port of the first node. For example, three nodes from 9092 on serve clients at 9092 to 9094.
     *     Their controllers use 9095 to 9097
     * @param firstPorts the first node's ports for keys such as {@link #METRICS}. The other nodes take the ports
     *     after them. Without a port, the nodes do not serve that
     * @param isSecure whether all connections use TLS, with certificates in {@code folder}
     */
    LocalCluster(
            int count, int firstPort, Map<String, Integer> firstPorts, Path folder, Path launcher, boolean isSecure) {
        this.firstPorts = firstPorts;
        this.certificates =
                isSecure ? Optional.of(new CertificateFolder(folder.resolve("certificates"))) : Optional.empty();
        this.folder = folder;
        for (int id = 1; id <= count; id++) {
            nodes.add(new LocalNode(id, firstPort + id - 1, folder.resolve("node-" + id), launcher));
        }
    }

    /** Finds free ports in a row for {@code count} nodes, two for each. The search begins at {@code from}. */
    static int freePorts(int from, int count) {
        for (int first = from; first + 2 * count <= PORT_MAX; first += 2 * count) {
            if (takenPort(first, 2 * count).isEmpty()) {
                return first;
            }
        }
        throw new SettingsException("there are no " + 2 * count + " free ports in a row from " + from + " on");
    }

    /**
     * Checks the {@code count} ports that an option names by the first one.
     *
     * @throws SettingsException when a node could not use its ports
     */
    static void checkPorts(String option, int first, int count) {
        if (first < 1 || first > PORT_MAX - count + 1) {
            throw new SettingsException(option + " " + first + " is wrong: ports go from 1 to " + PORT_MAX
                    + ", and the nodes need " + count + " in a row");
        }
        takenPort(first, count).ifPresent(port -> {
            throw new SettingsException("port " + port + " is in use, and the nodes need all ports from " + first
                    + " to " + (first + count - 1) + "; choose another first port with " + option);
        });
    }

    /** Returns the lowest port in use among {@code count} ports in a row; empty if all are free. */
    static OptionalInt takenPort(int first, int count) {
        return IntStream.range(first, first + count)
                .filter(port -> !isFree(port))
                .findFirst();
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }

    /**
     * Starts those of the {@code wanted} nodes that do not run, and waits until they serve clients. Returns a message
     * about the first node that fails; empty if all serve.
     */
    Optional<String> start(List<LocalNode> wanted) throws IOException, InterruptedException {
        List<LocalNode> starting = launch(wanted);
        // A node may wait for another one that has ended. So all are watched at once.
        while (!starting.isEmpty()) {
            starting.getFirst().process().waitFor(LOOK_MS, TimeUnit.MILLISECONDS);
            for (LocalNode node : List.copyOf(starting)) {
                Optional<String> failure = node.failure();
                if (failure.isPresent()) {
                    return Optional.of(
                            "node " + node.id() + " did not start: " + failure.get() + "; its log is " + node.log());
                }
                if (node.isReady()) {
                    starting.remove(node);
                }
            }
        }
        return isStopping ? Optional.of("the cluster is stopping") : Optional.empty();
    }

    /** Starts processes, and returns their nodes. Starts none after {@link #stop}, since nothing would end them. */
    private List<LocalNode> launch(List<LocalNode> wanted) throws IOException {
        List<LocalNode> launched = new ArrayList<>();
        launchEnded = new CountDownLatch(1);
        try {
            for (LocalNode node : wanted) {
                if (!node.isAlive() && !isStopping) {
                    node.start();
                    launched.add(node);
                }
            }
        } finally {
            launchEnded.countDown();
        }
        return launched;
    }

    /** Stops all nodes, and waits for their end. */
    void stop() throws InterruptedException {
        isStopping = true;
        launchEnded.await();
        nodes.stream().filter(LocalNode::isAlive).map(LocalNode::process).forEach(Process::destroy);
        nodes.forEach(LocalNode::awaitEnd);
    }

    List<LocalNode> nodes() {
        return nodes;
    }

    /** True if {@link #stop} was called. The end of a node is then expected. */
    boolean isStopping() {
        return isStopping;
    }

    Path folder() {
        return folder;
    }

    /** The settings that clients need; empty if they need none. */
    Optional<Path> clientSettings() {
        return certificates.map(each -> each.clientSettings("client"));
    }

    /** Switches all changes on in the nodes' consoles. Called before {@link #prepare}. */
    void allowChanges() {
        allowsChanges = true;
    }

    /** The address of a node's console, for a browser; empty if the nodes serve none. */
    Optional<String> console(LocalNode node) {
        return Optional.ofNullable(firstPorts.get(CONSOLE)).map(first -> urlAfter(first, node));
    }

    /** The value of {@code schema.registry.url} for clients; empty if the nodes serve no registry. */
    Optional<String> schemaRegistryUrl() {
        return Optional.ofNullable(firstPorts.get(SchemasOption.KEY))
                .map(first -> nodes.stream().map(node -> urlAfter(first, node)).collect(Collectors.joining(",")));
    }

    private String urlAfter(int firstPort, LocalNode node) {
        return (certificates.isPresent() ? "https://" : "http://") + addressAfter(firstPort, node);
    }

    /** The addresses for clients, as {@code bootstrap.servers} takes them. */
    String addresses() {
        return nodes.stream().map(LocalNode::address).collect(Collectors.joining(","));
    }

    /**
     * Writes the settings of the nodes.
     *
     * @param replacesLost whether a node may lack its data while the others have theirs
     * @return the nodes whose data folders still have to be formatted
     * @throws SettingsException when the nodes run already, lost data cannot be replaced, or the folder holds a cluster
     *     of another size or a single broker
     */
    List<LocalNode> prepare(boolean replacesLost) throws IOException {
        FolderKinds.checkForCluster(folder);
        refuseIfRunning();
        List<LocalNode> empty =
                nodes.stream().filter(node -> !node.isFormatted()).toList();
        if (!empty.isEmpty() && empty.size() < nodes.size()) {
            checkReplaceable(empty, replacesLost);
        }
        if (Files.exists(folder.resolve("node-" + (nodes.size() + 1)))) {
            throw new SettingsException(folder + " holds a cluster of more than " + nodes.size()
                    + " nodes; start all of them, or give another folder by --data");
        }
        ClosedPaths.createPrivateFolders(folder);
        if (certificates.isPresent() && !certificates.get().exists()) {
            certificates.get().make(List.of("localhost", "127.0.0.1", "::1"), List.of("client"), VALID, false);
        }
        for (LocalNode node : nodes) {
            FileDisk.forThisSystem().createFolders(node.data());
            // The log lies beside the data. The cluster's folder may have other uses, and so keeps its rights.
            ClosedPaths.closeToOthers(node.data().getParent());
            Files.writeString(node.settings(), settingsOf(node), StandardCharsets.UTF_8);
        }
        return empty;
    }

    private void checkReplaceable(List<LocalNode> lost, boolean replacesLost) {
        String problem = lost.getFirst().data() + " is missing, but other nodes have their data; ";
        if (nodes.stream().noneMatch(node -> node.formerClusterSize() == nodes.size())) {
            throw new SettingsException(
                    problem + "start as many nodes as before, or begin a new cluster in another folder by --data");
        }
        if (!replacesLost) {
            throw new SettingsException(problem + "restore this log directory, or give " + REPLACE_LOST
                    + " to fill a new one from the other nodes");
        }
    }

    /** Refuses a second start, which would overwrite the settings of the running nodes and rename their log files. */
    private void refuseIfRunning() throws IOException {
        for (LocalNode node : nodes) {
            if (node.hasDataInUse()) {
                throw new SettingsException(
                        "the cluster in " + folder + " is running; stop it, or give another folder by"
                                + " --data. This command lists its processes: pgrep -fa " + folder.resolve("node-"));
            }
        }
    }

    private String settingsOf(LocalNode node) {
        String voters = nodes.stream()
                .map(other -> other.id() + "@localhost:" + controllerPort(other))
                .collect(Collectors.joining(","));
        return """
            # Written by 'ottla cluster' at each start.
            node.id=%s
            process.roles=broker,controller
            listeners=%s://%s,CONTROLLER://localhost:%s
            controller.listener.names=CONTROLLER
            controller.quorum.voters=%s
            controller.quorum.auto.join.enable=true
            log.dirs=%s
            """.formatted(
                                node.id(),
                                certificates.isPresent() ? "SSL" : "PLAINTEXT",
                                node.address(),
                                controllerPort(node),
                                voters,
                                escaped(node.data().toAbsolutePath()))
                + firstPorts.entrySet().stream()
                        .map(first -> first.getKey() + "=" + addressAfter(first.getValue(), node) + "\n")
                        .collect(Collectors.joining())
                + (allowsChanges ? Writes.KEY + "=all\n" : "")
                + certificates.map(LocalCluster::encryption).orElse("");
    }

    private static String encryption(CertificateFolder certificates) {
        return """
            listener.security.protocol.map=SSL:SSL,CONTROLLER:SSL
            security.inter.broker.protocol=SSL
            """ + certificates.tlsSettings();
    }

    private static String addressAfter(int firstPort, LocalNode node) {
        return "localhost:" + (firstPort + node.id() - 1);
    }

    private int controllerPort(LocalNode node) {
        return node.port() + nodes.size();
    }

    /** The path as text of a properties file, where a backslash must be doubled. */
    private static String escaped(Path path) {
        return path.toString().replace("\\", "\\\\");
    }
}
