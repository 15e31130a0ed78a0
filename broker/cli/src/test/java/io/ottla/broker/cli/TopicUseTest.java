package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.text.json.Json;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code ottla topics list} tells when the topics of three brokers were last used. */
@Tag("long")
@Timeout(300)
class TopicUseTest {
    private String servers;

    @Test
    void onlyApplicationsUseATopicAndARestartForgetsNothing() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.start(
                        List.of(0, 0, 0), (_, settings) -> settings.set("offsets.topic.num.partitions", "1"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            servers = cluster.broker(1).bootstrapServers();
            admin.createTopics(Stream.of("awaited", "idle", "written")
                            .map(name -> new NewTopic(name, Map.of(0, List.of(3, 2))))
                            .toList())
                    .all()
                    .get();
            use();
            admin.alterConsumerGroupOffsets("g", Map.of(new TopicPartition("written", 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
            // Both commands fetch the group's next record.
            assertThat(StatusRun.of(servers).output()).contains("group-left-over");
            assertThat(CommandRun.of(
                                    GroupStepsProgram::new,
                                    "groups",
                                    "list",
                                    "--no-wait",
                                    "--bootstrap-server=" + servers)
                            .out())
                    .contains("2 hours");

            assertThat(uses()).containsExactly("awaited read", "idle", "written write size");
            assertThat(listed("--unused=1h")).isEmpty();
            Await.until(() -> listed("--unused=1ms").size() == 3);

            cluster.stop(3);
            assertThat(listed("--unused=1ms")).isEmpty();
            cluster.restart(3);
            Await.until(() -> listed("--unused=1ms").size() == 3);
            assertThat(uses()).containsExactly("awaited read", "idle", "written write size");
        }
    }

    private void use() throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", servers, "fetch.max.wait.ms", 10);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            producer.send(new ProducerRecord<>("written", 0, System.currentTimeMillis() - 7_200_000, "key", "value"))
                    .get();
            consumer.assign(List.of(new TopicPartition("awaited", 0)));
            Await.until(() -> consumer.poll(Duration.ofMillis(50)).isEmpty() && uses().contains("awaited read"));
        }
    }

    private List<String> uses() throws Exception {
        return listed().stream()
                .map(topic -> topic.get("name")
                        + (topic.get("lastWrite") == null ? "" : " write")
                        + (topic.get("lastRead") == null ? "" : " read")
                        + (topic.get("sizeBytes") instanceof Number bytes && bytes.longValue() > 0 ? " size" : ""))
                .toList();
    }

    private List<Map<?, ?>> listed(String... options) throws Exception {
        String[] words = Stream.concat(
                        Stream.of("topics", "list", "--json", "--bootstrap-server=" + servers), Stream.of(options))
                .toArray(String[]::new);
        return ((List<?>)
                        Json.object(CommandRun.of(TopicStepsProgram::new, words).out())
                                .get("topics"))
                .stream().<Map<?, ?>>map(topic -> (Map<?, ?>) topic).toList();
    }
}
