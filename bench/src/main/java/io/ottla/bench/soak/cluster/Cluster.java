package io.ottla.bench.soak.cluster;

import io.ottla.bench.aged.AgedSize;
import io.ottla.bench.aged.AgedTopics;
import io.ottla.bench.aged.Aging;
import io.ottla.bench.soak.history.Event.Died;
import io.ottla.bench.soak.history.Event.OldRecordsChanged;
import io.ottla.bench.soak.history.Event.Remark;
import io.ottla.bench.soak.history.Event.Sampled;
import io.ottla.bench.soak.history.Recorder;
import io.ottla.compat.accidents.Patience;
import io.ottla.compat.accidents.SlowWrites;
import io.ottla.compat.process.BrokerNetwork;
import io.ottla.compat.process.ClusterBuilder;
import io.ottla.compat.process.Networks;
import io.ottla.compat.process.NodeSecurity;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.process.TlsSockets;
import io.ottla.testkit.SmallDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.Admin;

/** Three nodes with TLS, logins and ACLs. Each has all the {@link Means} that this machine offers. For use by one thread. */
public final class Cluster implements AutoCloseable {
    public static final List<Integer> IDS = List.of(1, 2, 3);

    private static final long DISK_BYTES = 256 << 20;

    private final Recorder recorder;
    private final Optional<AgedSize> aged;
    private final Set<Means> means = EnumSet.allOf(Means.class);
    private final List<Node> nodes = new CopyOnWriteArrayList<>();
    private final Thread atExit = new Thread(this::end, "end of the nodes");
    private volatile SecondSite secondSite;
    private ProcessCluster processes;
    private Optional<Aging> aging = Optional.empty();

    /** @param aged the size of the old records, if the nodes get any */
    public Cluster(Recorder recorder, Optional<AgedSize> aged) {
        this.aged = aged;
        this.recorder = recorder;
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /** Prepares the nodes in {@code folder}, and launches them. */
    public void found(Path folder, int steadyNode, int cores) throws IOException, InterruptedException {
        processes = describe(folder)
                .configure(node -> NodeSettings.addTo(node, node.nodeId() == steadyNode, cores))
                .create();
        if (!processes.fakeClocks()) {
            means.remove(Means.FAKETIME);
        }
        if (!processes.mountDisks(this::mountDisk)) {
            means.remove(Means.MOUNTS);
        }
        for (int id : IDS) {
            processes.configure(id, withSlowWrites(processes.node(id).settings()));
            Node node = new Node(id, processes);
            node.mountStore();
            nodes.add(node);
        }
        processes.format();
        nodes.forEach(Node::launch);
        secondSite = new SecondSite(folder.resolve("mirror"), clientSettings());
        processes.awaitReady(IDS);
    }

    /** Nodes in their own networks if this machine permits that, with certificates for their addresses. */
    private ClusterBuilder describe(Path folder) {
        ClusterBuilder cluster = ProcessCluster.in(folder);
        String[] hosts = {BrokerNetwork.LOOPBACK.address()};
        if (Networks.arePermitted()) {
            Networks networks = Networks.of(IDS.size());
            cluster.networks(networks);
            hosts = IDS.stream().map(id -> networks.ofNode(id).address()).toArray(String[]::new);
        } else {
            means.remove(Means.NAMESPACES);
        }
        return cluster.security(NodeSecurity.strictest(folder.resolve("certificates"), List.of(TargetKind.OTTLA), hosts)
                .withAcls());
    }

    /** Gives the nodes their old records, if they get any. They restart for that. */
    public void age(long seed) throws IOException, InterruptedException {
        if (aged.isEmpty()) {
            return;
        }
        List<Path> folders =
                nodes.stream().map(node -> node.process().dataFolder()).toList();
        AgedTopics topics = new AgedTopics(aged.get(), seed, System.currentTimeMillis());
        Aging past = new Aging(topics.all(), new Patience(Duration.ofMinutes(3)));
        try (Admin admin = Admin.create(clientSettings())) {
            past.create(admin, folders);
        }
        for (Node node : nodes) {
            node.stop();
        }
        past.write(folders);
        for (SmallDisk disk : processes.disks()) {
            disk.fillTo(AgedSize.FULL_PERCENT);
        }
        nodes.forEach(Node::launch);
        processes.awaitReady(IDS);
        aging = Optional.of(past);
    }

    /** Reads all old records, and notes the logs in which they have changed. */
    public void checkOldRecords() throws InterruptedException {
        if (aging.isPresent()) {
            aging.get()
                    .changedPartitions(clientSettings())
                    .forEach(log -> recorder.note(new OldRecordsChanged(log.toString())));
        }
    }

    private TargetSettings withSlowWrites(TargetSettings settings) throws InterruptedException {
        try {
            return SlowWrites.prepare(settings);
        } catch (IOException noCompiler) {
            means.remove(Means.COMPILER);
            return settings;
        }
    }

    private Optional<SmallDisk> mountDisk(Path folder) {
        try {
            return aged.isPresent()
                    ? SmallDisk.mountLarge(folder, aged.get().diskBytes() + DISK_BYTES)
                    : SmallDisk.mount(folder, DISK_BYTES);
        } catch (IOException missingProgram) {
            return Optional.empty();
        }
    }

    /** Returns a reason why the cluster is not yet healthy. Notes a node that has ended by itself, and starts it. */
    public Optional<String> trouble() {
        for (Node node : nodes) {
            if (!node.process().isRunning()) {
                recorder.note(new Died(node.id()));
                node.launch();
            }
        }
        return nodes.stream()
                .flatMap(node -> node.trouble().map(reason -> "node " + node.id() + ": " + reason).stream())
                .findFirst();
    }

    /**
     * Notes the gauges of each node.
     *
     * @param name a part of the name of the files with the details
     * @param steady the node that has no restarts in the second half
     */
    public void sample(String name, Node steady) {
        for (Node node : nodes) {
            try {
                Gauges.of(node.process(), node.settings().workFolder().resolve("memory-" + name + ".txt"))
                        .forEach((gauge, value) -> recorder.note(
                                new Sampled(node.id(), gauge, value, node == steady || !gauge.isOfProcess())));
            } catch (IOException e) {
                recorder.note(new Remark("no sample of node " + node.id() + ": " + e));
            }
        }
    }

    /** Writes the threads of the nodes that answer to files, which may show why the cluster is stuck. */
    public void dumpThreads() {
        for (Node node : nodes) {
            try {
                Files.writeString(
                        node.settings().workFolder().resolve("threads.txt"),
                        Gauges.ask(node.process(), "Thread.print"));
            } catch (IOException e) {
                recorder.note(new Remark("no threads of node " + node.id() + ": " + e));
            }
        }
    }

    /** The sum of a counter over all nodes and their starts; a lower bound. */
    public long total(String counter) {
        return nodes.stream().mapToLong(node -> node.total(counter)).sum();
    }

    public boolean has(Means needed) {
        return means.contains(needed);
    }

    public List<Node> nodes() {
        return List.copyOf(nodes);
    }

    /** Needs {@link Means#NAMESPACES}. */
    public Networks networks() {
        return processes.networks();
    }

    public Map<String, Object> clientSettings() {
        return processes.connection();
    }

    public List<HttpsPort> registries() throws IOException {
        return portsAt(HttpsPort.OF_REGISTRY);
    }

    public List<HttpsPort> restProxies() throws IOException {
        return portsAt(HttpsPort.OF_REST_PROXY);
    }

    private List<HttpsPort> portsAt(String key) throws IOException {
        Path authority = Path.of(clientSettings().get("ssl.truststore.location").toString());
        var tls = TlsSockets.contextTrusting(authority).getSocketFactory();
        return nodes.stream()
                .map(node -> new HttpsPort(node.settings().properties().get(key), tls))
                .toList();
    }

    public SecondSite secondSite() {
        return secondSite;
    }

    /** Also runs when the JVM is told to end, so that no fault starts a node again. */
    private void end() {
        try {
            if (secondSite != null) {
                secondSite.close();
            }
            for (Node node : nodes) {
                node.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(atExit);
        try {
            end();
        } finally {
            if (processes != null) {
                processes.close();
            }
        }
    }
}
