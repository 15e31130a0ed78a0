package io.ottla.broker.api.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Kafka's own share consumers work on one partition, in a group that keeps each key's order. */
@Timeout(120)
@Tag("full")
class OrderedWorkersTest {
    private static final int KEYS = 10;
    private static final int STEPS = 12;

    private final Queue<ConsumerRecord<Integer, Integer>> done = new ConcurrentLinkedQueue<>();

    @Test
    void workersOfAllModesGetTheStepsOfEachKeyInOrder() throws Exception {
        try (Ottla broker = Ottla.start(Settings.builder()
                        .temporaryData()
                        .set("offsets.topic.num.partitions", "1")
                        .set("share.coordinator.state.topic.num.partitions", "1")
                        .set("group.share.min.heartbeat.interval.ms", "100")
                        .set("group.share.heartbeat.interval.ms", "100")
                        .set("group.share.assignment.interval.ms", "0")
                        .build());
                ExecutorService threads = Executors.newCachedThreadPool()) {
            String servers = broker.bootstrapServers();
            fill(servers);
            List<Future<?>> workers = new ArrayList<>();
            for (String acknowledgement : List.of("implicit", "explicit")) {
                for (String acquisition : List.of("batch_optimized", "record_limit")) {
                    workers.add(threads.submit(() -> work(servers, acknowledgement, acquisition)));
                }
            }
            for (Future<?> worker : workers) {
                worker.get();
            }
        }

        var stepsByKey = done.stream()
                .collect(Collectors.groupingBy(
                        ConsumerRecord::key, Collectors.mapping(ConsumerRecord::value, Collectors.toList())));
        assertThat(stepsByKey.values())
                .hasSize(KEYS)
                .containsOnly(IntStream.range(0, STEPS).boxed().toList());
    }

    /** The steps of a key follow each other in the log, so that workers without the order would mix them. */
    private static void fill(String servers) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", servers, "compression.type", "lz4");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers));
                var producer = new KafkaProducer<>(settings, new IntegerSerializer(), new IntegerSerializer())) {
            var changes = Stream.of(
                            new ConfigEntry("share.auto.offset.reset", "earliest"),
                            new ConfigEntry("ottla.share.order", "key"))
                    .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                    .toList();
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "workers"), changes))
                    .all()
                    .get();
            admin.createTopics(List.of(new NewTopic("jobs", 1, (short) 1)))
                    .all()
                    .get();
            for (int index = 0; index < KEYS * STEPS; index++) {
                var _ = producer.send(new ProducerRecord<>("jobs", index / STEPS, index % STEPS));
            }
        }
    }

    /** A worker that acknowledges explicitly fails at the first delivery of every third record. */
    private void work(String servers, String acknowledgement, String acquisition) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                servers,
                "group.id",
                "workers",
                "share.acknowledgement.mode",
                acknowledgement,
                "share.acquire.mode",
                acquisition,
                "max.poll.records",
                3,
                "fetch.max.wait.ms",
                50);
        try (var worker = new KafkaShareConsumer<>(settings, new IntegerDeserializer(), new IntegerDeserializer())) {
            worker.subscribe(List.of("jobs"));
            boolean isExplicit = acknowledgement.equals("explicit");
            Await.until(Duration.ofSeconds(90), () -> "all records, but got " + done.size(), () -> {
                for (var record : worker.poll(Duration.ofMillis(50))) {
                    boolean fails = isExplicit
                            && record.offset() % 3 == 0
                            && record.deliveryCount().orElseThrow() == 1;
                    if (!fails) {
                        done.add(record);
                    }
                    if (isExplicit) {
                        worker.acknowledge(record, fails ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
                    }
                }
                return done.size() >= KEYS * STEPS;
            });
            // A closing consumer releases the records of its last poll, unless they are acknowledged.
            worker.commitSync();
        }
    }
}
