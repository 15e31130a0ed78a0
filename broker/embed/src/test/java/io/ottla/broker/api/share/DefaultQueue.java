package io.ottla.broker.api.share;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.config.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** For tests: one user's clients for the share group "workers", which has no settings. The test's timeout ends all waits. */
record DefaultQueue(Map<String, Object> client) {
    private static final Duration POLL = Duration.ofMillis(50);

    static DefaultQueue at(String servers) {
        return new DefaultQueue(Map.of("bootstrap.servers", servers));
    }

    /** Ottla's defaults, with groups that form quickly. */
    static Settings.Builder withDefaults(Settings.Builder settings) {
        return settings.set("ottla.defaults", "ottla")
                .set("offsets.topic.num.partitions", "1")
                .set("transaction.state.log.num.partitions", "1")
                .set("share.coordinator.state.topic.num.partitions", "1")
                .set("group.share.min.heartbeat.interval.ms", "100")
                .set("group.share.heartbeat.interval.ms", "100")
                .set("group.share.assignment.interval.ms", "0");
    }

    private Map<String, Object> with(Map<String, Object> more) {
        Map<String, Object> all = new HashMap<>(client);
        all.putAll(more);
        return all;
    }

    Admin admin() {
        return Admin.create(client);
    }

    void create(String... topics) throws Exception {
        try (Admin admin = admin()) {
            for (String topic : topics) {
                admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
                        .all()
                        .get();
            }
        }
    }

    List<String> topics() throws Exception {
        try (Admin admin = admin()) {
            return List.copyOf(admin.listTopics().names().get());
        }
    }

    KafkaProducer<String, String> producer(Map<String, Object> more) {
        return new KafkaProducer<>(with(more), new StringSerializer(), new StringSerializer());
    }

    /** Sends compressed jobs with the key "key" and the header "trace". */
    void send(String topic, String... jobs) throws Exception {
        try (var producer = producer(Map.of("compression.type", "lz4", "max.request.size", 8 << 20))) {
            for (String job : jobs) {
                var record = new ProducerRecord<>(topic, "key", job);
                record.headers().add("trace", "1".getBytes(UTF_8));
                producer.send(record).get();
            }
        }
    }

    /** Works until it has accepted or rejected {@code count} jobs, and returns their values. */
    List<String> work(List<String> topics, int count, Function<String, AcknowledgeType> verdicts) {
        var settings = with(Map.of("group.id", "workers", "share.acknowledgement.mode", "explicit"));
        List<String> finished = new ArrayList<>();
        try (var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(topics);
            while (finished.size() < count) {
                for (var job : worker.poll(POLL)) {
                    AcknowledgeType verdict = verdicts.apply(job.value());
                    worker.acknowledge(job, verdict);
                    if (verdict != AcknowledgeType.RELEASE) {
                        finished.add(job.value());
                    }
                }
                worker.commitSync();
            }
        }
        return finished;
    }

    /** With Kafka's defaults, lets a worker poll until the group has stored the topic's end as its start. */
    void startAtTheEnd(String topic) throws Exception {
        var settings = with(Map.of("group.id", "workers"));
        try (Admin admin = admin();
                var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of(topic));
            var partition = new TopicPartition(topic, 0);
            var asked = Map.of("workers", new ListShareGroupOffsetsSpec().topicPartitions(List.of(partition)));
            do {
                worker.poll(POLL);
            } while (admin.listShareGroupOffsets(asked)
                            .partitionsToOffsetInfo("workers")
                            .get()
                            .get(partition)
                    == null);
        }
    }

    ConsumerRecord<String, String> first(String topic) {
        var settings = with(Map.of("auto.offset.reset", "earliest", "allow.auto.create.topics", false));
        try (var reader = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            reader.assign(List.of(new TopicPartition(topic, 0)));
            while (true) {
                for (var record : reader.poll(POLL)) {
                    return record;
                }
            }
        }
    }
}
