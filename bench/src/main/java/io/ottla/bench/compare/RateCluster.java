package io.ottla.bench.compare;

import io.ottla.bench.load.ClusterLoad;
import io.ottla.bench.load.Endpoints;
import io.ottla.bench.load.Producers;
import io.ottla.bench.relay.Relay;
import io.ottla.bench.stock.SpreadTopics;
import io.ottla.broker.node.TemporaryFolders;
import io.ottla.compat.process.NodeSecurity;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TlsSockets;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** Three nodes with TLS on all listeners or on none, and their {@link ClusterLoad}. For use by one thread. */
final class RateCluster implements Closeable {
    private static final int PARTITIONS = 100;

    /** A larger topic is replaced. Otherwise the one disk that all nodes share would set the rate. */
    private static final double TOPIC_MEGABYTES_MAX = 500;

    private final Turn turn;
    private final Path folder;
    private final Optional<Relay> relay;
    private final Cluster cluster;
    private final Endpoints endpoints;
    private final Map<String, Object> connection;
    private final WarmUps warmUps;
    private final SpreadTopics topics;
    private int topicNumber;
    private ClusterLoad load;

    /** @param roundTrip the delay between two nodes, there and back. With zero, there is no relay */
    RateCluster(Turn turn, Path parent, Duration roundTrip, boolean hasTls, Map<String, String> settings)
            throws IOException {
        this.turn = turn;
        folder = Files.createTempDirectory(parent, "ottla-bench");
        Path certificates = folder.resolve("certificates");
        Optional<SSLContext> tls = Optional.empty();
        if (hasTls) {
            TlsBroker.makeCertificates(certificates);
            tls = Optional.of(TlsSockets.contextTrusting(certificates.resolve("ca.pem")));
        }
        NodeSecurity security = hasTls ? security(certificates) : NodeSecurity.NONE;
        relay = roundTrip.isZero() ? Optional.empty() : Optional.of(new Relay(roundTrip.dividedBy(2)));
        cluster = Cluster.create(turn.contestant(), folder, Cluster.SIZE, settings, security, relay);
        connection = security.client(cluster.nodes().getFirst().bootstrap());
        topics = new SpreadTopics(connection, Cluster.SIZE);
        endpoints = new Endpoints(
                cluster.nodes().stream()
                        .map(node -> new InetSocketAddress(
                                node.settings().host(), node.settings().port()))
                        .toList(),
                tls);
        warmUps = new WarmUps(turn, cluster);
    }

    private static NodeSecurity security(Path certificates) {
        String authority = certificates.resolve("ca.pem").toString();
        return new NodeSecurity(
                "SSL",
                Map.of(
                        "listener.security.protocol.map",
                        "SSL:SSL,CONTROLLER:SSL," + Cluster.BETWEEN_NODES + ":SSL",
                        "inter.broker.listener.name",
                        Cluster.BETWEEN_NODES,
                        "ssl.keystore.type",
                        "PEM",
                        "ssl.keystore.location",
                        certificates.resolve("broker.pem").toString(),
                        "ssl.truststore.type",
                        "PEM",
                        "ssl.truststore.location",
                        authority),
                Map.of("security.protocol", "SSL", "ssl.truststore.type", "PEM", "ssl.truststore.location", authority),
                List.of());
    }

    void start() {
        cluster.processes().start();
    }

    /** The clients, on a topic that has room. Clients that have failed are replaced. */
    ClusterLoad load(Producers producers) throws IOException, InterruptedException {
        if (load != null
                && (load.megabytes() > TOPIC_MEGABYTES_MAX || !load.isDrained() || load.producers() != producers)) {
            removeLoad();
        }
        if (load == null) {
            turn.fillMemory();
            topicNumber++;
            load = new ClusterLoad(endpoints, topics.create(topic(), PARTITIONS), producers);
            load.start();
        }
        return load;
    }

    /** Ends the clients, if there are any, and deletes their topic. */
    void removeLoad() throws IOException, InterruptedException {
        if (load != null) {
            closeLoad();
            topics.delete(topic());
            for (Target node : cluster.nodes()) {
                Turn.awaitDeletion(node, topic());
            }
        }
    }

    Cluster cluster() {
        return cluster;
    }

    Endpoints endpoints() {
        return endpoints;
    }

    /** The settings of a Java client. */
    Map<String, Object> connection() {
        return connection;
    }

    WarmUps warmUps() {
        return warmUps;
    }

    private String topic() {
        return "rate-" + topicNumber;
    }

    List<Long> pids() {
        return cluster.pids();
    }

    private void closeLoad() throws IOException {
        if (load != null) {
            load.close();
            load = null;
        }
    }

    @Override
    public void close() throws IOException {
        try (cluster;
                topics) {
            closeLoad();
        } finally {
            relay.ifPresent(Relay::close);
            TemporaryFolders.delete(List.of(folder));
        }
    }
}
