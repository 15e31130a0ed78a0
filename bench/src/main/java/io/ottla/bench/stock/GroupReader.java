package io.ottla.bench.stock;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Recorder;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** A member of a consumer group that measures the age of the records of {@link PacedProducers}, on a thread of its own. */
final class GroupReader implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Recorder latencyNanos;
    private final AtomicLong records = new AtomicLong();
    private final Repeated polls;
    private volatile int partitions;

    GroupReader(Map<String, Object> connection, String group, Recorder latencyNanos) {
        Map<String, Object> settings = new HashMap<>(connection);
        settings.put("group.id", group);
        settings.put("auto.offset.reset", "earliest");
        this.latencyNanos = latencyNanos;
        consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.subscribe(List.of(Applications.TOPIC));
        polls = new Repeated(this::poll);
    }

    private void poll() {
        ConsumerRecords<byte[], byte[]> polled = consumer.poll(POLL);
        long nowNanos = System.nanoTime();
        polled.forEach(record -> latencyNanos.recordValue(nowNanos - PacedProducers.dueNanos(record.value())));
        if (records.addAndGet(polled.count()) == 0) {
            partitions = consumer.assignment().size();
        }
    }

    /** The number of partitions that this member has, until it reads its first record. */
    int partitions() {
        polls.check();
        return partitions;
    }

    long records() {
        polls.check();
        return records.get();
    }

    @Override
    public void close() {
        polls.close();
        consumer.close();
    }
}
