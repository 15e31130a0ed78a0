package io.ottla.bench.queues;

import io.ottla.bench.load.Payload;
import io.ottla.bench.turns.Turns;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;

/**
 * Works off one partition with each key in order: by a consumer group, and on Ottla also by a share group with {@code
 * ottla.share.order=key}. A record out of order ends the run.
 */
public final class OrderedQueue {
    private static final String TOPIC = "events";
    private static final int KEYS = 1_000;
    private static final int RECORDS = 300_000;
    private static final int RECORD_BYTES = 200;
    private static final int WORKERS = 50;
    private static final Duration WORK = Duration.ofMillis(10);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration MEASURED = Duration.ofSeconds(10);

    private final Target target;
    /** The number of finished records of each key. A record's value begins with its place among them. */
    private final AtomicLongArray finished = new AtomicLongArray(KEYS);

    private final LongAdder total = new LongAdder();
    private volatile boolean isOver;

    private OrderedQueue(Target target) {
        this.target = target;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Turns.run(arguments, (kind, folder, figures) -> {
            try (Target target = kind.create(Queues.settingsIn(folder))) {
                target.start();
                create(target);
                fill(target);
                // The other members of a consumer group would get no partition.
                var alone = new OrderedQueue(target);
                double base = alone.rate(1, alone::consume, Duration.ofSeconds(2));
                figures.add("consumer group, records per second", kind, base);
                if (kind == TargetKind.OTTLA) {
                    configure(target);
                    var shared = new OrderedQueue(target);
                    double rate = shared.rate(WORKERS, shared::share, Duration.ofSeconds(25));
                    figures.add("share group with order, records per second", kind, rate);
                    figures.add("times the consumer group's rate", kind, rate / base);
                }
            }
        });
    }

    private static void create(Target target) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", target.bootstrap()))) {
            WorkQueue.await(admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1)))
                    .all());
        }
    }

    private static void fill(Target target) {
        Map<String, Object> settings = Map.of("bootstrap.servers", target.bootstrap(), "compression.type", "lz4");
        List<byte[]> values = Payload.values(1_000, RECORD_BYTES);
        Random random = new Random(1);
        long[] counts = new long[KEYS];
        try (var producer = new KafkaProducer<>(settings, new IntegerSerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                int key = random.nextInt(KEYS);
                byte[] value = ByteBuffer.wrap(values.get(i % values.size()).clone())
                        .putLong(counts[key]++)
                        .array();
                var unused = producer.send(new ProducerRecord<>(TOPIC, key, value));
            }
        }
    }

    private static void configure(Target target) {
        List<AlterConfigOp> changes = Stream.of(
                        new ConfigEntry("share.auto.offset.reset", "earliest"),
                        new ConfigEntry("ottla.share.order", "key"))
                .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                .toList();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", target.bootstrap()))) {
            WorkQueue.await(admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, "workers"), changes))
                    .all());
        }
    }

    private double rate(int workers, Runnable work, Duration warmUp) throws InterruptedException {
        try (ExecutorService threads = Executors.newFixedThreadPool(workers)) {
            var running = Stream.generate(() -> CompletableFuture.runAsync(work, threads))
                    .limit(workers)
                    .toList();
            try {
                Await.until(() -> total.sum() > 0);
                Thread.sleep(warmUp);
                long before = total.sum();
                long begunNs = System.nanoTime();
                Thread.sleep(MEASURED);
                return (total.sum() - before) * 1e9 / (System.nanoTime() - begunNs);
            } finally {
                isOver = true;
                running.forEach(CompletableFuture::join);
            }
        }
    }

    private void consume() {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                target.bootstrap(),
                "group.id",
                "readers",
                "auto.offset.reset",
                "earliest",
                "max.poll.records",
                100);
        try (var consumer = new KafkaConsumer<>(settings, new IntegerDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            while (!isOver) {
                consumer.poll(POLL).forEach(this::work);
            }
        }
    }

    private void share() {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", target.bootstrap(), "group.id", "workers", "max.poll.records", 5);
        try (var worker = new KafkaShareConsumer<>(settings, new IntegerDeserializer(), new ByteArrayDeserializer())) {
            worker.subscribe(List.of(TOPIC));
            while (!isOver) {
                worker.poll(POLL).forEach(this::work);
            }
        }
    }

    private void work(ConsumerRecord<Integer, byte[]> record) {
        long place = ByteBuffer.wrap(record.value()).getLong();
        // A worker that closes releases its last records, which the others then get again.
        if (finished.get(record.key()) != place && !isOver) {
            throw new IllegalStateException("offset " + record.offset() + " is out of order");
        }
        for (long endNs = System.nanoTime() + WORK.toNanos(); System.nanoTime() < endNs; ) {
            LockSupport.parkNanos(endNs - System.nanoTime());
        }
        finished.incrementAndGet(record.key());
        total.increment();
    }
}
