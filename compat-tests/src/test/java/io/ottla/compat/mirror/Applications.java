package io.ottla.compat.mirror;

import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** An idempotent producer, a transactional one, and a group that reads what they commit. They note all that they see. */
final class Applications {
    static final String TOPIC = "orders";
    static final String GROUP = "billing";
    static final int PARTITIONS = 3;

    private static final String FAULT_OF_CLUSTER_CHECK = "There are no in-flight requests for node";

    /** For each value that a broker has acknowledged, its partition and offset. */
    final Map<String, String> acknowledged = new ConcurrentHashMap<>();

    final Set<String> aborted = ConcurrentHashMap.newKeySet();

    /** The values that the group has got, as often as it got them. */
    final Queue<String> consumed = new ConcurrentLinkedQueue<>();

    /** The errors of the idempotent producer and of the group. The transactional one has to begin again after a move. */
    final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

    private final AtomicInteger numbers = new AtomicInteger();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean isRunning;
    private volatile boolean checksCluster = true;

    /** Makes later consumers accept a broker of another cluster. */
    void turnOffClusterCheck() {
        checksCluster = false;
    }

    void start(String address) {
        isRunning = true;
        for (Runnable work :
                List.<Runnable>of(() -> produce(address), () -> transact(address), () -> consume(address))) {
            threads.add(Thread.ofPlatform()
                    .daemon()
                    .uncaughtExceptionHandler((thread, e) -> failures.add(e))
                    .start(work));
        }
    }

    void stop() throws InterruptedException {
        isRunning = false;
        for (Thread thread : threads) {
            thread.join();
        }
        threads.clear();
    }

    /** Waits until each of the three has done more work. */
    void awaitProgress() {
        for (String kind : List.of("plain", "transaction")) {
            long before = count(acknowledged.keySet(), kind);
            long read = count(consumed, kind);
            Await.until(
                    Duration.ofMinutes(3),
                    () -> "progress of " + kind + "; " + failures,
                    () -> count(acknowledged.keySet(), kind) > before + 50 && count(consumed, kind) > read + 50);
        }
    }

    private static long count(Collection<String> values, String kind) {
        return values.stream().filter(value -> value.startsWith(kind)).count();
    }

    private static KafkaProducer<String, String> producer(String address, Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(own);
        settings.put("bootstrap.servers", address);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private ProducerRecord<String, String> next(String kind) {
        int number = numbers.incrementAndGet();
        return new ProducerRecord<>(TOPIC, number % PARTITIONS, null, kind + " " + number);
    }

    static String place(int partition, long offset) {
        return partition + "@" + offset;
    }

    /** Some batches are in flight at any time, so that a move loses their answers. */
    private void produce(String address) {
        Semaphore room = new Semaphore(20);
        try (var producer =
                producer(address, Map.of("compression.type", "lz4", "delivery.timeout.ms", 240_000, "linger.ms", 2))) {
            while (isRunning) {
                room.acquireUninterruptibly();
                ProducerRecord<String, String> record = next("plain");
                var unused = producer.send(record, (stored, failure) -> {
                    if (failure == null) {
                        acknowledged.put(record.value(), place(stored.partition(), stored.offset()));
                    } else {
                        failures.add(failure);
                    }
                    room.release();
                });
            }
        }
    }

    private void transact(String address) {
        while (isRunning) {
            var producer = producer(
                    address,
                    Map.of("transactional.id", "ledger", "transaction.timeout.ms", 5_000, "max.block.ms", 10_000));
            try {
                producer.initTransactions();
                for (int count = 0; isRunning; count++) {
                    transactOnce(producer, count % 4 != 0);
                }
            } catch (KafkaException | IllegalStateException | ExecutionException | TimeoutException moved) {
                // The outcome of its last transaction is unknown, and a new producer takes its place.
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            } finally {
                producer.close(Duration.ZERO);
            }
        }
    }

    private void transactOnce(Producer<String, String> producer, boolean commits)
            throws ExecutionException, InterruptedException, TimeoutException {
        producer.beginTransaction();
        Map<String, String> places = new HashMap<>();
        for (int i = 0; i < PARTITIONS; i++) {
            ProducerRecord<String, String> record = next("transaction");
            RecordMetadata stored = producer.send(record).get(10, TimeUnit.SECONDS);
            places.put(record.value(), place(stored.partition(), stored.offset()));
        }
        if (commits) {
            producer.commitTransaction();
            acknowledged.putAll(places);
        } else {
            aborted.addAll(places.keySet());
            producer.abortTransaction();
        }
    }

    /** Replaces a consumer that fails in its check of the cluster id, as the manual advises. */
    private void consume(String address) {
        while (isRunning) {
            try {
                runConsumer(address);
            } catch (IllegalStateException failure) {
                if (!checksCluster || !String.valueOf(failure.getMessage()).startsWith(FAULT_OF_CLUSTER_CHECK)) {
                    throw failure;
                }
            }
        }
    }

    /** Begins at the end where it has no offset, so that a lost offset shows as skipped records. */
    private void runConsumer(String address) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                address,
                "group.id",
                GROUP,
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "latest",
                "auto.commit.interval.ms",
                200,
                "metadata.cluster.check.enable",
                checksCluster,
                "heartbeat.interval.ms",
                500);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            while (isRunning) {
                consumer.poll(Duration.ofMillis(50)).forEach(record -> consumed.add(record.value()));
            }
        }
    }
}
