package io.ottla.junit.spring;

import io.ottla.broker.Ottla;
import io.ottla.broker.cluster.OttlaCluster;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.springframework.kafka.test.EmbeddedKafkaBroker;

/**
 * Ottla in place of Spring Kafka's own embedded broker, with the same methods and system properties. It starts in a
 * fraction of the time, and listens on the ports given by {@link #kafkaPorts}.
 *
 * <p>For use by one thread at a time.
 */
public final class OttlaEmbeddedKafkaBroker implements EmbeddedKafkaBroker {
    private final int count;
    private final int partitionsPerTopic;
    private final Set<String> topics;
    private final Map<String, String> brokerProperties = new LinkedHashMap<>();
    private final AddressProperties addressProperties = new AddressProperties();
    private List<Integer> ports;
    private Duration adminTimeout = Duration.ofSeconds(DEFAULT_ADMIN_TIMEOUT);
    private String brokerListProperty = "spring.kafka.bootstrap-servers";
    private OttlaCluster cluster;

    /**
     * Prepares a single broker.
     *
     * @param partitions the number of partitions of new topics
     * @param topics the topics to create at the start
     */
    public OttlaEmbeddedKafkaBroker(int partitions, String... topics) {
        this(1, partitions, topics);
    }

    /**
     * Prepares several brokers, which form one cluster.
     *
     * @param count the number of brokers, and of replicas of new topics
     * @param partitions the number of partitions of new topics
     * @param topics the topics to create at the start
     */
    public OttlaEmbeddedKafkaBroker(int count, int partitions, String... topics) {
        this.count = count;
        this.ports = Collections.nCopies(count, 0);
        this.partitionsPerTopic = partitions;
        this.topics = new LinkedHashSet<>(Arrays.asList(topics));
    }

    /**
     * Sets the port of each broker; 0 is any free one.
     *
     * @throws IllegalArgumentException if there are more or fewer ports than brokers
     */
    @Override
    public OttlaEmbeddedKafkaBroker kafkaPorts(int... kafkaPorts) {
        if (kafkaPorts.length != count) {
            throw new IllegalArgumentException(
                    "give one port for each broker: there are " + kafkaPorts.length + " ports for " + count);
        }
        ports = IntStream.of(kafkaPorts).boxed().toList();
        return this;
    }

    @Override
    public OttlaEmbeddedKafkaBroker brokerProperties(Map<String, String> properties) {
        brokerProperties.putAll(properties);
        return this;
    }

    /** Sets a key of {@code server.properties}. */
    public OttlaEmbeddedKafkaBroker brokerProperty(String key, Object value) {
        brokerProperties.put(key, value.toString());
        return this;
    }

    /**
     * Lets each broker serve a schema registry, on a free port. The system property {@code
     * spring.kafka.properties.schema.registry.url} gets the URLs.
     */
    public OttlaEmbeddedKafkaBroker schemas() {
        brokerProperties.putIfAbsent("ottla.schemas.listener", "localhost:0");
        return this;
    }

    /**
     * Names the system property that is set to the brokers' addresses.
     *
     * @param name empty to set no property; null to take the name from the system property {@link
     *     #BROKER_LIST_PROPERTY}
     */
    @Override
    public OttlaEmbeddedKafkaBroker brokerListProperty(String name) {
        brokerListProperty = name;
        return this;
    }

    @Override
    public OttlaEmbeddedKafkaBroker adminTimeout(int seconds) {
        adminTimeout = Duration.ofSeconds(seconds);
        return this;
    }

    /** Starts the brokers, unless they run already. */
    @Override
    public void afterPropertiesSet() {
        if (cluster != null) {
            return;
        }
        cluster = OttlaCluster.start(ports, (id, settings) -> {
            settings.set("num.partitions", Integer.toString(partitionsPerTopic));
            brokerProperties.forEach(settings::set);
        });
        try {
            topicMaker().make(planned(topics));
        } catch (RuntimeException e) {
            destroy();
            throw e;
        }
        tellAddress();
    }

    private void tellAddress() {
        addressProperties.set(SPRING_EMBEDDED_KAFKA_BROKERS, getBrokersAsString());
        cluster.schemaRegistryUrl()
                .ifPresent(url -> addressProperties.set("spring.kafka.properties.schema.registry.url", url));
        String name = brokerListProperty == null ? System.getProperty(BROKER_LIST_PROPERTY) : brokerListProperty;
        if (name != null && !name.isBlank()) {
            addressProperties.set(name, getBrokersAsString());
        }
    }

    @Override
    public void destroy() {
        if (cluster != null) {
            addressProperties.restore();
            cluster.close();
            cluster = null;
        }
    }

    /** The running broker; the first one if there are several. */
    public Ottla getBroker() {
        return getCluster().anyBroker();
    }

    /** All brokers. A test can stop one and start it again. */
    public OttlaCluster getCluster() {
        if (cluster == null) {
            throw new IllegalStateException(BROKER_NEEDED);
        }
        return cluster;
    }

    @Override
    public String getBrokersAsString() {
        return getCluster().bootstrapServers();
    }

    @Override
    public Set<String> getTopics() {
        return new LinkedHashSet<>(topics);
    }

    @Override
    public int getPartitionsPerTopic() {
        return partitionsPerTopic;
    }

    @Override
    public void addTopics(String... topicsToAdd) {
        topicMaker().make(planned(List.of(topicsToAdd)));
        topics.addAll(List.of(topicsToAdd));
    }

    @Override
    public void addTopics(NewTopic... topicsToAdd) {
        TopicMaker maker = topicMaker();
        note(topicsToAdd);
        maker.make(List.of(topicsToAdd));
    }

    @Override
    public Map<String, Exception> addTopicsWithResults(NewTopic... topicsToAdd) {
        TopicMaker maker = topicMaker();
        note(topicsToAdd);
        return maker.tryToMake(List.of(topicsToAdd));
    }

    @Override
    public Map<String, Exception> addTopicsWithResults(String... topicsToAdd) {
        Map<String, Exception> results = topicMaker().tryToMake(planned(List.of(topicsToAdd)));
        topics.addAll(List.of(topicsToAdd));
        return results;
    }

    private void note(NewTopic... topicsToAdd) {
        for (NewTopic topic : topicsToAdd) {
            if (topic.replicationFactor() > count) {
                throw new IllegalArgumentException("a topic has at most one replica on each broker, and there "
                        + (count == 1 ? "is only one broker: " : "are only " + count + " brokers: ") + topic);
            }
            if (!topics.add(topic.name())) {
                throw new IllegalArgumentException("the topic exists already: " + topic);
            }
        }
    }

    private List<NewTopic> planned(Iterable<String> names) {
        Stream.Builder<NewTopic> planned = Stream.builder();
        names.forEach(name -> planned.add(new NewTopic(name, partitionsPerTopic, (short) count)));
        return planned.build().toList();
    }

    private TopicMaker topicMaker() {
        return new TopicMaker(getBrokersAsString(), adminTimeout);
    }

    @Override
    public void consumeFromEmbeddedTopics(Consumer<?, ?> consumer, boolean seekToEnd, String... topicsToConsume) {
        List<String> unknown = Stream.of(topicsToConsume)
                .filter(topic -> !topics.contains(topic))
                .toList();
        if (!unknown.isEmpty()) {
            throw new IllegalStateException(
                    "these topics were not created by the embedded broker: " + String.join(", ", unknown));
        }
        Subscriber.subscribe(consumer, seekToEnd, List.of(topicsToConsume));
    }

    @Override
    public void consumeFromEmbeddedTopics(Consumer<?, ?> consumer, String... topicsToConsume) {
        consumeFromEmbeddedTopics(consumer, false, topicsToConsume);
    }

    @Override
    public void consumeFromAnEmbeddedTopic(Consumer<?, ?> consumer, boolean seekToEnd, String topic) {
        consumeFromEmbeddedTopics(consumer, seekToEnd, topic);
    }

    @Override
    public void consumeFromAnEmbeddedTopic(Consumer<?, ?> consumer, String topic) {
        consumeFromEmbeddedTopics(consumer, false, topic);
    }

    @Override
    public void consumeFromAllEmbeddedTopics(Consumer<?, ?> consumer, boolean seekToEnd) {
        consumeFromEmbeddedTopics(consumer, seekToEnd, topics.toArray(new String[0]));
    }

    @Override
    public void consumeFromAllEmbeddedTopics(Consumer<?, ?> consumer) {
        consumeFromAllEmbeddedTopics(consumer, false);
    }
}
