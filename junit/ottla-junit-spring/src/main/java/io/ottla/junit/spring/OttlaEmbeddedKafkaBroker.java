package io.ottla.junit.spring;

import java.util.Map;
import org.springframework.kafka.test.EmbeddedKafkaBroker;

/**
 * Ottla in place of Spring Kafka's own embedded broker, with the same methods and system properties. It starts in a
 * fraction of the time, and listens on the ports given by {@link #kafkaPorts}.
 *
 * <p>Needs Spring Boot 3.2 or newer. For use by one thread at a time.
 */
public final class OttlaEmbeddedKafkaBroker extends EmbeddedCluster implements EmbeddedKafkaBroker {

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
        super(count, partitions, topics);
    }

    /** The return type keeps the JVM from loading this class while it verifies the caller. */
    static EmbeddedCluster create(int count, int partitions, String... topics) {
        return new OttlaEmbeddedKafkaBroker(count, partitions, topics);
    }

    @Override
    public OttlaEmbeddedKafkaBroker kafkaPorts(int... kafkaPorts) {
        super.kafkaPorts(kafkaPorts);
        return this;
    }

    @Override
    public OttlaEmbeddedKafkaBroker brokerProperties(Map<String, String> properties) {
        super.brokerProperties(properties);
        return this;
    }

    @Override
    public OttlaEmbeddedKafkaBroker brokerProperty(String key, Object value) {
        super.brokerProperty(key, value);
        return this;
    }

    @Override
    public OttlaEmbeddedKafkaBroker schemas() {
        super.schemas();
        return this;
    }

    @Override
    public OttlaEmbeddedKafkaBroker brokerListProperty(String name) {
        super.brokerListProperty(name);
        return this;
    }

    @Override
    public OttlaEmbeddedKafkaBroker adminTimeout(int seconds) {
        super.adminTimeout(seconds);
        return this;
    }
}
