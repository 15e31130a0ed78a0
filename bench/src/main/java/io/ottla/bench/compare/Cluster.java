package io.ottla.bench.compare;

import io.ottla.bench.load.BrokerClient;
import io.ottla.bench.relay.Relay;
import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.accidents.SlowWrites;
import io.ottla.compat.process.NodeSecurity;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Quorum;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A cluster of Kafka or Ottla, for benchmarks with replicated partitions. Each node is a broker in a process of its own,
 * and the first three are controllers too. {@link #close} ends the nodes and deletes their folders. For use by one thread.
 */
final class Cluster implements Closeable {
    static final int SIZE = 3;

    /** A listener that the nodes get if their settings name it as {@code inter.broker.listener.name}. */
    static final String BETWEEN_NODES = "NODES";

    private static final String CLUSTER_ID = "YmVuY2gtdGhyZWUtbm9kZQ";

    private final ProcessCluster processes;

    private Cluster(ProcessCluster processes) {
        this.processes = processes;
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
        Cluster cluster = unformatted(contestant, parent, size, more, security, relay);
        cluster.processes.format();
        return cluster;
    }

    /** Three nodes, which the caller may still give other disks. */
    static Cluster unformatted(Contestant contestant, Path parent, Map<String, String> more) throws IOException {
        return unformatted(contestant, parent, SIZE, more, NodeSecurity.NONE, Optional.empty());
    }

    private static Cluster unformatted(
            Contestant contestant,
            Path parent,
            int size,
            Map<String, String> more,
            NodeSecurity security,
            Optional<Relay> relay)
            throws IOException {
        List<TargetSettings> stock = new ArrayList<>();
        while (stock.size() < size) {
            stock.add(Brokers.settings(parent, more));
        }
        ProcessCluster processes = ProcessCluster.of(stock)
                .program(contestant::create)
                .quorum(Quorum.STATIC)
                .clusterId(CLUSTER_ID)
                .security(security)
                .relay(port -> portTo(port, relay))
                .set("min.insync.replicas", "2")
                .create();
        return new Cluster(processes);
    }

    /** Without a relay, a node advertises the port itself. So the nodes have the same keys in all cases. */
    private static int portTo(int port, Optional<Relay> relay) {
        try {
            return relay.isPresent() ? relay.get().portTo(port) : port;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts nodes without TLS and logins, and waits until each of them lists all brokers. */
    void start() throws InterruptedException {
        processes.launch(processes.ids());
        for (Target node : nodes()) {
            Brokers.await(node, this::checkComplete);
        }
    }

    /** Lets {@link SlowWrites} delay the syncs of the nodes. Call it before their start. */
    void prepareSlowSyncs() throws IOException, InterruptedException {
        for (int id : processes.ids()) {
            processes.configure(id, SlowWrites.prepareSyncs(processes.node(id).settings()));
        }
    }

    private void checkComplete(BrokerClient client) {
        if (client.brokers().size() < nodes().size()) {
            throw new IllegalStateException("not all brokers have joined yet");
        }
    }

    ProcessCluster processes() {
        return processes;
    }

    List<Target> nodes() {
        return processes.nodes();
    }

    List<Long> pids() {
        return nodes().stream().map(Target::pid).toList();
    }

    @Override
    public void close() throws IOException {
        processes.close();
        TemporaryFolders.delete(
                nodes().stream().map(node -> node.settings().workFolder()).toList());
    }
}
