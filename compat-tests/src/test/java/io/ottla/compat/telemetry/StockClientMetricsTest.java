package io.ottla.compat.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's Java client pushes its metrics to the packaged broker. Kafka itself would need a plug-in for that. */
class StockClientMetricsTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String JAVA_CLIENTS = "client_software_name=apache-kafka-java";

    private final String endpoint = "127.0.0.1:" + FreePorts.pick();

    @TempDir
    private Path folder;

    @Test
    void thePageCountsTheRecordsOfAProducer() {
        try (Target target =
                TargetKind.OTTLA.create(TargetSettings.in(folder).with("ottla.metrics.listener", endpoint))) {
            target.start();
            Clients.createTopic(target, "orders", 1, Map.of());
            assertClientsGetIds(target);
            try (Subscription unused = new Subscription(target, 100, JAVA_CLIENTS);
                    Producer<String, String> producer = Clients.producer(target, Map.of("client.id", "shop"))) {
                String series = "kafka_client_producer_topic_record_send_total{client_id=\"shop\",client_instance_id=\""
                        + producer.clientInstanceId(SOON) + "\",topic=\"orders\"} ";
                for (String count : List.of("1.0", "2.0")) {
                    producer.send(new ProducerRecord<>("orders", "value"));
                    Await.until(SOON, () -> series + count + " in " + page(), () -> page().contains(series + count));
                }
                assertThat(page()).contains("ottla_client_metrics_dropped_total 0");
            }
        }
    }

    @Test
    void aSubscriptionAloneTurnsTheApisOn() {
        try (Target target = TargetKind.OTTLA.create(TargetSettings.in(folder))) {
            target.start();
            try (Subscription unused = new Subscription(target, 100, JAVA_CLIENTS)) {
                assertClientsGetIds(target);
            }
            target.stop();
            assertThat(target.logFile())
                    .content()
                    .contains("set ottla.metrics.listener")
                    .doesNotContain("ERROR");
        }
    }

    private static void assertClientsGetIds(Target target) {
        try (Producer<String, String> producer = Clients.producer(target, Map.of())) {
            assertThat(producer.clientInstanceId(SOON)).isNotNull();
        }
    }

    private String page() {
        try (InputStream in =
                URI.create("http://" + endpoint + "/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
