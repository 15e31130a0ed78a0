package io.ottla.junit;

import io.ottla.broker.cluster.OttlaCluster;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;

/**
 * Creates the clients and topics of a test. Only this class and {@link ShareConsumers} use Kafka's client library. So a test that needs neither
 * clients nor topics also runs without the library.
 */
final class StockClients {
    private static final int ADMIN_PATIENCE_S = 30;

    private StockClients() {}

    /**
     * Creates the client for a parameter of a test.
     *
     * @param given the client's settings, which override those of this class
     */
    static AutoCloseable create(Parameter parameter, OttlaCluster cluster, Map<String, String> given) {
        Class<?> type = parameter.getType();
        Properties properties = new Properties();
        properties.put("bootstrap.servers", cluster.bootstrapServers());
        if (!Admin.class.isAssignableFrom(type)) {
            cluster.schemaRegistryUrl().ifPresent(url -> properties.put("schema.registry.url", url));
        }
        if (Producer.class.isAssignableFrom(type)) {
            declareCodecs(properties, parameter, "serializer", "Serializer");
            properties.putAll(given);
            return new KafkaProducer<>(properties);
        }
        if (Consumer.class.isAssignableFrom(type)) {
            declareCodecs(properties, parameter, "deserializer", "Deserializer");
            properties.put("group.id", "test-" + UUID.randomUUID());
            properties.put("auto.offset.reset", "earliest");
            properties.putAll(given);
            return new KafkaConsumer<>(properties);
        }
        if (ClientTypes.isShareConsumer(type.getName())) {
            declareCodecs(properties, parameter, "deserializer", "Deserializer");
            properties.put("group.id", "test-" + UUID.randomUUID());
            properties.putAll(given);
            return ShareConsumers.create(properties);
        }
        properties.putAll(given);
        return Admin.create(properties);
    }

    private static void declareCodecs(Properties properties, Parameter parameter, String key, String suffix) {
        properties.put("key." + key, Codecs.nameFor(typeArgument(parameter, 0), suffix));
        properties.put("value." + key, Codecs.nameFor(typeArgument(parameter, 1), suffix));
    }

    private static Optional<Type> typeArgument(Parameter parameter, int index) {
        return parameter.getParameterizedType() instanceof ParameterizedType type
                ? Optional.of(type.getActualTypeArguments()[index])
                : Optional.empty();
    }

    static void createTopics(String bootstrapServers, List<TopicPlan> topics) {
        Properties properties = new Properties();
        properties.put("bootstrap.servers", bootstrapServers);
        List<NewTopic> newTopics = topics.stream()
                .map(topic -> new NewTopic(
                        topic.name(),
                        topic.partitions().isPresent()
                                ? Optional.of(topic.partitions().getAsInt())
                                : Optional.empty(),
                        Optional.empty()))
                .toList();
        try (Admin admin = Admin.create(properties)) {
            await(admin.createTopics(newTopics).all(), "create the topics");
        }
    }

    /** @param task the words after "cannot" in an error */
    static <T> T await(Future<T> answer, String task) {
        try {
            return answer.get(ADMIN_PATIENCE_S, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException(
                    "cannot " + task + ": " + e.getCause().getMessage(), e.getCause());
        } catch (TimeoutException e) {
            throw new IllegalStateException("cannot " + task + " within " + ADMIN_PATIENCE_S + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("cannot " + task + ": interrupted", e);
        }
    }
}
