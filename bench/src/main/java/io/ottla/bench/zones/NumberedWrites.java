package io.ottla.bench.zones;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Writes numbered records to the partitions in turn, by Kafka's idempotent producer with {@code acks=all} and its
 * default timeouts. Reads them back at the end.
 */
final class NumberedWrites implements AutoCloseable {
    private static final int RECORD_BYTES = 1_000;
    private static final int TICKS_PER_SECOND = 10;
    private static final long TICK_NANOS = TimeUnit.SECONDS.toNanos(1) / TICKS_PER_SECOND;

    /** @param missing the acknowledged records that no partition has */
    record Audit(int acknowledged, int missing, int duplicated) {}

    private final Map<String, Object> connection;
    private final List<TopicPartition> partitions;
    private final KafkaProducer<byte[], byte[]> producer;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Queue<Integer> acknowledged = new ConcurrentLinkedQueue<>();
    private final Queue<Exception> failures = new ConcurrentLinkedQueue<>();
    private final AtomicLong longestWaitNanos = new AtomicLong();

    // These belong to the timer's thread once it runs.
    private int sent;
    private long ticks;
    private Future<?> ticking;

    NumberedWrites(Map<String, Object> connection, List<TopicPartition> partitions) {
        this.connection = connection;
        this.partitions = partitions;
        Map<String, Object> settings = new HashMap<>(connection);
        settings.put("acks", "all");
        // Most batches have one record. At the default size, 2,048 of them would fill the producer's buffer.
        settings.put("batch.size", 2 * RECORD_BYTES);
        producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Writes one record to each partition, and waits for the answers. */
    void writeToAll() {
        // One after the other, each new topic would wait for a request of its own.
        try (var lookUps = Executors.newCachedThreadPool()) {
            partitions.stream()
                    .map(TopicPartition::topic)
                    .distinct()
                    .forEach(topic -> lookUps.execute(() -> producer.partitionsFor(topic)));
        }
        partitions.forEach(each -> send(System.nanoTime()));
        producer.flush();
    }

    /** Writes until {@link #end}. A record's wait counts from the time at which it was due. */
    void begin(int recordsPerSecond) {
        long beganNanos = System.nanoTime();
        int first = sent;
        Runnable tick = () -> {
            long dueNanos = beganNanos + ticks++ * TICK_NANOS;
            while (sent - first < ticks * recordsPerSecond / TICKS_PER_SECOND) {
                send(dueNanos);
            }
        };
        ticking = timer.scheduleAtFixedRate(tick, 0, TICK_NANOS, TimeUnit.NANOSECONDS);
    }

    private void send(long dueNanos) {
        int number = sent++;
        TopicPartition to = partitions.get(number % partitions.size());
        byte[] value = ByteBuffer.allocate(RECORD_BYTES).putInt(number).array();
        var unused = producer.send(new ProducerRecord<>(to.topic(), to.partition(), null, value), (stored, error) -> {
            longestWaitNanos.accumulateAndGet(System.nanoTime() - dueNanos, Math::max);
            if (error == null) {
                acknowledged.add(number);
            } else {
                failures.add(error);
            }
        });
    }

    /** Stops the writes, and waits for their answers. */
    void end() {
        if (ticking.isDone()) {
            throw new IllegalStateException("the producer has failed", ticking.exceptionNow());
        }
        timer.close();
        producer.flush();
    }

    List<Exception> failures() {
        return List.copyOf(failures);
    }

    /** The longest wait of the writes that were answered since the last call. */
    Duration takeLongestWait() {
        return Duration.ofNanos(longestWaitNanos.getAndSet(0));
    }

    /** Reads all partitions to their ends. */
    Audit readBack() throws InterruptedException {
        BitSet found = new BitSet();
        AtomicLong read = new AtomicLong();
        Map<String, Object> settings = new HashMap<>(connection);
        // Each poll visits all partitions.
        settings.put("max.poll.records", Integer.MAX_VALUE);
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = new HashMap<>(consumer.endOffsets(partitions, Topics.PATIENCE.limit()));
            ends.values().removeIf(endOffset -> endOffset == 0);
            Topics.PATIENCE.await("the ends of all partitions", () -> {
                for (var record : consumer.poll(Duration.ofSeconds(1))) {
                    found.set(ByteBuffer.wrap(record.value()).getInt());
                    read.incrementAndGet();
                    ends.remove(new TopicPartition(record.topic(), record.partition()), record.offset() + 1);
                }
                return ends.isEmpty();
            });
        }
        int missing =
                (int) acknowledged.stream().filter(number -> !found.get(number)).count();
        return new Audit(acknowledged.size(), missing, read.intValue() - found.cardinality());
    }

    @Override
    public void close() {
        timer.shutdownNow();
        producer.close(Duration.ZERO);
    }
}
