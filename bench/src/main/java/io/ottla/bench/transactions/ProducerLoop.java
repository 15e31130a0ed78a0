package io.ottla.bench.transactions;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * A Java producer that sends some records, waits for their acknowledgements, and begins again, on a thread of its own. One
 * other thread starts it, takes its measurements and ends it.
 */
public final class ProducerLoop {
    private final String topic;
    private final Pass pass;
    private final KafkaProducer<byte[], byte[]> producer;
    private final Recorder latencies = new Recorder(3);
    private final Thread thread;
    private volatile boolean ending;
    private volatile Exception failure;

    /** The records between two waits. They go to the partitions in turn. */
    public record Pass(int records, int recordBytes, int partitions, boolean isTransaction) {
        public static Pass transactionOf(int records) {
            return new Pass(records, 100, 8, true);
        }
    }

    public ProducerLoop(String bootstrap, String topic, Pass pass) {
        this.topic = topic;
        this.pass = pass;
        Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", bootstrap, "linger.ms", 0));
        if (pass.isTransaction()) {
            settings.put("transactional.id", UUID.randomUUID().toString());
        }
        this.producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
        if (pass.isTransaction()) {
            producer.initTransactions();
        }
        this.thread = Thread.ofPlatform().name("producer").start(this::run);
    }

    private void run() {
        byte[] value = new byte[pass.recordBytes()];
        try {
            while (!ending) {
                long begunNanos = System.nanoTime();
                if (pass.isTransaction()) {
                    producer.beginTransaction();
                    send(value);
                    producer.commitTransaction();
                } else {
                    send(value);
                }
                latencies.recordValue(System.nanoTime() - begunNanos);
            }
        } catch (RuntimeException broken) {
            failure = broken;
        }
    }

    private void send(byte[] value) {
        for (int i = 0; i < pass.records(); i++) {
            var unused = producer.send(
                    new ProducerRecord<>(topic, i % pass.partitions(), null, value),
                    (_, refusal) -> failure = refusal == null ? failure : refusal);
        }
        // Without this, Kafka's client may also send EndTxn before the records of a very short transaction.
        producer.flush();
    }

    /** The durations of the passes since the last call, in nanoseconds. */
    public Histogram takeLatencies() {
        if (failure != null) {
            throw new IllegalStateException("the producer has failed", failure);
        }
        return latencies.getIntervalHistogram();
    }

    /** Ends after the current pass. */
    public void end() throws InterruptedException {
        ending = true;
        thread.join();
        producer.close();
    }
}
