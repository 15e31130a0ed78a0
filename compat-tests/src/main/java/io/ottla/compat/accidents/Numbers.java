package io.ottla.compat.accidents;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;

/** Writes numbered records with {@code acks=all}, and looks for the acknowledged ones. For use by one thread. */
final class Numbers implements AutoCloseable {
    static final String TOPIC = "numbers";

    /** Node 1 is the preferred leader of the first, node 2 of the second, and node 3 of the third. */
    static final List<TopicPartition> PARTITIONS =
            List.of(new TopicPartition(TOPIC, 0), new TopicPartition(TOPIC, 1), new TopicPartition(TOPIC, 2));

    private static final int RECORD_BYTES = 1024;
    private static final int TIMEOUT_MS = 1_500;

    private final String bootstrap;
    private final Patience patience;
    private final Producer<Long, byte[]> hasty;
    private final Set<Long> acknowledged = new HashSet<>();
    private final long[] acknowledgedEnds = new long[PARTITIONS.size()];
    private long next;

    Numbers(String bootstrap, Patience patience) {
        this.bootstrap = bootstrap;
        this.patience = patience;
        this.hasty = producer(Map.of(
                "linger.ms",
                0,
                "request.timeout.ms",
                TIMEOUT_MS,
                "delivery.timeout.ms",
                TIMEOUT_MS,
                "max.block.ms",
                TIMEOUT_MS,
                "socket.connection.setup.timeout.ms",
                TIMEOUT_MS));
    }

    Producer<Long, byte[]> producer(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", bootstrap);
        return new KafkaProducer<>(all, new LongSerializer(), new ByteArraySerializer());
    }

    /** Makes a consumer that reads these partitions from their beginning. */
    KafkaConsumer<Long, byte[]> consumerOf(List<TopicPartition> partitions) {
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap, "auto.offset.reset", "earliest");
        var consumer = new KafkaConsumer<>(settings, new LongDeserializer(), new ByteArrayDeserializer());
        consumer.assign(partitions);
        return consumer;
    }

    /** Writes {@code count} records to each partition of a healthy cluster. */
    void write(int count) throws InterruptedException {
        try (Producer<Long, byte[]> patient = producer(Map.of("max.in.flight.requests.per.connection", 1))) {
            if (!send(patient, count)) {
                throw new IllegalStateException("a healthy cluster refused records");
            }
        }
    }

    /** The time until each partition has taken a record from a producer whose timeouts are 1.5 s. */
    Optional<Duration> timeToWrite() throws InterruptedException {
        return patience.time(() -> send(hasty, 1));
    }

    /** The same with several records for each partition, which no single packet holds. */
    Optional<Duration> timeToWriteLargeBatches() throws InterruptedException {
        return patience.time(() -> send(hasty, 8));
    }

    /** Tries once to write to each partition. */
    void tryToWrite() throws InterruptedException {
        send(hasty, 1);
    }

    /** The longest {@link #timeToWrite} during {@code span}, for faults that the broker notices late. */
    Optional<Duration> longestTimeToWrite(Duration span) throws InterruptedException {
        long sinceNanos = System.nanoTime();
        List<Duration> times = new ArrayList<>();
        do {
            Optional<Duration> time = timeToWrite();
            if (time.isEmpty()) {
                return time;
            }
            times.add(time.get());
            Thread.sleep(100);
        } while (System.nanoTime() - sinceNanos < span.toNanos());
        return Optional.of(Collections.max(times));
    }

    /** Sends {@code count} records to each partition, and tells if all were acknowledged. */
    boolean send(Producer<Long, byte[]> producer, int count) throws InterruptedException {
        Map<Long, Future<RecordMetadata>> sent = new HashMap<>();
        for (int i = 0; i < count * PARTITIONS.size(); i++) {
            long number = next++;
            sent.put(
                    number,
                    producer.send(new ProducerRecord<>(TOPIC, i % PARTITIONS.size(), number, new byte[RECORD_BYTES])));
        }
        boolean areAllTaken = true;
        for (Map.Entry<Long, Future<RecordMetadata>> one : sent.entrySet()) {
            try {
                RecordMetadata place = one.getValue().get();
                acknowledgedEnds[place.partition()] = Math.max(acknowledgedEnds[place.partition()], place.offset() + 1);
                acknowledged.add(one.getKey());
            } catch (ExecutionException refused) {
                areAllTaken = false;
            }
        }
        return areAllTaken;
    }

    /** Reads all partitions from their beginning. The pause is the time until the consumer is at their ends. */
    Outcome read() throws InterruptedException {
        Set<Long> missing = new HashSet<>(acknowledged);
        try (Consumer<Long, byte[]> consumer = consumerOf(PARTITIONS)) {
            Optional<Duration> time = patience.time(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> missing.remove(record.key()));
                return PARTITIONS.stream().allMatch(partition -> isAtEnd(consumer, partition));
            });
            return new Outcome(time, missing.size());
        }
    }

    /** A lag of 0 is not enough: a leader that has yet to learn of its successor names an earlier end. */
    private boolean isAtEnd(Consumer<Long, byte[]> consumer, TopicPartition partition) {
        return consumer.currentLag(partition).orElse(1) == 0
                && consumer.position(partition) >= acknowledgedEnds[partition.partition()];
    }

    @Override
    public void close() {
        hasty.close(Duration.ZERO);
    }
}
