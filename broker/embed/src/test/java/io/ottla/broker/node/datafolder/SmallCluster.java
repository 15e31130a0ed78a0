package io.ottla.broker.node.datafolder;

import io.ottla.broker.config.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * For tests of data folders: writes a few records, transactions, committed offsets, configurations and quotas to a
 * broker. Also reads them back. Uses Kafka's own clients.
 */
final class SmallCluster {
    /** The value of the records of a transaction that was aborted. */
    static final String ABORTED = "refused";

    static final long FIRST_RECORD_MS = 1_760_000_000_000L;

    private static final short DEFAULT_REPLICAS = -1;
    private static final long ANSWER_WITHIN_S = 60;
    private static final long LONGER_THAN_A_SEGMENT_MS = 10_000;
    private static final TopicPartition EVENTS = new TopicPartition("events", 0);
    private static final Map<String, String> SHORT_SEGMENTS = Map.of("segment.ms", "1000", "retention.ms", "-1");
    private static final Map<String, String> ONE_SEGMENT =
            Map.of("segment.ms", Long.toString(Long.MAX_VALUE), "retention.ms", "-1");
    private static final Map<String, String> COMPACTED = Map.of(
            "segment.ms", "1000", "retention.ms", "-1", "cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0");
    private static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");
    private static final String BROKER_CONFIG = "log.cleaner.threads";

    private SmallCluster() {}

    /** Settings under which offsets and transactional ids do not expire during a test, and no topic is compacted. */
    static Settings.Builder settings(Path folder) {
        return settings().listen("127.0.0.1", 0).data(folder);
    }

    /** Like {@link #settings(Path)}, without listeners and folders. */
    static Settings.Builder settings() {
        return Settings.builder()
                .set("offsets.topic.num.partitions", "1")
                .set("share.coordinator.state.topic.num.partitions", "1")
                .set("transaction.state.log.num.partitions", "1")
                .set("offsets.retention.minutes", Integer.toString(Integer.MAX_VALUE))
                .set("transactional.id.expiration.ms", Integer.toString(Integer.MAX_VALUE))
                // The records' fixed timestamps roll the segments, although they all arrive within a second.
                .set("ottla.retention.from.arrival.enable", "false")
                .set("log.cleaner.enable", "false");
    }

    /**
     * Fills a new broker, and waits until a topic has been compacted. The caller must set {@code log.cleaner.enable} to
     * true, since {@link #settings} sets it to false.
     */
    static void fill(String bootstrapServers) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers))) {
            get(admin.createTopics(List.of(
                            new NewTopic("events", 1, DEFAULT_REPLICAS).configs(SHORT_SEGMENTS),
                            new NewTopic("state", 1, DEFAULT_REPLICAS).configs(COMPACTED),
                            new NewTopic("payments", 2, DEFAULT_REPLICAS).configs(ONE_SEGMENT)))
                    .all());
            produce(bootstrapServers);
            commitTransactions(bootstrapServers);
            join(bootstrapServers, "classic");
            join(bootstrapServers, "consumer");
            get(admin.incrementalAlterConfigs(Map.of(
                            ALL_BROKERS,
                            List.of(new AlterConfigOp(new ConfigEntry(BROKER_CONFIG, "2"), AlterConfigOp.OpType.SET))))
                    .all());
            get(admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "greedy")),
                            List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e6)))))
                    .all());
        }
        try (Consumer<String, String> consumer = consumer(bootstrapServers, Map.of())) {
            long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(ANSWER_WITHIN_S);
            while (records(consumer, new TopicPartition("state", 0)).size() > 3) {
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new AssertionError("the topic was not compacted");
                }
            }
        }
    }

    private static void produce(String bootstrapServers) throws Exception {
        try (Producer<String, String> producer = producer(bootstrapServers, Map.of())) {
            for (int i = 0; i < 6; i++) {
                long timeMs = FIRST_RECORD_MS + i * LONGER_THAN_A_SEGMENT_MS;
                producer.send(new ProducerRecord<>("events", 0, timeMs, null, "event " + i))
                        .get();
                producer.send(new ProducerRecord<>("state", 0, timeMs, "key " + i % 2, "value " + i))
                        .get();
            }
        }
    }

    private static void commitTransactions(String bootstrapServers) throws Exception {
        try (Producer<String, String> producer = producer(bootstrapServers, Map.of("transactional.id", "payer"))) {
            producer.initTransactions();
            for (String outcome : List.of("paid", ABORTED, "paid again")) {
                producer.beginTransaction();
                for (int partition = 0; partition < 2; partition++) {
                    producer.send(new ProducerRecord<>("payments", partition, FIRST_RECORD_MS, null, outcome))
                            .get();
                }
                if (outcome.equals(ABORTED)) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
        }
    }

    private static void join(String bootstrapServers, String protocol) {
        Map<String, Object> membership = Map.of("group.id", protocol + "-group", "group.protocol", protocol);
        try (Consumer<String, String> consumer = consumer(bootstrapServers, membership)) {
            consumer.subscribe(List.of("events"));
            long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(ANSWER_WITHIN_S);
            while (consumer.poll(Duration.ofMillis(100)).isEmpty()) {
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new AssertionError("nothing was read in the group " + protocol);
                }
            }
            consumer.commitSync(Map.of(EVENTS, new OffsetAndMetadata(4, "by " + protocol)));
        }
    }

    /**
     * The topics, records, offsets, configurations and quotas that clients find on the broker, and the state of the
     * transactional id, as lines of text.
     */
    static List<String> read(String bootstrapServers) throws Exception {
        List<String> found = readAllButTransactions(bootstrapServers);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers))) {
            found.add("transactions "
                    + get(admin.describeTransactions(List.of("payer")).description("payer"))
                            .state());
        }
        return found;
    }

    /** Like {@link #read}, but without the state of the transactional id, whose coordinator may be unavailable. */
    static List<String> readAllButTransactions(String bootstrapServers) throws Exception {
        List<String> found = new ArrayList<>();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers));
                Consumer<String, String> consumer = consumer(bootstrapServers, Map.of())) {
            found.add("cluster " + get(admin.describeCluster().clusterId()));
            var topics = new TreeMap<>(get(
                    admin.describeTopics(new TreeSet<>(get(admin.listTopics().names())))
                            .allTopicNames()));
            for (var topic : topics.values()) {
                ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
                found.add(topic.name() + " " + topic.topicId() + " " + configs(admin, resource));
                for (int partition = 0; partition < topic.partitions().size(); partition++) {
                    TopicPartition name = new TopicPartition(topic.name(), partition);
                    records(consumer, name).forEach(record -> found.add(name + " " + record));
                }
            }
            for (String group : List.of("classic-group", "consumer-group")) {
                found.add(
                        group + " " + get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata()));
            }
            found.add("brokers " + configs(admin, ALL_BROKERS));
            found.add("quotas "
                    + get(admin.describeClientQuotas(ClientQuotaFilter.all()).entities()));
        }
        return found;
    }

    /** The readable records of a partition. Damaged ones are skipped. */
    static List<String> records(Consumer<String, String> consumer, TopicPartition partition) {
        List<String> records = new ArrayList<>();
        consumer.assign(List.of(partition));
        consumer.seekToBeginning(List.of(partition));
        long end = consumer.endOffsets(List.of(partition)).get(partition);
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(ANSWER_WITHIN_S);
        while (consumer.position(partition) < end) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError("read only " + records + " of " + partition + ", which ends at " + end);
            }
            try {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> records.add(record.offset() + "@" + (record.timestamp() - FIRST_RECORD_MS)
                                + " " + record.key() + "=" + record.value()));
            } catch (KafkaException damaged) {
                consumer.seek(partition, consumer.position(partition) + 1);
            }
        }
        return records;
    }

    static Map<String, String> configs(Admin admin, ConfigResource resource) {
        Map<String, String> configs = new TreeMap<>();
        for (ConfigEntry entry : get(admin.describeConfigs(List.of(resource)).all())
                .get(resource)
                .entries()) {
            if (entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG
                    || entry.source() == ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG
                    || entry.source() == ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG) {
                configs.put(entry.name(), entry.value());
            }
        }
        return configs;
    }

    static Producer<String, String> producer(String bootstrapServers, Map<String, Object> more) {
        Map<String, Object> configs = new TreeMap<>(more);
        configs.put("bootstrap.servers", bootstrapServers);
        return new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer());
    }

    static Consumer<String, String> consumer(String bootstrapServers, Map<String, Object> more) {
        Map<String, Object> configs = new TreeMap<>(more);
        configs.put("bootstrap.servers", bootstrapServers);
        configs.put("auto.offset.reset", "earliest");
        configs.put("isolation.level", "read_committed");
        configs.put("enable.auto.commit", "false");
        configs.put("fetch.max.wait.ms", 20);
        return new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer());
    }

    static <T> T get(KafkaFuture<T> future) {
        try {
            return future.get(ANSWER_WITHIN_S, TimeUnit.SECONDS);
        } catch (Exception failed) {
            throw new AssertionError("the broker answered with an error, or not in time", failed);
        }
    }
}
