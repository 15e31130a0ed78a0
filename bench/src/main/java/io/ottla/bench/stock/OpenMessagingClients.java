package io.ottla.bench.stock;

import io.ottla.bench.load.Payload;
import io.ottla.testkit.Await;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * One idempotent producer of records without keys, and a group with one consumer that commits after each poll. They have
 * the settings of the driver {@code kafka-exactly-once} in OpenMessaging's benchmark, which uses no transactions. For use
 * by one thread.
 */
public final class OpenMessagingClients implements AutoCloseable {
    private static final String TOPIC = "messages";
    private static final String SIDE_TOPIC = "doomed";
    private static final int NODES = 3;
    private static final int VALUES = 1_000;
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration PAUSE = Duration.ofMillis(1);
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private static final Map<String, Object> PRODUCER = Map.of(
            "enable.idempotence",
            true,
            "acks",
            "all",
            "max.in.flight.requests.per.connection",
            1,
            "linger.ms",
            1,
            "batch.size",
            1 << 20);

    private static final Map<String, Object> CONSUMER = Map.of(
            "group.id",
            "subscription",
            "auto.offset.reset",
            "earliest",
            "enable.auto.commit",
            false,
            "max.partition.fetch.bytes",
            10 << 20);

    private final Map<String, Object> connection;
    private final int partitions;
    private final KafkaProducer<byte[], byte[]> producer;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Recorder publishNanos = new Recorder(3);
    private final Recorder endToEndNanos = new Recorder(3);
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong read = new AtomicLong();
    private volatile boolean isAssigned;
    private volatile Exception failure;
    private Repeated polls;
    private Repeated sends;
    private volatile boolean isPaused;

    /** @param recordsPerSecond 0 for no limit. A record is then due when the producer is ready to take it */
    public record Load(int recordsPerSecond, int recordBytes) {
        public static Load of(int recordsPerSecond, int recordBytes) {
            return new Load(recordsPerSecond, recordBytes);
        }

        public static Load unlimited(int recordBytes) {
            return new Load(0, recordBytes);
        }

        long dueNanos(long startNanos, long sentSince) {
            return recordsPerSecond == 0
                    ? System.nanoTime()
                    : startNanos + sentSince * 1_000_000_000L / recordsPerSecond;
        }
    }

    public OpenMessagingClients(Map<String, Object> connection, int partitions) {
        this.connection = connection;
        this.partitions = partitions;
        producer = new KafkaProducer<>(with(PRODUCER), new ByteArraySerializer(), new ByteArraySerializer());
        consumer = new KafkaConsumer<>(with(CONSUMER), new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private Map<String, Object> with(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(connection);
        settings.putAll(more);
        return settings;
    }

    /** Creates the topic, and returns when the consumer has its partitions. */
    public void start(Map<String, String> topicSettings) {
        try (SpreadTopics topics = new SpreadTopics(connection, NODES)) {
            topics.create(TOPIC, partitions, topicSettings);
        }
        consumer.subscribe(List.of(TOPIC));
        polls = new Repeated(this::poll);
        Await.until(PATIENCE, () -> "the group to form", () -> {
            polls.check();
            return isAssigned;
        });
    }

    /** While the consumer is paused, it falls behind. */
    public void pauseConsumer(boolean pauses) {
        isPaused = pauses;
    }

    private void poll() {
        if (isPaused) {
            LockSupport.parkNanos(PAUSE.toNanos());
            return;
        }
        ConsumerRecords<byte[], byte[]> polled = consumer.poll(POLL);
        long nowNanos = System.nanoTime();
        polled.forEach(record -> endToEndNanos.recordValue(nowNanos - PacedProducers.dueNanos(record.value())));
        if (!polled.isEmpty()) {
            consumer.commitAsync(nextOffsetsOf(polled), null);
            read.addAndGet(polled.count());
        } else if (!isAssigned) {
            isAssigned = consumer.assignment().size() == partitions;
        }
    }

    /** Clients before 4.0 lack {@code nextOffsets}. */
    private static Map<TopicPartition, OffsetAndMetadata> nextOffsetsOf(ConsumerRecords<?, ?> polled) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (TopicPartition partition : polled.partitions()) {
            offsets.put(
                    partition,
                    new OffsetAndMetadata(polled.records(partition).getLast().offset() + 1));
        }
        return offsets;
    }

    public void configureTopic(String key, String value) {
        try (SpreadTopics topics = new SpreadTopics(connection, NODES)) {
            topics.configure(TOPIC, key, value);
        }
    }

    /** Creates a second topic with as many partitions, and fills it with so many records of 1 KB. */
    public void fillSideTopic(int records) {
        try (SpreadTopics topics = new SpreadTopics(connection, NODES)) {
            topics.create(SIDE_TOPIC, partitions);
        }
        byte[] value = new byte[1_024];
        for (int i = 0; i < records; i++) {
            var unused = producer.send(new ProducerRecord<>(SIDE_TOPIC, value));
        }
        producer.flush();
    }

    public void deleteSideTopic() {
        try (SpreadTopics topics = new SpreadTopics(connection, NODES)) {
            topics.delete(SIDE_TOPIC);
        }
    }

    /** Sends until {@link #finish}. Latency counts from the time at which a record is due, even if the producer blocks. */
    public void send(Load load) {
        List<byte[]> values = Payload.values(VALUES, load.recordBytes());
        long startNanos = System.nanoTime();
        long sentBefore = sent.get();
        sends = new Repeated(() -> sendIfDue(values, load.dueNanos(startNanos, sent.get() - sentBefore)));
    }

    /** The records that are sent, and that the consumer has not read yet. */
    public long unread() {
        check();
        return sent.get() - read.get();
    }

    private void sendIfDue(List<byte[]> values, long dueNanos) {
        long earlyNanos = dueNanos - System.nanoTime();
        if (earlyNanos > 0) {
            LockSupport.parkNanos(earlyNanos);
            return;
        }
        byte[] value = values.get(Math.floorMod(sent.getAndIncrement(), VALUES)).clone();
        ByteBuffer.wrap(value).putLong(dueNanos);
        var unused = producer.send(new ProducerRecord<>(TOPIC, value), (stored, error) -> {
            if (error == null) {
                publishNanos.recordValue(System.nanoTime() - dueNanos);
            } else {
                failure = error;
            }
        });
    }

    /** The times until the acknowledgement, for the records that got one since the last call. */
    public Histogram takePublishNanos() {
        check();
        return publishNanos.getIntervalHistogram();
    }

    /** The times from producer to consumer of the records that were read since the last call. */
    public Histogram takeEndToEndNanos() {
        return endToEndNanos.getIntervalHistogram();
    }

    /** Stops the producer. Fails unless the group then has read exactly as many records as were sent. */
    public void finish() {
        sends.close();
        producer.flush();
        Await.until(PATIENCE, () -> sent + " records; the group has read " + read, () -> {
            check();
            return read.get() == sent.get();
        });
    }

    private void check() {
        sends.check();
        polls.check();
        if (failure != null) {
            throw new IllegalStateException("a record was refused: " + failure, failure);
        }
    }

    @Override
    public void close() {
        if (polls != null) {
            polls.close();
        }
        producer.close(Duration.ZERO);
        consumer.close();
    }
}
