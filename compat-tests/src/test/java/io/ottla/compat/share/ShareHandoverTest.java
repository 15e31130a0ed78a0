package io.ottla.compat.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.FolderOwner;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Brokers of Ottla and of Kafka use one data folder in turn. Each finds the share group that the others left, and knows
 * which of its records are done, and how often the others were delivered.
 */
@Tag("long")
class ShareHandoverTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String GROUP = "the:workers";
    private static final TopicPartition JOBS = new TopicPartition("jobs", 1);

    /** Each broker gets four more records, which a worker answers like this, each time it gets them. */
    private static final List<AcknowledgeType> ANSWERS =
            List.of(AcknowledgeType.ACCEPT, AcknowledgeType.RELEASE, AcknowledgeType.REJECT, AcknowledgeType.ACCEPT);

    @TempDir
    private Path folder;

    /** The number of deliveries for each offset that is not done. */
    private final Map<Long, Integer> open = new TreeMap<>();

    @ParameterizedTest
    @MethodSource("io.ottla.compat.FolderOwner#handovers")
    void eachBrokerGoesOnWithTheStateOfThePreviousOne(List<FolderOwner> chain, boolean killed) {
        TargetSettings settings = TargetSettings.in(folder)
                .with("share.coordinator.state.topic.replication.factor", "1")
                .with("share.coordinator.state.topic.min.isr", "1")
                .with("share.coordinator.state.topic.num.partitions", "7")
                .with("share.coordinator.snapshot.update.records.per.snapshot", "2")
                .with("group.share.delivery.count.limit", "10")
                .with("group.share.min.heartbeat.interval.ms", "100")
                .with("group.share.heartbeat.interval.ms", "100");
        for (int step = 0; step < chain.size(); step++) {
            try (Target target = chain.get(step).create(settings)) {
                target.start();
                if (step == 0) {
                    createQueue(target);
                }
                produce(target, step);
                work(target);
                awaitLag(target);
                if (killed) {
                    target.kill();
                } else {
                    target.stop();
                }
            }
        }
    }

    private static void createQueue(Target target) {
        try (Admin admin = Clients.admin(target)) {
            var earliest =
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            Clients.get(admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, GROUP), List.of(earliest)))
                    .all());
        }
        Clients.createTopic(target, JOBS.topic(), 2, Map.of());
    }

    private void produce(Target target, int step) {
        try (Producer<String, String> producer = Clients.producer(target, Map.of())) {
            for (int i = 0; i < ANSWERS.size(); i++) {
                var unused = producer.send(new ProducerRecord<>(
                        JOBS.topic(), JOBS.partition(), null, ANSWERS.get(i).name()));
                open.put((long) step * ANSWERS.size() + i, 0);
            }
        }
    }

    /** Answers records until each open one has come. In this acquire mode, the client does not fetch ahead. */
    private void work(Target target) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                target.bootstrap(),
                "group.id",
                GROUP,
                "share.acknowledgement.mode",
                "explicit",
                "share.acquire.mode",
                "record_limit");
        Set<Long> awaited = new TreeSet<>(open.keySet());
        try (var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of(JOBS.topic()));
            Await.until(SOON, () -> "the records " + awaited, () -> {
                for (ConsumerRecord<String, String> record : worker.poll(Duration.ofSeconds(5))) {
                    answer(worker, record);
                    awaited.remove(record.offset());
                }
                assertThat(worker.commitSync().values()).allMatch(Optional::isEmpty);
                return awaited.isEmpty();
            });
        }
    }

    private void answer(ShareConsumer<String, String> worker, ConsumerRecord<String, String> record) {
        assertThat(open).containsKey(record.offset());
        int deliveries = open.merge(record.offset(), 1, Integer::sum);
        assertThat(record.deliveryCount())
                .as("deliveries of %d", record.offset())
                .contains((short) deliveries);
        AcknowledgeType answer = AcknowledgeType.valueOf(record.value());
        worker.acknowledge(record, answer);
        if (answer != AcknowledgeType.RELEASE) {
            open.remove(record.offset());
        }
    }

    /** The start offset is not checked: Kafka stores it one acknowledgement late. */
    private void awaitLag(Target target) {
        try (Admin admin = Clients.admin(target)) {
            Await.until(SOON, () -> "a lag of " + open.size(), () -> {
                SharePartitionOffsetInfo progress = Clients.get(
                                admin.listShareGroupOffsets(Map.of(GROUP, new ListShareGroupOffsetsSpec()))
                                        .partitionsToOffsetInfo(GROUP))
                        .get(JOBS);
                return progress != null && progress.lag().equals(Optional.of((long) open.size()));
            });
        }
    }
}
