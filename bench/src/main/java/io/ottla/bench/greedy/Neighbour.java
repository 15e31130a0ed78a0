package io.ottla.bench.greedy;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Another user, whose Java producer writes 100 records a second and never retries. Each tenth record has 200 KB. */
final class Neighbour implements AutoCloseable {
    static final String TOPIC = "neighbour";

    private static final long PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final byte[] SMALL = new byte[100];
    private static final byte[] LARGE = new byte[200_000];

    private final Producer<byte[], byte[]> producer;

    /** @param latenciesMs from the time at which each record was due */
    record Writes(Histogram latenciesMs, List<Exception> failures) {}

    Neighbour(FullNode node) {
        Map<String, Object> settings = new HashMap<>();
        settings.put("bootstrap.servers", node.bootstrapOfUsers());
        settings.put("security.protocol", "SASL_PLAINTEXT");
        settings.put("sasl.mechanism", "PLAIN");
        settings.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"%s\" password=\"%1$s\";"
                        .formatted(FullNode.NEIGHBOUR));
        settings.put("enable.idempotence", false);
        settings.put("retries", 0);
        settings.put("linger.ms", 0);
        settings.put("compression.type", "lz4");
        this.producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Returns when all records have their outcomes. */
    Writes writeFor(Duration time) throws InterruptedException {
        Histogram latenciesMs = new ConcurrentHistogram(3);
        Queue<Exception> failures = new ConcurrentLinkedQueue<>();
        long begunNs = System.nanoTime();
        for (long count = 0; count < time.toNanos() / PERIOD_NS; count++) {
            long dueNs = begunNs + count * PERIOD_NS;
            TimeUnit.NANOSECONDS.sleep(dueNs - System.nanoTime());
            var unused = producer.send(new ProducerRecord<>(TOPIC, count % 10 == 0 ? LARGE : SMALL), (at, failure) -> {
                latenciesMs.recordValue(Math.max(0, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - dueNs)));
                if (failure != null) {
                    failures.add(failure);
                }
            });
        }
        producer.flush();
        return new Writes(latenciesMs, List.copyOf(failures));
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
