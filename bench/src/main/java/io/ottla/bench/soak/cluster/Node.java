package io.ottla.bench.soak.cluster;

import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.accidents.Clones;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A broker and controller. For use by one thread, but any may close it. */
public final class Node {
    /** All of these are 0 on a node that has got over its faults. */
    private static final List<String> TROUBLES = List.of(
            "ottla_partitions_under_replicated",
            "ottla_cluster_offline_partitions",
            "ottla_cluster_fenced_brokers",
            "ottla_cluster_catching_up_controllers",
            "ottla_replicas_damaged",
            "ottla_replicas_aside",
            "ottla_logs_short",
            "ottla_logs_unsure",
            "ottla_unreachable_brokers",
            "ottla_clock_doubted");

    private final int id;
    private final Target process;
    private final ProcessCluster cluster;

    /** The sums of the metrics of the processes that have ended, as last seen. */
    private final Map<String, Double> earlier = new HashMap<>();

    private Metrics latest = new Metrics(Map.of());
    private Target copy;
    private boolean isClosed;

    /** @param cluster has the node with its final settings */
    Node(int id, ProcessCluster cluster) {
        this.id = id;
        this.process = cluster.node(id);
        this.cluster = cluster;
    }

    /** The place of the tiered store. A link to the common folder stands for the mount. */
    static Path mountPoint(TargetSettings node) {
        return node.workFolder().resolve("store");
    }

    public void mountStore() throws IOException {
        TemporaryFolders.delete(List.of(mountPoint(settings())));
        Files.createSymbolicLink(
                mountPoint(settings()),
                Files.createDirectories(settings().workFolder().resolveSibling("store")));
    }

    /** Leaves an empty folder in the store's place. */
    public void unmountStore() throws IOException {
        Files.delete(mountPoint(settings()));
        Files.createDirectory(mountPoint(settings()));
    }

    /** Starts the process without waiting for it, since it may need another node that is down. */
    public synchronized void launch() {
        requireOpen();
        latest.values().forEach((name, value) -> earlier.merge(name, value, Double::sum));
        latest = new Metrics(Map.of());
        process.launch();
    }

    public void kill() {
        process.kill();
    }

    public void stop() {
        process.stop();
    }

    /** Gives the stopped node an empty log directory, formatted by the command that founded the cluster. */
    public void replaceDisk() throws IOException {
        cluster.replaceDisk(id);
    }

    /** Needs {@link Means#FAKETIME}. */
    public void setClock(Duration ahead) throws IOException {
        cluster.setClock(id, ahead);
    }

    /** Copies the data folder, and launches a second process on the copy. */
    public synchronized void launchCopy(boolean advertisesOriginal) throws IOException, InterruptedException {
        requireOpen();
        copy = TargetKind.OTTLA.create(Metrics.opened(Clones.copyOf(process, advertisesOriginal)));
        copy.launch();
    }

    /** Ends the second process, and deletes its data folder. */
    public synchronized void removeCopy() throws IOException {
        if (copy != null) {
            copy.close();
            TemporaryFolders.delete(List.of(copy.dataFolder()));
            copy = null;
        }
    }

    /** Ends the node's processes for good. */
    synchronized void close() throws IOException {
        isClosed = true;
        removeCopy();
        process.close();
    }

    private void requireOpen() {
        if (isClosed) {
            throw new IllegalStateException("the run was told to end");
        }
    }

    /** Returns a reason why the node is not yet healthy. */
    Optional<String> trouble() {
        try {
            String readiness = Metrics.page(settings(), "/readyz?replicas");
            if (!readiness.equals("ready")) {
                return Optional.of(readiness);
            }
            latest = Metrics.of(settings());
            return TROUBLES.stream().filter(name -> latest.get(name) > 0).findFirst();
        } catch (IOException silent) {
            return Optional.of(silent.toString());
        }
    }

    /** A counter over all starts. It lacks what a process did between the last look at its health and its end. */
    long total(String counter) {
        return new Metrics(earlier).get(counter) + latest.get(counter);
    }

    public int id() {
        return id;
    }

    public Target process() {
        return process;
    }

    public TargetSettings settings() {
        return process.settings();
    }

    /** Needs {@link Means#MOUNTS}. */
    public SmallDisk disk() {
        return cluster.disk(id);
    }
}
