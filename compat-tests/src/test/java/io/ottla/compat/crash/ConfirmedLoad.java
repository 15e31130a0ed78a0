package io.ottla.compat.crash;

import io.ottla.compat.clients.Clients;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Writes records, offsets and transactions side by side, and remembers their acknowledgements over several runs. */
final class ConfirmedLoad {
    static final Duration PATIENCE = Duration.ofMinutes(3);
    static final List<TopicPartition> RECORDS = partitions("records", 6);

    /** Each transaction writes its key to both. */
    static final List<TopicPartition> PAIR = partitions("pairs", 2);

    static final String GROUP = "readers";
    static final String ABORTED = "aborted";
    static final Map<String, Object> TRANSACTIONAL =
            Map.of("transactional.id", "pairs", "max.block.ms", PATIENCE.toMillis());

    private static final String VALUE = "v".repeat(1_000);
    private static final int PAUSE_MS = 5;

    private final AtomicLong numbers = new AtomicLong();
    private final Set<String> records = ConcurrentHashMap.newKeySet();
    private final Set<String> transactions = ConcurrentHashMap.newKeySet();
    private final AtomicLong offset = new AtomicLong();
    private final List<Runnable> endings = new ArrayList<>();

    private interface Write {
        void run() throws Exception;
    }

    private static List<TopicPartition> partitions(String topic, int count) {
        return IntStream.range(0, count)
                .mapToObj(index -> new TopicPartition(topic, index))
                .toList();
    }

    /** Starts new clients, and returns when each kind of work has had so many acknowledgements. They go on. */
    void start(String bootstrap, int writes) {
        Producer<String, String> plain = Clients.producer(bootstrap, Map.of("linger.ms", 0));
        Producer<String, String> transactional = Clients.producer(bootstrap, TRANSACTIONAL);
        Admin admin = Clients.admin(bootstrap);
        ExecutorService threads = Executors.newCachedThreadPool();
        endings.add(() -> {
            threads.shutdownNow();
            plain.close(Duration.ZERO);
            transactional.close(Duration.ZERO);
            admin.close(Duration.ZERO);
            threads.close();
        });
        transactional.initTransactions();
        List<AtomicInteger> counts = new ArrayList<>();
        List<Future<?>> loops = new ArrayList<>();
        for (Write write : List.<Write>of(() -> produce(plain), () -> commit(admin), () -> transact(transactional))) {
            AtomicInteger count = new AtomicInteger();
            counts.add(count);
            loops.add(threads.submit(() -> {
                while (true) {
                    write.run();
                    count.incrementAndGet();
                    Thread.sleep(PAUSE_MS);
                }
            }));
        }
        Await.until(PATIENCE, () -> writes + " writes of each kind, but got " + counts, () -> {
            for (Future<?> loop : loops) {
                if (loop.isDone()) {
                    throw new AssertionError("a client has failed", loop.exceptionNow());
                }
            }
            return counts.stream().allMatch(count -> count.get() >= writes);
        });
    }

    private void produce(Producer<String, String> producer) throws Exception {
        Map<String, Future<?>> sent = new HashMap<>();
        for (TopicPartition partition : RECORDS) {
            String key = Long.toString(numbers.incrementAndGet());
            sent.put(key, producer.send(record(partition, key)));
        }
        for (var one : sent.entrySet()) {
            one.getValue().get();
            records.add(one.getKey());
        }
    }

    private void commit(Admin admin) {
        var next = Map.of(RECORDS.getFirst(), new OffsetAndMetadata(offset.get() + 1));
        Clients.ask(() -> admin.alterConsumerGroupOffsets(GROUP, next).all());
        offset.incrementAndGet();
    }

    private void transact(Producer<String, String> producer) throws Exception {
        long number = numbers.incrementAndGet();
        String key = number % 7 == 0 ? ABORTED : Long.toString(number);
        producer.beginTransaction();
        for (TopicPartition partition : PAIR) {
            producer.send(record(partition, key)).get();
        }
        if (key.equals(ABORTED)) {
            producer.abortTransaction();
        } else {
            producer.commitTransaction();
            transactions.add(key);
        }
    }

    private static ProducerRecord<String, String> record(TopicPartition partition, String key) {
        return new ProducerRecord<>(partition.topic(), partition.partition(), key, VALUE);
    }

    Confirmed confirmed() {
        return new Confirmed(Set.copyOf(records), offset.get(), Set.copyOf(transactions));
    }

    /** Ends the clients at once, so that no retry hides a loss. */
    void stop() {
        endings.forEach(Runnable::run);
        endings.clear();
    }
}
