package io.ottla.compat.cluster;

import io.ottla.compat.clients.Clients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** A transactional producer and two groups, which note what the cluster has confirmed. Each ends at its first error. */
final class AccountedLoad implements AutoCloseable {
    static final List<String> GROUPS = List.of("billing", "shipping");
    private static final int RECORDS_OF_TRANSACTION = 12;

    /** The values of committed records by their places, such as {@code 2@4711}. */
    final Map<String, String> committed = new ConcurrentHashMap<>();

    /** The values of a transaction whose commit has got no answer. */
    final Set<String> inDoubt = ConcurrentHashMap.newKeySet();

    /** By group and partition: the last confirmed offset, and a later one that got no answer. */
    final Map<String, Map<Integer, List<Long>>> offsets = new ConcurrentHashMap<>();

    private final String bootstrap;
    private final String topic;
    private final int partitions;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> clients = new ArrayList<>();
    private volatile boolean isStopped;

    AccountedLoad(String bootstrap, String topic, int partitions) {
        this.bootstrap = bootstrap;
        this.topic = topic;
        this.partitions = partitions;
        clients.add(threads.submit(this::produce));
        GROUPS.forEach(group -> clients.add(threads.submit(() -> consume(group))));
    }

    boolean haveAllCommitted() {
        return offsets.size() == GROUPS.size() && offsets.values().stream().allMatch(own -> own.size() == partitions);
    }

    private void produce() {
        Map<String, Object> settings =
                Map.of("transactional.id", "load", "request.timeout.ms", 10_000, "delivery.timeout.ms", 15_000);
        try (Producer<String, String> producer = Clients.producer(bootstrap, settings)) {
            producer.initTransactions();
            for (int number = 0; !isStopped && transact(producer, number); ) {
                number++;
            }
        }
    }

    /** Each third transaction aborts. Returns false after an error. */
    private boolean transact(Producer<String, String> producer, int number) {
        producer.beginTransaction();
        Map<String, Future<RecordMetadata>> sent = new HashMap<>();
        Map<String, String> placed = new HashMap<>();
        try {
            for (int i = 0; i < RECORDS_OF_TRANSACTION; i++) {
                String value = number + "." + i + "-".repeat(1_000);
                sent.put(value, producer.send(new ProducerRecord<>(topic, i % partitions, null, value)));
            }
            for (var record : sent.entrySet()) {
                RecordMetadata place = record.getValue().get();
                placed.put(place.partition() + "@" + place.offset(), record.getKey());
            }
        } catch (ExecutionException | InterruptedException | KafkaException failed) {
            producer.abortTransaction();
            return false;
        }
        if (number % 3 == 2) {
            producer.abortTransaction();
        } else {
            inDoubt.addAll(sent.keySet());
            producer.commitTransaction();
            committed.putAll(placed);
            inDoubt.clear();
        }
        return true;
    }

    private void consume(String group) {
        Map<String, Object> settings = Map.of(
                "group.id",
                group,
                "enable.auto.commit",
                false,
                "auto.offset.reset",
                "earliest",
                "isolation.level",
                "read_committed",
                "max.poll.records",
                7,
                "default.api.timeout.ms",
                15_000);
        try (var consumer = Clients.consumer(bootstrap, settings)) {
            consumer.subscribe(List.of(topic));
            while (!isStopped) {
                Map<TopicPartition, OffsetAndMetadata> next =
                        consumer.poll(Duration.ofMillis(100)).nextOffsets();
                Map<Integer, List<Long>> own = offsets.computeIfAbsent(group, _ -> new ConcurrentHashMap<>());
                next.forEach((name, offset) -> own.computeIfPresent(
                        name.partition(), (_, before) -> List.of(before.getFirst(), offset.offset())));
                try {
                    consumer.commitSync(next);
                } catch (KafkaException failed) {
                    return;
                }
                next.forEach((name, offset) -> own.put(name.partition(), List.of(offset.offset())));
            }
        }
    }

    @Override
    public void close() {
        isStopped = true;
        threads.close();
        clients.forEach(Future::resultNow);
    }
}
