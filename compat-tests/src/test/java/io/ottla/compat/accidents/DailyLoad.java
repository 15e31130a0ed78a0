package io.ottla.compat.accidents;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.LongDeserializer;

/**
 * For tests: an application whose clients all keep up, with up to 300 records a second.
 *
 * <pre>
 *   producer ──► numbers ──► classic group, in transactions ──► copies ──► consumer group, read_committed
 *                    └─────► share group
 * </pre>
 */
final class DailyLoad {
    private static final String COPIES = "copies";
    private static final Duration ROUND = Duration.ofMillis(200);
    private static final int RECORDS_OF_PARTITION = 20;
    private static final int CLIENTS = 4;

    /** On a busy machine, the load goes on for up to this long, until each client has had records. */
    private static final Duration OVERTIME = Duration.ofMinutes(3);

    private final ThreeNodes nodes;
    private final Set<Round> served = ConcurrentHashMap.newKeySet();
    private long endNanos;

    private interface Round {
        /** Returns the number of records. */
        int run() throws InterruptedException;
    }

    DailyLoad(ThreeNodes nodes) {
        this.nodes = nodes;
    }

    /** Returns the number of records that each client has handled. */
    Map<String, Long> runFor(Duration span) throws Exception {
        nodes.admin()
                .createTopics(List.of(new NewTopic(COPIES, 6, (short) 3)))
                .all()
                .get();
        endNanos = System.nanoTime() + span.toNanos();
        Map<String, Long> counts = new TreeMap<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            Map<String, Future<Long>> clients = Map.of(
                    "produced", threads.submit(this::produce),
                    "copied", threads.submit(this::copy),
                    "consumed", threads.submit(this::consume),
                    "shared", threads.submit(this::share));
            for (var client : clients.entrySet()) {
                counts.put(client.getKey(), client.getValue().get());
            }
        }
        return counts;
    }

    private long repeat(Round round) throws InterruptedException {
        long count = 0;
        while (System.nanoTime() - endNanos < (served.size() < CLIENTS ? OVERTIME.toNanos() : 0)) {
            count += round.run();
            if (count > 0) {
                served.add(round);
            }
            Thread.sleep(ROUND);
        }
        return count;
    }

    private long produce() throws InterruptedException {
        try (Producer<Long, byte[]> producer = nodes.numbers().producer(Map.of())) {
            return repeat(() -> nodes.numbers().send(producer, RECORDS_OF_PARTITION)
                    ? RECORDS_OF_PARTITION * Numbers.PARTITIONS.size()
                    : 0);
        }
    }

    private long copy() throws InterruptedException {
        try (Consumer<Long, byte[]> consumer =
                        consumer(Numbers.TOPIC, Map.of("group.id", "copiers", "enable.auto.commit", false));
                Producer<Long, byte[]> producer = nodes.numbers().producer(Map.of("transactional.id", "copier"))) {
            producer.initTransactions();
            return repeat(() -> {
                ConsumerRecords<Long, byte[]> records = consumer.poll(ROUND);
                if (!records.isEmpty()) {
                    producer.beginTransaction();
                    for (ConsumerRecord<Long, byte[]> record : records) {
                        var _ = producer.send(new ProducerRecord<>(COPIES, record.key(), record.value()));
                    }
                    producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
                    producer.commitTransaction();
                }
                return records.count();
            });
        }
    }

    private long consume() throws InterruptedException {
        Map<String, Object> settings =
                Map.of("group.id", "readers", "group.protocol", "consumer", "isolation.level", "read_committed");
        try (Consumer<Long, byte[]> consumer = consumer(COPIES, settings)) {
            return repeat(() -> consumer.poll(ROUND).count());
        }
    }

    private long share() throws InterruptedException {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", nodes.terminal().bootstrap(), "group.id", "workers");
        try (var worker = new KafkaShareConsumer<>(settings, new LongDeserializer(), new ByteArrayDeserializer())) {
            worker.subscribe(List.of(Numbers.TOPIC));
            return repeat(() -> worker.poll(ROUND).count());
        }
    }

    private Consumer<Long, byte[]> consumer(String topic, Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(own);
        settings.put("bootstrap.servers", nodes.terminal().bootstrap());
        settings.put("auto.offset.reset", "earliest");
        Consumer<Long, byte[]> consumer =
                new KafkaConsumer<>(settings, new LongDeserializer(), new ByteArrayDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }
}
