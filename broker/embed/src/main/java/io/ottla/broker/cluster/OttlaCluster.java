package io.ottla.broker.cluster;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.Ottla;
import io.ottla.broker.config.ClusterListeners;
import io.ottla.broker.config.GivenKeys;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.RequiredJava;
import io.ottla.broker.config.SafeDefaults;
import io.ottla.broker.config.Settings;
import io.ottla.broker.config.SettingsBridge;
import io.ottla.broker.node.TemporaryFolders;
import io.ottla.broker.testing.OttlaControl;
import io.ottla.broker.testing.bed.Testbed;
import io.ottla.controller.decide.Ids;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Several brokers inside this JVM that form one cluster. Each is also a controller, and their ids are 1, 2 and so on.
 * Topics have up to three replicas, so that a cluster of three goes on when one broker is stopped.
 *
 * <pre>{@code
 * try (OttlaCluster cluster = OttlaCluster.start(3)) {
 *     properties.put("bootstrap.servers", cluster.bootstrapServers());
 *     cluster.stop(2);
 *     ...
 *     cluster.restart(2);
 * }
 * }</pre>
 *
 * <p>Any thread may ask for brokers and addresses; stop and restart brokers on one thread at a time.
 */
public final class OttlaCluster implements AutoCloseable {
    private static final int REPLICAS_MAX = 3;

    /** Short, since all controllers start together and answer each other at once. */
    private static final String ELECTION_MS = "100";

    private final Path folder;
    private final Testbed testbed = new Testbed();
    private final List<ClusterMember> members = new ArrayList<>();
    private String bootstrapServers;
    private Optional<String> schemaRegistryUrl;

    private OttlaCluster(Path folder) {
        this.folder = folder;
    }

    /**
     * Starts a cluster on free ports of the loopback address, with a temporary folder that is deleted on close.
     *
     * @throws BrokerStartException when a broker cannot start; nothing is left running then
     */
    public static OttlaCluster start(int brokers) {
        return start(Collections.nCopies(brokers, 0), (id, settings) -> {});
    }

    /**
     * Starts a cluster, and returns when all brokers serve clients.
     *
     * @param ports the port of each broker on {@code localhost}, or 0 for any free one
     * @param settings gets a broker's id, and adds settings for this broker. Called at each start of a broker. Several
     *     threads call it at once when the cluster starts. The cluster sets the data folders itself and, if there are
     *     several brokers, their ids, the controllers, and the addresses of the listeners
     * @throws BrokerStartException when a broker cannot start; nothing is left running then
     */
    public static OttlaCluster start(List<Integer> ports, BiConsumer<Integer, Settings.Builder> settings) {
        RequiredJava.check();
        if (ports.isEmpty()) {
            throw new IllegalArgumentException("a cluster needs at least one broker");
        }
        return start(temporaryFolder(), ports, settings);
    }

    /** @param folder an empty folder, which is deleted on close */
    static OttlaCluster start(Path folder, List<Integer> ports, BiConsumer<Integer, Settings.Builder> settings) {
        OttlaCluster cluster = new OttlaCluster(folder);
        try {
            if (ports.size() == 1) {
                cluster.planSingle(ports.getFirst(), settings);
            } else {
                cluster.planSeveral(ports, settings);
            }
            MembersAtOnce.run(cluster.members, ClusterMember::start);
            cluster.bootstrapServers = ports.size() == 1
                    ? cluster.anyBroker().bootstrapServers()
                    : cluster.members.stream()
                            .map(member ->
                                    member.running().endpoints().getFirst().toString())
                            .collect(Collectors.joining(","));
            cluster.schemaRegistryUrl = cluster.members.stream()
                    .flatMap(member -> member.running().schemaRegistryUrl().stream())
                    .reduce((earlier, next) -> earlier + "," + next);
            cluster.testbed.open(cluster.members);
            return cluster;
        } catch (RuntimeException | Error e) {
            try {
                cluster.close();
            } catch (RuntimeException alsoFailed) {
                e.addSuppressed(alsoFailed);
            }
            throw e;
        }
    }

    private static Path temporaryFolder() {
        try {
            return Files.createTempDirectory("ottla-");
        } catch (IOException e) {
            throw new BrokerStartException("cannot create a temporary folder: " + e.getMessage(), e);
        }
    }

    /** A test must show how Kafka behaves, and the cluster's data is temporary. */
    private static Settings.Builder withKafkasDefaults() {
        return Settings.builder().set(SafeDefaults.KEY, SafeDefaults.OF_KAFKA);
    }

    private void planSingle(int wantedPort, BiConsumer<Integer, Settings.Builder> settings) {
        members.add(new ClusterMember(testbed, 1, wantedPort, Optional.empty(), port -> {
            Settings.Builder builder = withKafkasDefaults().listen("localhost", port);
            settings.accept(1, builder);
            return SettingsBridge.unwrap(builder).data(folder);
        }));
    }

    private void planSeveral(List<Integer> ports, BiConsumer<Integer, Settings.Builder> settings) {
        List<HeldPort> controllers = ports.stream().map(any -> HeldPort.take(0)).toList();
        String voters = IntStream.rangeClosed(1, ports.size())
                .mapToObj(id -> id + "@localhost:" + controllers.get(id - 1).port())
                .collect(Collectors.joining(","));
        String clusterId = Ids.random(new SecureRandom()).toString();
        int replicas = Math.min(REPLICAS_MAX, ports.size());
        for (int id = 1; id <= ports.size(); id++) {
            int nodeId = id;
            HeldPort controller = controllers.get(id - 1);
            int controllerPort = controller.port();
            members.add(new ClusterMember(testbed, id, ports.get(id - 1), Optional.of(controller), port -> {
                Settings.Builder builder = withKafkasDefaults()
                        .set("default.replication.factor", Integer.toString(replicas))
                        .set("controller.quorum.election.timeout.ms", ELECTION_MS)
                        .set("min.insync.replicas", Integer.toString(Math.max(1, replicas - 1)));
                settings.accept(nodeId, builder);
                NodeConfig.Builder keys = SettingsBridge.unwrap(builder);
                ClusterListeners.assign(keys, port, controllerPort);
                return keys.given(GivenKeys.of(Map.of("node.id", Integer.toString(nodeId))))
                        .set("controller.quorum.voters", voters)
                        .newClusterId(clusterId)
                        .data(folder.resolve("broker-" + nodeId));
            }));
        }
    }

    /** The value of {@code bootstrap.servers} for clients: the addresses of all brokers, running or stopped. */
    public String bootstrapServers() {
        return bootstrapServers;
    }

    /**
     * The value of {@code schema.registry.url} for clients: the URLs of all brokers, running or stopped. Empty unless
     * {@code ottla.schemas.listener} is set.
     */
    public Optional<String> schemaRegistryUrl() {
        return schemaRegistryUrl;
    }

    /** Causes faults in these brokers, looks into them, and resets them between tests. */
    public OttlaControl control() {
        return testbed.control();
    }

    /** The number of brokers, with those that are stopped. */
    public int size() {
        return members.size();
    }

    /**
     * A broker that runs.
     *
     * @throws IllegalStateException when it is stopped
     */
    public Ottla broker(int id) {
        return member(id).running();
    }

    /**
     * The first broker that runs.
     *
     * @throws IllegalStateException when all are stopped
     */
    public Ottla anyBroker() {
        return members.stream()
                .filter(ClusterMember::isRunning)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("all brokers are stopped"))
                .running();
    }

    /** Stops a broker. It first hands over its partitions to the others. */
    public void stop(int id) {
        ClusterMember member = member(id);
        member.running();
        member.suspend();
    }

    /** Starts a stopped broker again, at the same address and with its data. Returns when it serves clients. */
    public void restart(int id) {
        member(id).start();
    }

    private ClusterMember member(int id) {
        if (id < 1 || id > members.size()) {
            throw new IllegalArgumentException("there is no broker " + id + ", only 1 to " + members.size());
        }
        return members.get(id - 1);
    }

    /** Stops all brokers, and deletes their data. A second call does nothing. */
    @Override
    public void close() {
        // An interrupt, such as that of a test's timeout, must not keep the brokers running.
        boolean interrupted = Thread.interrupted();
        try {
            testbed.close();
            MembersAtOnce.run(members, ClusterMember::stop);
        } finally {
            members.forEach(ClusterMember::releasePorts);
            deleteFolder();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void deleteFolder() {
        try {
            TemporaryFolders.delete(List.of(folder));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + folder, e);
        }
    }
}
