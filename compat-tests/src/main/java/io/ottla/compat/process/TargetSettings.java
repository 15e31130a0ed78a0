package io.ottla.compat.process;

import io.ottla.compat.tool.ReferenceJvm;
import io.ottla.testkit.FreePorts;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The settings of a {@link Target}, which is a broker under test: Ottla or Kafka.
 *
 * @param workFolder the folder of {@code server.properties} and of {@code broker.log}, the broker's output
 * @param dataFolder the only data folder ({@code log.dirs})
 * @param port the port for clients, on the loopback address
 * @param controllerPort the port of the node's controller. By default, only Kafka opens it
 * @param properties server properties beyond the addresses and folders
 * @param referenceJvm the JVM options for Kafka; Ottla's launcher has its own
 * @param ottlaHeap Ottla's maximum heap, in the form of {@code OTTLA_HEAP}; empty for the launcher's default
 * @param network the network in which the process runs
 */
public record TargetSettings(
        Path workFolder,
        Path dataFolder,
        int port,
        int controllerPort,
        Map<String, String> properties,
        ReferenceJvm referenceJvm,
        String ottlaHeap,
        BrokerNetwork network) {

    /** The default node id of a target. The broker stores it in the data folder. */
    public static final String NODE_ID = "1";

    public TargetSettings {
        properties = Collections.unmodifiableMap(new LinkedHashMap<>(properties));
    }

    /** Settings for a small single node in {@code workFolder}, on ports that are free now. */
    public static TargetSettings in(Path workFolder) {
        Map<String, String> properties = new LinkedHashMap<>();
        properties.put("node.id", NODE_ID);
        properties.put("offsets.topic.replication.factor", "1");
        properties.put("offsets.topic.num.partitions", "1");
        properties.put("transaction.state.log.replication.factor", "1");
        properties.put("transaction.state.log.min.isr", "1");
        properties.put("transaction.state.log.num.partitions", "4");
        properties.put("transaction.abort.timed.out.transaction.cleanup.interval.ms", "500");
        properties.put("group.initial.rebalance.delay.ms", "0");
        // Many tests write records with old timestamps, which retention would delete at any moment.
        properties.put("log.retention.check.interval.ms", "86400000");
        List<Integer> ports = FreePorts.pick(2);
        return new TargetSettings(
                workFolder,
                workFolder.resolve("data"),
                ports.get(0),
                ports.get(1),
                properties,
                ReferenceJvm.QUICK,
                "",
                BrokerNetwork.LOOPBACK);
    }

    /** These settings with short group timeouts: a new member is noticed at once, and a lost one within seconds. */
    public TargetSettings withQuickGroups() {
        return with("group.min.session.timeout.ms", "500")
                .with("group.consumer.min.session.timeout.ms", "500")
                .with("group.consumer.session.timeout.ms", "5000")
                .with("group.consumer.min.heartbeat.interval.ms", "100")
                .with("group.consumer.heartbeat.interval.ms", "200")
                .with("group.consumer.assignment.interval.ms", "100");
    }

    /** These settings for a single node that opens its controller listener, as Kafka always does. */
    public TargetSettings withOpenController() {
        String controller = controllerAddress();
        return with("listeners", "PLAINTEXT://" + host() + ":" + port + ",CONTROLLER://" + controller)
                .with("controller.quorum.voters", NODE_ID + "@" + controller);
    }

    public TargetSettings with(String key, String value) {
        return with(Map.of(key, value));
    }

    public TargetSettings with(Map<String, String> further) {
        Map<String, String> more = new LinkedHashMap<>(properties);
        more.putAll(further);
        return withOnly(more);
    }

    public TargetSettings without(String key) {
        Map<String, String> fewer = new LinkedHashMap<>(properties);
        fewer.remove(key);
        return withOnly(fewer);
    }

    private TargetSettings withOnly(Map<String, String> all) {
        return new TargetSettings(workFolder, dataFolder, port, controllerPort, all, referenceJvm, ottlaHeap, network);
    }

    public TargetSettings withDataFolder(Path folder) {
        return new TargetSettings(
                workFolder, folder, port, controllerPort, properties, referenceJvm, ottlaHeap, network);
    }

    public TargetSettings with(ReferenceJvm jvm) {
        return new TargetSettings(workFolder, dataFolder, port, controllerPort, properties, jvm, ottlaHeap, network);
    }

    public TargetSettings withOttlaHeap(String heap) {
        return new TargetSettings(
                workFolder, dataFolder, port, controllerPort, properties, referenceJvm, heap, network);
    }

    public TargetSettings at(BrokerNetwork other) {
        return new TargetSettings(
                workFolder, dataFolder, port, controllerPort, properties, referenceJvm, ottlaHeap, other);
    }

    /** Tells if clients need TLS. They use the first listener, and its name says its protocol. */
    boolean hasTls() {
        return properties.getOrDefault("listeners", "").matches("(SASL_)?SSL:.*");
    }

    /** The folder whose jars the broker finds on its class path. Most tests do not make it. */
    public Path pluginFolder() {
        return workFolder.resolve("plugins");
    }

    /** The properties file with which a {@link ProcessCluster} has formatted the node. Tools can take it too. */
    public Path formatFile() {
        return workFolder.resolve("format.properties");
    }

    public int nodeId() {
        return Integer.parseInt(properties.get("node.id"));
    }

    public String controllerAddress() {
        return host() + ":" + controllerPort;
    }

    public String host() {
        return network.address();
    }
}
