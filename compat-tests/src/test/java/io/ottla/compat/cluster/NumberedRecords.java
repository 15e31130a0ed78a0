package io.ottla.compat.cluster;

import io.ottla.compat.process.ProcessCluster;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.LongSerializer;

/**
 * An idempotent producer with acks=all. It writes number 0 to every partition, then number 1 to every partition, and so
 * on. It remembers the acknowledged records, so that a test can look for lost ones.
 */
final class NumberedRecords implements AutoCloseable {
    private static final Duration PROGRESS_WITHIN = Duration.ofMinutes(2);
    private static final int PAUSE_MS = 2;

    /** The settings of a producer that connects again quickly, and does not give up for five minutes. */
    static final Map<String, Object> PATIENT = Map.of(
            "linger.ms", 0,
            "delivery.timeout.ms", 300_000,
            "request.timeout.ms", 10_000,
            "reconnect.backoff.max.ms", 100);

    private final String topic;
    private final int partitions;
    private final Map<String, Object> settings;
    private final AtomicBoolean isEnding = new AtomicBoolean();
    private final AtomicLong newest = new AtomicLong();
    private final AtomicReference<Exception> refused = new AtomicReference<>();
    /** The acknowledged records. The key is the time of the answer, from {@link System#nanoTime}. */
    private final NavigableMap<Long, Written> acknowledged = new ConcurrentSkipListMap<>();

    private final Thread thread = new Thread(this::run, "numbered-records");

    record Written(int partition, long number) {}

    /** Writes with {@link #PATIENT} settings. */
    NumberedRecords(ProcessCluster cluster, String topic, int partitions) {
        this(cluster, topic, partitions, PATIENT);
    }

    /** Writes with {@code settings} instead of {@link #PATIENT}. An empty map gives Kafka's defaults. */
    NumberedRecords(ProcessCluster cluster, String topic, int partitions, Map<String, Object> settings) {
        this(cluster.connection(), topic, partitions, settings);
    }

    /**
     * Writes to the cluster that these client settings name.
     *
     * @param connection the settings by which a client connects to the cluster
     */
    NumberedRecords(Map<String, Object> connection, String topic, int partitions, Map<String, Object> settings) {
        this.topic = topic;
        this.partitions = partitions;
        this.settings = new HashMap<>(settings);
        this.settings.putAll(connection);
        thread.start();
    }

    private void run() {
        try (Producer<Long, Long> producer =
                new KafkaProducer<>(settings, new LongSerializer(), new LongSerializer())) {
            for (long number = 0; !isEnding.get(); number++) {
                newest.set(number);
                for (int partition = 0; partition < partitions; partition++) {
                    send(producer, new Written(partition, number));
                }
                if (number == 0) {
                    // A new leader may refuse the first batch and take the second. The first is then out of order for
                    // good (KAFKA-15591).
                    producer.flush();
                }
                Thread.sleep(PAUSE_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            refused.compareAndSet(null, e);
        }
    }

    private void send(Producer<Long, Long> producer, Written record) {
        var unused = producer.send(
                new ProducerRecord<>(topic, record.partition(), record.number(), record.number()),
                (metadata, failure) -> {
                    if (failure != null) {
                        refused.compareAndSet(null, failure);
                        return;
                    }
                    long nanos = System.nanoTime();
                    while (acknowledged.putIfAbsent(nanos, record) != null) {
                        nanos++;
                    }
                });
    }

    /** Waits until a record for {@code partition} is acknowledged after {@code sinceNanos}. Returns the delay. */
    Duration awaitNext(int partition, long sinceNanos) {
        Await.until(
                PROGRESS_WITHIN,
                () -> "a record for partition " + partition,
                () -> acknowledged.tailMap(sinceNanos, false).values().stream()
                        .anyMatch(record -> record.partition() == partition));
        return acknowledged.tailMap(sinceNanos, false).entrySet().stream()
                .filter(entry -> entry.getValue().partition() == partition)
                .findFirst()
                .map(entry -> Duration.ofNanos(entry.getKey() - sinceNanos))
                .orElseThrow();
    }

    /** Waits until {@code count} further records are sent to {@code partition} and acknowledged. */
    void awaitMore(int partition, int count) {
        long last = newest.get() + count;
        Await.until(
                PROGRESS_WITHIN,
                () -> "record " + last + " of partition " + partition,
                () -> acknowledged.descendingMap().values().stream()
                        .filter(record -> record.partition() == partition)
                        .findFirst()
                        .filter(record -> record.number() >= last)
                        .isPresent());
    }

    /**
     * Returns the longest time without an acknowledgement from the partition, counted from {@code sinceNanos}. Waits
     * first until the partition acknowledges a new record.
     */
    Duration longestPause(int partition, long sinceNanos) {
        awaitMore(partition, 1);
        long lastNanos = sinceNanos;
        long longestNanos = 0;
        for (Map.Entry<Long, Written> entry :
                acknowledged.tailMap(sinceNanos, false).entrySet()) {
            if (entry.getValue().partition() == partition) {
                longestNanos = Math.max(longestNanos, entry.getKey() - lastNanos);
                lastNanos = entry.getKey();
            }
        }
        return Duration.ofNanos(longestNanos);
    }

    /** Ends the producer, and returns the acknowledged numbers of each partition. Fails if a record was refused. */
    Map<Integer, List<Long>> end() throws InterruptedException {
        isEnding.set(true);
        thread.join();
        if (refused.get() != null) {
            throw new AssertionError("a record was refused", refused.get());
        }
        Map<Integer, List<Long>> numbers = new HashMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            int wanted = partition;
            numbers.put(
                    partition,
                    acknowledged.values().stream()
                            .filter(record -> record.partition() == wanted)
                            .map(Written::number)
                            .toList());
        }
        return numbers;
    }

    @Override
    public void close() {
        isEnding.set(true);
        thread.interrupt();
    }
}
