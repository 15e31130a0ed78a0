package io.ottla.broker.cli;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.cluster.TestedCluster;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.PropertiesFile;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.config.TestListener;
import io.ottla.broker.node.NodeConfigs;
import io.ottla.broker.part.machine.Modules;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.controller.decide.Ids;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * The command {@code ottla cluster}. It starts several nodes on this machine, and stops them at Ctrl-C. It starts each
 * node by the script {@code bin/ottla}. The system property {@code ottla.launcher} has the path of this script.
 */
final class ClusterProgram extends Command {
    private static final int USUAL_NODES = 3;
    private static final int NODES_WITH_A_SPARE = 3;
    private static final int USUAL_PORT = 9092;
    private static final int PORT_MAX = 65_535;

    private static final Option<Integer> NODES =
            Option.integer("--nodes", "N", "The number of nodes, from 1 to 9; 3 by default.");
    private static final Option<Integer> PORT = Option.integer(
            "--port",
            "PORT",
            "The port of the first node. The other nodes take the next ports, and the controllers those after"
                    + " them. By default, the first free ones from 9092 on.");
    private static final Option<Path> DATA =
            Option.path("--data", "DIR", "The folder for settings, logs and data; ./cluster by default.");
    private static final Option<Integer> METRICS = Option.integer(
            "--metrics",
            "PORT",
            "Serves the metrics of the first node at this port, and those of the others at the ports after it.");
    private static final Option<Integer> CONSOLE =
            ConsoleOption.of("Serves a console at each node, from port 9405 or from this port on.");
    private static final Option<Integer> SCHEMAS =
            SchemasOption.of("Serves a schema registry at each node, from port 8081 or from this port on.");
    private static final Option<Integer> TEST = Option.integer(
            "--test",
            "PORT",
            "Serves the control for tests at this port, without any login. All nodes then run in this process.");
    private static final Option<Boolean> SECURE = Option.flag(
            "--secure",
            "Uses TLS for all connections, and lets in only clients with a certificate. Makes the"
                    + " certificates at the first start, and tells where the settings for clients are.");
    private static final Option<Boolean> REPLACE_LOST = Option.flag(
            LocalCluster.REPLACE_LOST,
            "Gives a new log directory to each node that has lost its own, and fills it from the other"
                    + " nodes. One node must still have its data.");

    private final Path launcher;
    private final InputStream in;

    /**
     * True once the cluster is ready, and false again if the program fails later. The shutdown hook reads it to choose
     * the exit code.
     */
    private volatile boolean isServing;

    /** The port in use that has kept the cluster from its default ports. */
    private OptionalInt avoidedPort = OptionalInt.empty();

    ClusterProgram(PrintStream out, PrintStream err) {
        this(launcher(), System.in, out, err);
    }

    ClusterProgram(Path launcher, InputStream in, PrintStream out, PrintStream err) {
        super(out, err);
        this.launcher = launcher;
        this.in = in;
    }

    @Override
    Usage usage(String name) {
        return new Usage(
                        "Starts a cluster of several nodes on this machine, each in a process of its own, and runs it until Ctrl-C.")
                .footer("%nExample:", "  ottla cluster --nodes 3 --port 19092 --data /tmp/trial")
                .with(NODES, PORT, DATA, METRICS, CONSOLE, ConsoleOption.writes(), SCHEMAS, TEST, SECURE, REPLACE_LOST);
    }

    /** Runs the cluster until the process gets a signal. Returns an exit code only if the cluster does not start. */
    @Override
    int execute(Arguments parsed) throws InterruptedException {
        try {
            LocalCluster cluster = cluster(parsed);
            if (parsed.has(ConsoleOption.writes())) {
                cluster.allowChanges();
            }
            boolean replacesLost = parsed.has(REPLACE_LOST);
            Optional<Integer> testPort = parsed.value(TEST);
            return testPort.isPresent()
                    ? serveTests(cluster, replacesLost, testPort.get())
                    : serve(cluster, replacesLost);
        } catch (IOException | BrokerStartException e) {
            return fail(ExitCode.FAILED, "cannot start the cluster: " + Program.reason(e));
        }
    }

    private LocalCluster cluster(Arguments parsed) {
        int count = parsed.value(NODES).orElse(USUAL_NODES);
        if (count < 1 || count > LocalCluster.NODES_MAX) {
            throw new SettingsException("--nodes " + count + " is not a number from 1 to " + LocalCluster.NODES_MAX);
        }
        Optional<Integer> given = parsed.value(PORT);
        avoidedPort = given.isPresent() ? OptionalInt.empty() : LocalCluster.takenPort(USUAL_PORT, 2 * count);
        int port = avoidedPort.isPresent() ? LocalCluster.freePorts(USUAL_PORT, count) : given.orElse(USUAL_PORT);
        LocalCluster.checkPorts("--port", port, 2 * count);
        Path folder = parsed.value(DATA).orElse(Path.of("cluster"));
        Map<String, Integer> firstPorts = new TreeMap<>();
        parsed.value(METRICS).ifPresent(first -> firstPorts.put(LocalCluster.METRICS, first));
        parsed.value(CONSOLE).ifPresent(first -> firstPorts.put(LocalCluster.CONSOLE, first));
        boolean isSecure = parsed.has(SECURE);
        parsed.value(SCHEMAS).ifPresent(first -> {
            LocalCluster.checkPorts(SchemasOption.NAME, first, count);
            firstPorts.put(SchemasOption.KEY, first);
        });
        if (isSecure && parsed.has(TEST)) {
            throw new SettingsException(TEST + " would let in clients without the certificates of " + SECURE
                    + "; use one of the two options");
        }
        return new LocalCluster(count, port, firstPorts, folder, launcher, isSecure);
    }

    private int serve(LocalCluster cluster, boolean replacesLost) throws IOException, InterruptedException {
        if (cluster.schemaRegistryUrl().isPresent()) {
            // The nodes would do it too, but tell of it only in their logs.
            Modules.build("schemas");
        }
        Instant since = Instant.now();
        List<LocalNode> empty = cluster.prepare(replacesLost);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(cluster), "stop"));
        if (!format(empty, cluster) || !start(cluster, cluster.nodes())) {
            return ExitCode.FAILED;
        }
        isServing = true;
        sayReady(cluster, since, Optional.empty());
        cluster.clientSettings()
                .ifPresent(settings -> output.say("Clients need the settings in " + settings
                        + ", as in: ottla topics --bootstrap-server " + cluster.addresses() + " --command-config "
                        + settings + " --list"));
        cluster.nodes().forEach(node -> introduce(node, cluster));
        output.say("Logs and data are in " + cluster.folder() + "." + hintToKill(cluster) + " Ctrl-C stops all.");
        try {
            restartOnEnter(cluster);
        } finally {
            isServing = false;
        }
        return ExitCode.OK;
    }

    /** Spares the first node, which commands ask by default. A smaller cluster would lose its majority. */
    private static String hintToKill(LocalCluster cluster) {
        return cluster.nodes().size() < NODES_WITH_A_SPARE
                ? ""
                : " To see a node fail: kill -9 "
                        + cluster.nodes().getLast().process().pid() + ".";
    }

    private int serveTests(LocalCluster cluster, boolean replacesLost, int port)
            throws IOException, InterruptedException {
        if (port < 1 || port > PORT_MAX) {
            throw new SettingsException(TEST + " " + port + " is wrong: ports go from 1 to " + PORT_MAX);
        }
        Instant since = Instant.now();
        if (!format(cluster.prepare(replacesLost), cluster)) {
            return ExitCode.FAILED;
        }
        String address = "localhost:" + port;
        List<NodeConfig> settings = cluster.nodes().stream()
                .map(node -> NodeConfigs.builder(PropertiesFile.read(node.settings()))
                        .set(TestListener.KEY, address)
                        .build())
                .toList();
        QueuedOutput.useForStreams(false);
        TestedCluster nodes = new TestedCluster(settings, Main.EmbeddedBroker::giveUp);
        Runnable stop = () -> {
            nodes.close();
            endAfterSignal();
        };
        Runtime.getRuntime().addShutdownHook(new Thread(stop, "stop"));
        sayReady(cluster, since, Optional.of("http://" + address));
        output.say(
                "Tests control it at http://" + address + ". Data is in " + cluster.folder() + ". Ctrl-C stops all.");
        Thread.currentThread().join();
        return ExitCode.OK;
    }

    private void sayReady(LocalCluster cluster, Instant since, Optional<String> testControl) {
        output.say("The cluster is ready after "
                + Duration.between(since, Instant.now()).toMillis() + " ms. Clients reach it at "
                + cluster.addresses());
        avoidedPort.ifPresent(port -> output.say("Port " + port
                + " is in use, perhaps by another broker, so this cluster has other ports. To reach it, give each tool"
                + " --bootstrap-server " + cluster.addresses()));
        cluster.schemaRegistryUrl().ifPresent(url -> output.say("Its schema registry is at " + url));
        output.json(() -> new JsonObject()
                .put("bootstrapServer", cluster.addresses())
                .put("schemaRegistryUrl", cluster.schemaRegistryUrl().orElse(null))
                .put("testControl", testControl.orElse(null))
                .put(
                        "commandConfig",
                        cluster.clientSettings().map(Object::toString).orElse(null))
                .put(
                        "nodes",
                        cluster.nodes(),
                        node -> new JsonObject()
                                .put("id", node.id())
                                .put("address", node.address().toString())
                                .put(
                                        "process",
                                        node.process() != null
                                                ? node.process().pid()
                                                : ProcessHandle.current().pid())));
    }

    /** Starts nodes, and tells if all of them serve. */
    private boolean start(LocalCluster cluster, List<LocalNode> nodes) throws IOException, InterruptedException {
        Optional<String> failure = cluster.start(nodes);
        // Ctrl-C during the start ends the nodes. That is not reported as their failure.
        if (failure.isPresent() && !cluster.isStopping()) {
            complain(failure.get());
        }
        return failure.isEmpty();
    }

    /** Formats the {@code empty} nodes for the cluster of the other nodes, or else for a new cluster. */
    private boolean format(List<LocalNode> empty, LocalCluster cluster) {
        List<LocalNode> kept =
                cluster.nodes().stream().filter(LocalNode::isFormatted).toList();
        String clusterId = kept.isEmpty()
                ? Ids.random(new SecureRandom()).toString()
                : kept.getFirst().clusterId();
        FormatProgram format = new FormatProgram(new PrintStream(OutputStream.nullOutputStream()), err);
        return empty.stream()
                .map(node -> List.of(
                        "format",
                        "--cluster-id",
                        clusterId,
                        "--config",
                        node.settings().toString()))
                .allMatch(arguments -> format.run(arguments.toArray(String[]::new)) == ExitCode.OK);
    }

    /** Prints a node's address and process id. Prints another line when the node ends. */
    private void introduce(LocalNode node, LocalCluster cluster) {
        output.say("  node " + node.id() + " at " + node.address()
                + cluster.console(node).map(at -> ", console at " + at).orElse("") + ", process "
                + node.process().pid());
        var unused = node.process().onExit().thenRun(() -> {
            if (!cluster.isStopping()) {
                output.say("Node " + node.id() + " has ended. Press Enter to start it again.");
            }
        });
    }

    private void restartOnEnter(LocalCluster cluster) throws IOException, InterruptedException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(in, Charset.defaultCharset()));
        while (lines.readLine() != null) {
            List<LocalNode> missing =
                    cluster.nodes().stream().filter(node -> !node.isAlive()).toList();
            start(cluster, missing);
            missing.stream().filter(LocalNode::isAlive).forEach(node -> introduce(node, cluster));
        }
        // The input has ended, so Enter can no longer restart a node. The cluster runs until a signal.
        Thread.currentThread().join();
    }

    private void stop(LocalCluster cluster) {
        try {
            cluster.stop();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (isServing) {
            endAfterSignal();
        }
    }

    private void endAfterSignal() {
        output.say("The cluster has stopped");
        // Otherwise the process would exit with the signal's number.
        QueuedOutput.flushAndHalt(ExitCode.OK);
    }
}
