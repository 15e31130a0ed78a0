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
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * One idempotent producer of records without keys, and a group with one consumer that commits after each poll. They have
 * the settings of the driver {@code kafka-exactly-once} in OpenMessaging's benchmark, which uses no transactions. For use
 * by one thread.
 */
public final class OpenMessagingClients implements AutoCloseable {
    /** In place of a rate. A record is then due when the producer is ready to take it. */
    public static final int UNLIMITED = 0;

    private static final String TOPIC = "messages";
    private static final int PARTITIONS = 100;
    private static final int NODES = 3;
    private static final List<byte[]> VALUES = Payload.values(1_000, 1_024);
    private static final Duration POLL = Duration.ofMillis(100);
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
    private final KafkaProducer<byte[], byte[]> producer;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Recorder publishNanos = new Recorder(3);
    private final Recorder endToEndNanos = new Recorder(3);
    private final AtomicLong read = new AtomicLong();
    private volatile boolean isAssigned;
    private volatile Exception failure;
    private Repeated polls;
    private Repeated sends;
    private long sent;

    public OpenMessagingClients(Map<String, Object> connection) {
        this.connection = connection;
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
            topics.create(TOPIC, PARTITIONS, topicSettings);
        }
        consumer.subscribe(List.of(TOPIC));
        polls = new Repeated(this::poll);
        Await.until(PATIENCE, () -> "the group to form", () -> {
            polls.check();
            return isAssigned;
        });
    }

    private void poll() {
        ConsumerRecords<byte[], byte[]> polled = consumer.poll(POLL);
        long nowNanos = System.nanoTime();
        polled.forEach(record -> endToEndNanos.recordValue(nowNanos - PacedProducers.dueNanos(record.value())));
        if (!polled.isEmpty()) {
            consumer.commitAsync(polled.nextOffsets(), null);
            read.addAndGet(polled.count());
        } else if (!isAssigned) {
            isAssigned = consumer.assignment().size() == PARTITIONS;
        }
    }

    /** Sends until {@link #finish}. Latency counts from the time at which a record is due, even if the producer blocks. */
    public void send(int recordsPerSecond) {
        long startNanos = System.nanoTime();
        long sentBefore = sent;
        sends = new Repeated(() -> sendIfDue(
                recordsPerSecond == UNLIMITED
                        ? System.nanoTime()
                        : startNanos + (sent - sentBefore) * 1_000_000_000L / recordsPerSecond));
    }

    private void sendIfDue(long dueNanos) {
        long earlyNanos = dueNanos - System.nanoTime();
        if (earlyNanos > 0) {
            LockSupport.parkNanos(earlyNanos);
            return;
        }
        byte[] value = VALUES.get(Math.floorMod(sent++, VALUES.size())).clone();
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
            return read.get() == sent;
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
