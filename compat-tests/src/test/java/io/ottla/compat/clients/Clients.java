package io.ottla.compat.clients;

import io.ottla.compat.process.Target;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Makes Kafka's own Java clients for a {@link Target}, the broker under test. */
public final class Clients {
    /** Longer than {@code default.api.timeout.ms}, so that the client can say why it got no answer. */
    private static final Duration ANSWER_WITHIN = Duration.ofMinutes(2);

    private static final Duration ANSWER_OF_ANY_WITHIN = Duration.ofMinutes(4);

    private Clients() {}

    public static Admin admin(Target target) {
        return admin(target.bootstrap());
    }

    public static Admin admin(String bootstrap) {
        return Admin.create(Map.of("bootstrap.servers", bootstrap));
    }

    /** A producer of strings with the client's own defaults: idempotent, acks=all, five requests in flight. */
    public static Producer<String, String> producer(Target target, Map<String, Object> settings) {
        return producer(target.bootstrap(), settings);
    }

    public static Producer<String, String> producer(String bootstrap, Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", bootstrap);
        all.putIfAbsent("max.block.ms", 20_000);
        return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
    }

    /** A consumer of strings without a group, for {@code assign}. */
    public static Consumer<String, String> consumer(Target target, Map<String, Object> settings) {
        return consumer(target.bootstrap(), settings);
    }

    public static Consumer<String, String> consumer(String bootstrap, Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", bootstrap);
        all.putIfAbsent("auto.offset.reset", "none");
        all.putIfAbsent("default.api.timeout.ms", 20_000);
        return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    }

    /**
     * Creates a topic and waits until its partitions can be used. Kafka may confirm the new topic a moment earlier.
     * Clients retry then, but tests with raw sockets do not.
     */
    public static void createTopic(Target target, String topic, int partitions, Map<String, String> configs) {
        try (Admin admin = admin(target)) {
            NewTopic wanted = new NewTopic(topic, Optional.of(partitions), Optional.empty()).configs(configs);
            get(admin.createTopics(List.of(wanted)).all());
            Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
            for (int partition = 0; partition < partitions; partition++) {
                ends.put(new TopicPartition(topic, partition), OffsetSpec.latest());
            }
            Await.until(ANSWER_WITHIN, () -> topic + " to serve", () -> serves(admin, ends));
        }
    }

    private static boolean serves(Admin admin, Map<TopicPartition, OffsetSpec> partitions) {
        try {
            get(admin.listOffsets(partitions).all());
            return true;
        } catch (UnknownTopicOrPartitionException e) {
            return false;
        }
    }

    /** The value of {@code future}. If the broker refused the request, the client's exception is thrown. */
    public static <T> T get(KafkaFuture<T> future) {
        try {
            return future.get(ANSWER_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException refused) {
                throw refused;
            }
            throw new IllegalStateException(e);
        } catch (TimeoutException e) {
            throw new AssertionError("no answer within " + ANSWER_WITHIN.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Repeats the request until a broker answers. For clusters whose nodes fail or hang. */
    public static <T> T ask(Supplier<KafkaFuture<T>> question) {
        AtomicReference<T> answer = new AtomicReference<>();
        AtomicReference<RetriableException> last = new AtomicReference<>();
        Await.until(ANSWER_OF_ANY_WITHIN, () -> "an answer; the last attempt ended with " + last.get(), () -> {
            try {
                answer.set(get(question.get()));
                return true;
            } catch (RetriableException e) {
                last.set(e);
                return false;
            }
        });
        return answer.get();
    }

    /** Polls until {@code count} records have arrived. Fails if they do not arrive in time. */
    public static <K, V> List<ConsumerRecord<K, V>> poll(Consumer<K, V> consumer, int count) {
        List<ConsumerRecord<K, V>> records = new ArrayList<>();
        long deadlineNanos = System.nanoTime() + ANSWER_WITHIN.toNanos();
        while (records.size() < count) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new AssertionError("got " + records.size() + " of " + count + " records");
            }
            consumer.poll(Duration.ofMillis(200)).forEach(records::add);
        }
        return records;
    }
}
