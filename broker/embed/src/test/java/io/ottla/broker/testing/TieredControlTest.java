package io.ottla.broker.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cluster.OttlaCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
@Timeout(120)
class TieredControlTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final int RECORDS = 20;

    @Test
    void theControlReadsAndResetsRecordsThatTakeLongerThanAFetch(@TempDir Path root) throws Exception {
        try (var cluster = OttlaCluster.start(
                List.of(0),
                (id, settings) -> settings.set("rsm.config.storage.root", root.toString())
                        .set("remote.log.manager.task.interval.ms", "20")
                        .set("remote.fetch.max.wait.ms", "1"))) {
            moveRecordsToBucket(Map.of("bootstrap.servers", cluster.bootstrapServers()));
            TopicControl orders = cluster.control().topic(ORDERS.topic());

            assertThat(orders.records()).hasSize(RECORDS);

            cluster.control().reset();

            assertThat(orders.records()).isEmpty();
        }
    }

    private static void moveRecordsToBucket(Map<String, Object> client) throws Exception {
        try (var admin = Admin.create(client);
                var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            var topic = new NewTopic(ORDERS.topic(), 1, (short) 1)
                    .configs(Map.of("remote.storage.enable", "true", "local.retention.ms", "1"));
            admin.createTopics(List.of(topic)).all().get();
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>(ORDERS.topic(), "v".repeat(100_000)))
                        .get();
            }
            var localStart = Map.of(ORDERS, OffsetSpec.earliestLocal());
            while (admin.listOffsets(localStart).partitionResult(ORDERS).get().offset() < RECORDS) {
                // The test's timeout ends the wait.
                Thread.sleep(10);
            }
        }
    }
}
