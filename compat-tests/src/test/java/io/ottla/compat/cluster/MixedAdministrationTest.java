package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.testkit.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that brokers of Ottla and Kafka obey each other's controllers. */
@Tag("long")
class MixedAdministrationTest extends OnMixedClusters {
    private static final Duration DONE_WITHIN = Duration.ofMinutes(2);

    @Test
    void brokersDoWhatTheirControllerDecides() throws Exception {
        TopicPartition partition = new TopicPartition(createTopic(Map.of(0, List.of(KAFKA, OTTLA)), Map.of()), 0);
        String topic = partition.topic();
        limit(topic);
        for (int broker : List.of(KAFKA, OTTLA)) {
            Target leader = node(broker);
            replicas.lead(partition, broker);
            awaitLimitedSize(leader, topic);
            awaitThrottled(leader, topic);
            leader.stop();
            Await.until(
                    DONE_WITHIN,
                    () -> "another leader: " + replicas.describe(partition),
                    () -> replicas.describe(partition)
                            .filter(now -> now.leader() != null && now.leader().id() == otherThan(broker))
                            .filter(now -> now.isr().size() == 1)
                            .isPresent());
            leader.start();
            replicas.awaitInSync(partition);
        }
        Clients.get(admin.deleteTopics(List.of(topic)).all());
        for (int broker : List.of(KAFKA, OTTLA)) {
            Path files = node(broker).dataFolder().resolve(partition.toString());
            Await.until(DONE_WITHIN, () -> "no " + files, () -> !Files.exists(files));
        }
    }

    /** Limits the size of the topic's batches, and the byte rate of a client with the topic's name. */
    private void limit(String topic) {
        AlterConfigOp size = new AlterConfigOp(new ConfigEntry("max.message.bytes", "5000"), AlterConfigOp.OpType.SET);
        Clients.get(admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(size)))
                .all());
        ClientQuotaAlteration rate = new ClientQuotaAlteration(
                new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, topic)),
                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1000.0)));
        Clients.get(admin.alterClientQuotas(List.of(rate)).all());
    }

    private static void awaitLimitedSize(Target leader, String topic) {
        try (Producer<String, String> producer = Clients.producer(leader, Map.of())) {
            Await.until(
                    DONE_WITHIN, () -> leader.kind() + " to refuse a large record", () -> isTooLarge(producer, topic));
        }
    }

    private static boolean isTooLarge(Producer<String, String> producer, String topic) {
        try {
            producer.send(new ProducerRecord<>(topic, "x".repeat(10_000))).get();
            return false;
        } catch (ExecutionException e) {
            assertThat(e).hasCauseInstanceOf(RecordTooLargeException.class);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static void awaitThrottled(Target leader, String topic) {
        try (Producer<String, String> producer = Clients.producer(leader, Map.of("client.id", topic))) {
            Await.until(DONE_WITHIN, () -> leader.kind() + " to throttle a client", () -> {
                producer.send(new ProducerRecord<>(topic, "x".repeat(4_000)));
                producer.flush();
                return producer.metrics().entrySet().stream()
                        .anyMatch(metric -> metric.getKey().name().equals("produce-throttle-time-max")
                                && metric.getValue().metricValue() instanceof Double max
                                && max > 0);
            });
        }
    }
}
