package io.ottla.bench.stock;

import io.ottla.bench.load.Payload;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Producers that take turns to send records with keys, at a fixed rate. A record begins with the time at which it was due.
 * So a pause of the cluster is charged to all records of that time, even if it blocks the producers.
 */
final class PacedProducers implements AutoCloseable {
    private static final List<byte[]> VALUES = Payload.values(1_000, Applications.RECORD_BYTES);
    private static final int KEYS = 1_000_000;

    /** The records of one tick are due together. A wake-up for each would take the brokers' processors. */
    private static final long TICK_NANOS = 1_000_000;

    private static final long TICKS_PER_SECOND = 1_000;

    private final List<KafkaProducer<String, byte[]>> producers = new ArrayList<>();
    private int recordsPerSecond;
    private final AtomicLong acknowledged = new AtomicLong();
    private long startNanos;
    private Repeated sends;
    private volatile Exception failure;
    private long sent;

    PacedProducers(Map<String, Object> connection, int count) {
        Map<String, Object> settings = new HashMap<>(connection);
        settings.put("compression.type", "lz4");
        for (int i = 0; i < count; i++) {
            producers.add(new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer()));
        }
    }

    void begin(int rate) {
        recordsPerSecond = rate;
        sent = 0;
        startNanos = System.nanoTime();
        sends = new Repeated(this::sendIfDue);
    }

    static long dueNanos(byte[] value) {
        return ByteBuffer.wrap(value).getLong();
    }

    private void sendIfDue() {
        long dueNanos = startNanos + sent * TICKS_PER_SECOND / recordsPerSecond * TICK_NANOS;
        long earlyNanos = dueNanos - System.nanoTime();
        if (earlyNanos > 0) {
            LockSupport.parkNanos(earlyNanos);
            return;
        }
        byte[] value = VALUES.get(Math.floorMod(sent, VALUES.size())).clone();
        ByteBuffer.wrap(value).putLong(dueNanos);
        var record = new ProducerRecord<>(Applications.TOPIC, "customer-" + sent % KEYS, value);
        var _ = producers.get(Math.floorMod(sent++, producers.size())).send(record, this::answered);
    }

    private void answered(RecordMetadata stored, Exception error) {
        if (error == null) {
            acknowledged.incrementAndGet();
        } else {
            failure = error;
        }
    }

    /** The number of acknowledged records. Fails if a record was refused. */
    long acknowledged() {
        sends.check();
        if (failure != null) {
            throw new IllegalStateException("a record was refused: " + failure, failure);
        }
        return acknowledged.get();
    }

    /** Stops sending, and waits for the answers. */
    void end() {
        if (sends != null) {
            sends.close();
        }
        producers.forEach(KafkaProducer::flush);
    }

    @Override
    public void close() {
        end();
        producers.forEach(KafkaProducer::close);
    }
}
