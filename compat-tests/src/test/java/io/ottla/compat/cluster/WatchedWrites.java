package io.ottla.compat.cluster;

import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes to all partitions of a topic, and tells refusals from redirects. A producer without retries shows each error
 * that a stock producer hides. Both would wait for a missing leader, so a third client watches the metadata.
 */
final class WatchedWrites implements AutoCloseable {
    /** Each handover causes these, and a producer then finds the new leader. */
    private static final Set<Class<?>> REDIRECTS = Set.of(NotLeaderOrFollowerException.class, NetworkException.class);

    private static final long PAUSE_MS = 20;
    private static final Duration WITHIN = Duration.ofMinutes(3);

    private final String topic;
    private final int partitions;
    private final Producer<String, String> stock;
    private final Producer<String, String> withoutRetries;
    private final KafkaConsumer<String, String> watcher;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> loops = new ArrayList<>();

    private final AtomicLong ofStock = new AtomicLong();
    private final AtomicLong ofOneTry = new AtomicLong();
    private final Map<String, Integer> redirects = new ConcurrentSkipListMap<>();
    private final Map<String, Integer> refusals = new ConcurrentSkipListMap<>();
    private volatile boolean isOver;

    WatchedWrites(Map<String, Object> connection, String topic, int partitions) {
        this.topic = topic;
        this.partitions = partitions;
        Map<String, Object> once = new HashMap<>(connection);
        once.putAll(Map.of("retries", 0, "enable.idempotence", false));
        stock = new KafkaProducer<>(connection, new StringSerializer(), new StringSerializer());
        withoutRetries = new KafkaProducer<>(once, new StringSerializer(), new StringSerializer());
        watcher = new KafkaConsumer<>(connection, new StringDeserializer(), new StringDeserializer());
    }

    /** Returns once each partition takes records, and goes on in the background. */
    void begin() {
        write(stock, this::countStock);
        stock.flush();
        repeat(() -> write(stock, this::countStock));
        repeat(() -> write(withoutRetries, this::countOneTry));
        repeat(this::lookForLeaders);
        awaitMore();
    }

    private void repeat(Runnable step) {
        loops.add(threads.submit(() -> {
            while (!isOver) {
                step.run();
                Thread.sleep(PAUSE_MS);
            }
            return null;
        }));
    }

    private void write(Producer<String, String> producer, Consumer<Exception> outcome) {
        Callback callback = (written, failure) -> outcome.accept(failure);
        for (int partition = 0; partition < partitions; partition++) {
            var unused = producer.send(new ProducerRecord<>(topic, partition, null, "a record"), callback);
        }
    }

    private void countStock(Exception failure) {
        if (failure == null) {
            ofStock.incrementAndGet();
        } else {
            refusals.merge("a stock producer's " + failure.getClass().getSimpleName(), 1, Integer::sum);
        }
    }

    private void countOneTry(Exception failure) {
        if (failure == null) {
            ofOneTry.incrementAndGet();
        } else {
            (REDIRECTS.contains(failure.getClass()) ? redirects : refusals)
                    .merge(failure.getClass().getSimpleName(), 1, Integer::sum);
        }
    }

    private void lookForLeaders() {
        for (PartitionInfo partition : watcher.listTopics(WITHIN).getOrDefault(topic, List.of())) {
            if (partition.leader() == null || partition.leader().isEmpty()) {
                refusals.merge("a partition without a leader", 1, Integer::sum);
            }
        }
    }

    private void awaitMore() {
        for (AtomicLong written : List.of(ofStock, ofOneTry)) {
            long before = written.get();
            Await.until(WITHIN, () -> "more records, after " + this, () -> written.get() > before + partitions);
        }
    }

    /** Returns when each record has its outcome. */
    void end() throws ExecutionException, InterruptedException {
        awaitMore();
        isOver = true;
        for (Future<?> loop : loops) {
            loop.get();
        }
        stock.flush();
        withoutRetries.flush();
    }

    /** The number of each kind. */
    Map<String, Integer> refusals() {
        return refusals;
    }

    @Override
    public String toString() {
        return ofStock + " records written with retries, and " + ofOneTry + " without; redirects: " + redirects
                + "; refusals: " + refusals;
    }

    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
        stock.close(Duration.ZERO);
        withoutRetries.close(Duration.ZERO);
        watcher.close();
    }
}
