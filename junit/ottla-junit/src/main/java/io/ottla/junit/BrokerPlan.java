package io.ottla.junit;

import io.ottla.broker.cluster.OttlaCluster;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The settings and topics of the brokers for a test class.
 *
 * @param port the port of the first broker, or 0 for any free ports. Further brokers take the ports after it
 */
record BrokerPlan(int brokers, Map<String, String> properties, int port, List<TopicPlan> topics) {

    /** One partition is enough for the state of a few groups and transactions, and is created faster than fifty. */
    private static final Map<String, String> FOR_TESTS = Map.of(
            "offsets.topic.num.partitions",
            "1",
            "transaction.state.log.num.partitions",
            "1",
            "share.coordinator.state.topic.num.partitions",
            "1");

    private static final String SCHEMAS_KEY = "ottla.schemas.listener";
    private static final String TOPICS_KEY = "ottla.provision.topics";

    static final BrokerPlan PLAIN = new BrokerPlan(1, Map.of(), 0, List.of());

    static BrokerPlan of(OttlaTest annotation) {
        BrokerPlan plan = new BrokerPlan(
                annotation.brokers(),
                KeysAndValues.parse(annotation.properties()),
                annotation.port(),
                Stream.of(annotation.topics()).map(TopicPlan::parse).toList());
        return annotation.schemas() ? plan.withSchemas() : plan;
    }

    /** Adds a schema registry on any free port, unless the settings name its address. */
    BrokerPlan withSchemas() {
        return withProperty(SCHEMAS_KEY, properties.getOrDefault(SCHEMAS_KEY, "localhost:0"));
    }

    BrokerPlan withProperty(String key, String value) {
        Map<String, String> more = new LinkedHashMap<>(properties);
        more.put(key, value);
        return new BrokerPlan(brokers, more, port, topics);
    }

    BrokerPlan withBrokers(int count) {
        return new BrokerPlan(count, properties, port, topics);
    }

    BrokerPlan withPort(int newPort) {
        return new BrokerPlan(brokers, properties, newPort, topics);
    }

    BrokerPlan withTopic(TopicPlan topic) {
        return new BrokerPlan(
                brokers,
                properties,
                port,
                Stream.concat(topics.stream(), Stream.of(topic)).toList());
    }

    /** Tells if the first listener has TLS or logins, which the client that creates topics lacks. */
    private boolean isSecured() {
        String name = properties.getOrDefault("listeners", "").split(":", -1)[0].strip();
        String map = properties.getOrDefault("listener.security.protocol.map", name + ":" + name);
        return Stream.of(map.split(",", -1))
                .anyMatch(entry -> entry.strip().matches("(?i)" + Pattern.quote(name) + "\\s*:\\s*(SASL_.*|SSL)"));
    }

    /** Lets the brokers create the topics themselves. */
    private BrokerPlan withDeclaredTopics() {
        String declared = Stream.concat(
                        Stream.ofNullable(properties.get(TOPICS_KEY)),
                        topics.stream().map(TopicPlan::declaration))
                .collect(Collectors.joining(","));
        return new BrokerPlan(brokers, properties, port, List.of()).withProperty(TOPICS_KEY, declared);
    }

    /** Starts the brokers and creates the topics. */
    OttlaCluster start() {
        if (!topics.isEmpty() && isSecured()) {
            return withDeclaredTopics().start();
        }
        List<Integer> ports = IntStream.range(0, brokers)
                .mapToObj(place -> port == 0 ? 0 : port + place)
                .toList();
        OttlaCluster cluster = OttlaCluster.start(ports, (id, settings) -> {
            FOR_TESTS.forEach(settings::set);
            properties.forEach(settings::set);
        });
        try {
            if (!topics.isEmpty()) {
                StockClients.createTopics(cluster.bootstrapServers(), topics);
            }
            return cluster;
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }
}
