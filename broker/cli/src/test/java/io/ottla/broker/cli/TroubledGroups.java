package io.ottla.broker.cli;

import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** For tests: gets groups into trouble, each in its own way. The group's name tells the way. */
final class TroubledGroups implements AutoCloseable {
    private static final long HOUR_MS = 3_600_000;

    private final String servers;
    private final Admin admin;
    private final List<KafkaConsumer<String, String>> consumers = new ArrayList<>();

    /** Leaves the topic "orders" to no member. */
    public static final class Forgetful extends RangeAssignor {
        @Override
        public GroupAssignment assign(Cluster metadata, GroupSubscription group) {
            Map<String, Assignment> all = new HashMap<>();
            group.groupSubscription()
                    .keySet()
                    .forEach(id -> all.put(id, new Assignment(List.of(new TopicPartition("few", 0)))));
            return new GroupAssignment(all);
        }
    }

    TroubledGroups(String servers) {
        this.servers = servers;
        this.admin = Admin.create(Map.of("bootstrap.servers", servers));
    }

    /** Broker 3 of three coordinates all groups. */
    void begin() throws Exception {
        var offsets = new NewTopic("__consumer_offsets", Map.of(0, List.of(3, 2, 1)));
        admin.createTopics(List.of(offsets.configs(Map.of("cleanup.policy", "compact"))))
                .all()
                .get();
        fill(new NewTopic("orders", 3, (short) 3), 15_000, -HOUR_MS);
        fill(new NewTopic("few", 1, (short) 3), 5, -HOUR_MS);
        fill(new NewTopic("cut", 1, (short) 3), 10, -HOUR_MS);
        fill(new NewTopic("jobs", 3, (short) 3), 33, -HOUR_MS);
        fill(
                new NewTopic("future", 1, (short) 3)
                        .configs(Map.of("message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE))),
                1,
                365 * 24 * HOUR_MS);
        commit("partial", "orders", 5_000);
        commit("stopped", "orders", 2_500);
        commit("unassigned", "few", 5);
        commit("slight", "few", 0);
        commit("left-over", "few", 0);
        commit("crashing", "few", 2);
        commit("healthy", "few", 5);
        commit("late", "cut", 0);
        admin.deleteRecords(Map.of(new TopicPartition("cut", 0), RecordsToDelete.beforeOffset(10)))
                .all()
                .get();
        hang("hung", Map.of("group.protocol", "consumer"), "orders");
        hang("partial", Map.of(), "orders");
        hang("unassigned", Map.of("partition.assignment.strategy", Forgetful.class.getName()), "few", "orders");
        hang("slight", Map.of(), "few");
        hang("healthy", Map.of(), "few");
        hang("doubtful", Map.of(), "few");
        for (int crash = 0; crash < 4; crash++) {
            hang("crashing", Map.of(), "few");
            consumers.removeLast().close();
        }
        reject("rejecting", Map.of("errors.deadletterqueue.topic.name", "dlq.missing"));
        throttle("throttled");
    }

    private void fill(NewTopic topic, int records, long aheadMs) throws Exception {
        admin.createTopics(List.of(topic)).all().get();
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", servers), new StringSerializer(), new StringSerializer())) {
            long timestamp = System.currentTimeMillis() + aheadMs;
            for (int count = 0; count < records; count++) {
                var _ = producer.send(
                        new ProducerRecord<>(topic.name(), count % topic.numPartitions(), timestamp, "key", "value"));
            }
        }
    }

    private void commit(String group, String topic, long offset) throws Exception {
        admin.alterConsumerGroupOffsets(group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    /** Joins a group, and then neither polls nor commits. */
    private KafkaConsumer<String, String> hang(String group, Map<String, Object> more, String... topics) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.putAll(Map.of("bootstrap.servers", servers, "group.id", group, "client.id", group + "-1"));
        settings.putAll(Map.of("enable.auto.commit", false, "fetch.max.wait.ms", 10));
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumers.add(consumer);
        consumer.subscribe(List.of(topics));
        while (consumer.assignment().isEmpty()) {
            consumer.poll(Duration.ofMillis(10));
        }
        return consumer;
    }

    /** Rejects all 33 jobs in a share group with these settings. */
    void reject(String group, Map<String, String> more) throws Exception {
        Map<String, String> all = new HashMap<>(more);
        all.put("share.auto.offset.reset", "earliest");
        var changes = all.entrySet().stream()
                .map(entry ->
                        new AlterConfigOp(new ConfigEntry(entry.getKey(), entry.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), changes))
                .all()
                .get();
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                servers,
                "group.id",
                group,
                "share.acknowledgement.mode",
                "explicit",
                "fetch.max.wait.ms",
                10);
        try (var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of("jobs"));
            for (int left = 33; left > 0; ) {
                var jobs = worker.poll(Duration.ofMillis(100));
                jobs.forEach(job -> worker.acknowledge(job, AcknowledgeType.REJECT));
                worker.commitSync();
                left -= jobs.count();
            }
        }
    }

    private void throttle(String group) throws Exception {
        var client = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, group + "-1"));
        var limit = new ClientQuotaAlteration.Op("consumer_byte_rate", 1.0);
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(client, List.of(limit))))
                .all()
                .get();
        commit(group, "few", 0);
        var consumer = hang(group, Map.of(), "few");
        Await.until(() -> {
            consumer.seek(new TopicPartition("few", 0), 0);
            consumer.poll(Duration.ofMillis(10));
            return consumer.metrics().values().stream()
                    .anyMatch(metric -> metric.metricName().name().equals("fetch-throttle-time-max")
                            && (double) metric.metricValue() > 0);
        });
    }

    @Override
    public void close() {
        consumers.forEach(consumer -> consumer.close(CloseOptions.timeout(Duration.ZERO)));
        admin.close();
    }
}
