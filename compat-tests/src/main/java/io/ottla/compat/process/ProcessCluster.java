package io.ottla.compat.process;

import io.ottla.compat.TemporaryFolder;
import io.ottla.testkit.Await;
import io.ottla.testkit.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.RetriableException;

/**
 * A cluster whose nodes are processes of Ottla or Kafka. Node ids begin with 1. {@linkplain io.ottla.compat.process The
 * package} shows examples. For use by one thread.
 *
 * <pre>
 *   created ── format() ──► formatted ── start() ──► running ◄── start(ids) ──┐
 *   mountDisks(…)                                       │                     │
 *   fakeClocks()                                        └─ stop(ids) ──► some nodes are down
 *   configure(id, …)                                       kill(ids)     configure(id, …), replaceDisk(id)
 * </pre>
 *
 * <p>The cluster owns the processes, disks and networks of its nodes. {@link #close} removes them, and so does the end
 * of the JVM. The nodes' folders stay, with their {@code broker.log}.
 */
public final class ProcessCluster implements AutoCloseable {
    private static final Duration ELECTED_WITHIN = Duration.ofMinutes(4);

    /** A kind of disk, for example {@code folder -> SmallDisk.mount(folder, 256 << 20)}. */
    public interface Mount {
        /** Mounts a new disk in a node's folder. Returns empty if this machine forbids that. */
        Optional<SmallDisk> in(Path folder) throws IOException;
    }

    private final IntFunction<TargetSettings> settingsOfNewNode;
    private final ClusterFormat format;
    private final NodeSecurity security;
    private final Optional<Networks> networks;
    private final Map<Integer, SmallDisk> disks = new TreeMap<>();
    private final Map<Integer, Function<TargetSettings, Target>> programs = new HashMap<>();

    /** The thread {@link #killAtExit} reads this list too. Disks and networks have their own such threads. */
    private final List<Target> nodes = new CopyOnWriteArrayList<>();

    private final Thread killAtExit = new Thread(() -> nodes.forEach(Target::close), "kill-nodes");

    ProcessCluster(
            int size,
            IntFunction<TargetSettings> settingsOfNewNode,
            Function<TargetSettings, Target> program,
            ClusterFormat format,
            NodeSecurity security,
            Optional<Networks> networks) {
        this.settingsOfNewNode = settingsOfNewNode;
        this.format = format;
        this.security = security;
        this.networks = networks;
        while (nodes.size() < size) {
            add(program);
        }
        Runtime.getRuntime().addShutdownHook(killAtExit);
    }

    /** Describes a cluster of small nodes for tests, in the folders {@code node-1}, {@code node-2} and so on. */
    public static ClusterBuilder in(Path folder) {
        return new ClusterBuilder(id -> TargetSettings.in(folder.resolve("node-" + id)));
    }

    /** Describes a cluster of nodes that have these folders, ports and base settings, as a benchmark needs them. */
    public static ClusterBuilder of(List<TargetSettings> nodes) {
        return new ClusterBuilder(id -> nodes.get(id - 1)).size(nodes.size());
    }

    // The nodes

    public Target node(int id) {
        return nodes.get(id - 1);
    }

    /** All nodes, in the order of their ids. */
    public List<Target> nodes() {
        return List.copyOf(nodes);
    }

    public List<Integer> ids() {
        return IntStream.rangeClosed(1, nodes.size()).boxed().toList();
    }

    /** Replaces the settings of a node that is down, and with them its {@link Target}. The ports must stay the same. */
    public void configure(int id, TargetSettings settings) {
        if (node(id).isRunning()) {
            throw new IllegalStateException("node " + id + " is running; stop it before changing its settings");
        }
        nodes.set(id - 1, programs.get(id).apply(settings));
    }

    /** Formats and starts a node with the next id, and waits until it serves. */
    public Target join(TargetKind kind) {
        Target node = add(kind::create);
        format.applyTo(node);
        node.start();
        return node;
    }

    private Target add(Function<TargetSettings, Target> program) {
        int id = nodes.size() + 1;
        programs.put(id, program);
        nodes.add(program.apply(settingsOfNewNode.apply(id)));
        return node(id);
    }

    // Starts and stops

    /** Formats the log directories of all nodes. */
    public void format() {
        nodes.forEach(format::applyTo);
    }

    /** Formats the empty log directories of a node, with the same command and ids each time. */
    public void format(int id) {
        format.applyTo(node(id));
    }

    /** Starts all nodes, and waits until they serve. */
    public void start() {
        start(ids());
    }

    /** Starts nodes together, since one may need another for the quorum, and waits until they serve. */
    public void start(Collection<Integer> ids) {
        launch(ids);
        awaitReady(ids);
    }

    /** Starts nodes without waiting for them. */
    public void launch(Collection<Integer> ids) {
        ids.forEach(id -> node(id).launch());
    }

    public void awaitReady(Collection<Integer> ids) {
        ids.forEach(id -> node(id).awaitReady());
    }

    /** Stops nodes by SIGTERM, all at once, and waits for their end. */
    public void stop(Collection<Integer> ids) {
        processesOf(ids).forEach(ProcessHandle::destroy);
        ids.forEach(id -> node(id).stop());
    }

    /** Kills nodes by SIGKILL, all at once, and waits for their end. */
    public void kill(Collection<Integer> ids) {
        processesOf(ids).forEach(ProcessHandle::destroyForcibly);
        ids.forEach(id -> node(id).kill());
    }

    private List<ProcessHandle> processesOf(Collection<Integer> ids) {
        return ids.stream()
                .map(this::node)
                .filter(Target::isRunning)
                .flatMap(node -> ProcessHandle.of(node.pid()).stream())
                .toList();
    }

    /** Stops a node, and starts another program on its folder and ports. */
    public void restartAs(int id, Function<TargetSettings, Target> program) {
        node(id).stop();
        programs.put(id, program);
        configure(id, node(id).settings());
        node(id).start();
    }

    // Disks

    /** Does {@link #mountDisk} for each node. Returns false if this machine forbids that. */
    public boolean mountDisks(Mount mount) throws IOException {
        for (int id : ids()) {
            if (!mountDisk(id, mount)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Makes the log directory of an unformatted node a link to a disk of its own. Returns false if this machine forbids
     * that.
     */
    public boolean mountDisk(int id, Mount mount) throws IOException {
        if (!mountSpareDisk(id, mount)) {
            return false;
        }
        Files.createSymbolicLink(
                node(id).dataFolder(), Files.createDirectory(disk(id).folder().resolve("data")));
        return true;
    }

    /** Like {@link #mountDisk}, but leaves the disk empty. The caller decides what the node stores there. */
    public boolean mountSpareDisk(int id, Mount mount) throws IOException {
        Optional<SmallDisk> disk =
                mount.in(Files.createDirectories(node(id).settings().workFolder()));
        disk.ifPresent(mounted -> disks.put(id, mounted));
        return disk.isPresent();
    }

    public SmallDisk disk(int id) {
        SmallDisk disk = disks.get(id);
        if (disk == null) {
            throw new IllegalStateException("node " + id + " has no disk of its own");
        }
        return disk;
    }

    /** The disks of the nodes that have one, in the order of the ids. */
    public List<SmallDisk> disks() {
        return List.copyOf(disks.values());
    }

    /** Deletes the log directory of a node that is down, and formats a new one. */
    public void replaceDisk(int id) throws IOException {
        Path logDirectory = node(id).dataFolder().toRealPath();
        TemporaryFolder.delete(logDirectory);
        if (Files.isSymbolicLink(node(id).dataFolder())) {
            Files.createDirectory(logDirectory);
        }
        format(id);
    }

    // Networks and clocks

    /** The networks that {@link ClusterBuilder#networks} has set. */
    public Networks networks() {
        return networks.orElseThrow(() -> new IllegalStateException("the nodes have no networks of their own"));
    }

    /** Tells if libfaketime is installed, which {@link #fakeClocks} needs. */
    public static boolean canFakeClocks() throws IOException {
        return FakeClock.isInstalled();
    }

    /** Gives each node a clock that {@link #setClock} can change. Returns false if this machine cannot do that. */
    public boolean fakeClocks() throws IOException {
        if (!canFakeClocks()) {
            return false;
        }
        for (int id : ids()) {
            configure(id, FakeClock.prepare(node(id).settings()));
        }
        return true;
    }

    /** Sets the time of day of a node ahead of the real time. A running node follows within a second. */
    public void setClock(int id, Duration ahead) throws IOException {
        FakeClock.set(node(id).settings(), ahead);
    }

    // Clients

    /** The addresses of all nodes, as {@code bootstrap.servers} takes them. */
    public String bootstrap() {
        return nodes.stream().map(Target::bootstrap).collect(Collectors.joining(","));
    }

    public NodeSecurity security() {
        return security;
    }

    /** The settings by which a client connects to the cluster. */
    public Map<String, Object> connection() {
        return security.client(bootstrap());
    }

    /** Makes an admin client that gives up early, so that its caller can try again, perhaps at another node. */
    public Admin admin() {
        Map<String, Object> settings = new HashMap<>(connection());
        settings.put("default.api.timeout.ms", 10_000);
        settings.put("request.timeout.ms", 5_000);
        settings.put("reconnect.backoff.max.ms", 100);
        return Admin.create(settings);
    }

    /** The node that leads the controller quorum, as one of the nodes reports it. Waits while no node responds. */
    public Target activeController() {
        return node(idOfActiveController());
    }

    /** The id of the {@link #activeController}. */
    public int idOfActiveController() {
        try (Admin admin = admin()) {
            AtomicInteger id = new AtomicInteger();
            Await.until(ELECTED_WITHIN, () -> "an active controller at " + bootstrap(), () -> {
                id.set(reportedLeader(admin));
                return id.get() > 0;
            });
            return id.get();
        }
    }

    /** Returns -1 if no node can name the leader now. */
    private static int reportedLeader(Admin admin) {
        try {
            return admin.describeMetadataQuorum()
                    .quorumInfo()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join()
                    .leaderId();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RetriableException) {
                return -1;
            }
            throw e;
        }
    }

    // The end

    /** Kills the nodes, and deletes their disks. {@link #close} alone keeps the image files, for a later look. */
    public void deleteDisks() throws IOException {
        nodes.forEach(Target::close);
        for (int id : List.copyOf(disks.keySet())) {
            disks.remove(id).discard();
        }
    }

    /** Kills the nodes, unmounts their disks, and removes their networks. */
    @Override
    public void close() {
        nodes.forEach(Target::close);
        Runtime.getRuntime().removeShutdownHook(killAtExit);
        networks.ifPresent(Networks::close);
        disks.values().forEach(SmallDisk::close);
        disks.clear();
    }
}
