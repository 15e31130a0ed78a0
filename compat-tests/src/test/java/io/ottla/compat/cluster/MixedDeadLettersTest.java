package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ottla and Kafka write dead letters to partitions that the other leads. */
@Tag("long")
class MixedDeadLettersTest extends OnMixedClusters {
    @ParameterizedTest
    @ValueSource(ints = {OTTLA, KAFKA})
    void aLetterReachesALeaderOfTheOtherKind(int sourceLeader) throws Exception {
        String source = createTopic(Map.of(0, List.of(sourceLeader)), Map.of());
        String target = "dlq." + source;
        Topics.create(
                admin,
                new NewTopic(target, Map.of(0, List.of(otherThan(sourceLeader), sourceLeader)))
                        .configs(Map.of("errors.deadletterqueue.group.enable", "true")));
        List<AlterConfigOp> settings = List.of(
                set("share.auto.offset.reset", "earliest"),
                set("errors.deadletterqueue.topic.name", target),
                set("errors.deadletterqueue.copy.record.enable", "true"));
        Clients.get(
                admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, source), settings))
                        .all());
        Map<String, Object> ofWorker = Map.of(
                "bootstrap.servers", cluster.bootstrap(), "group.id", source, "share.acknowledgement.mode", "explicit");

        try (var producer = Clients.producer(node(OTTLA), Map.of());
                var worker = new KafkaShareConsumer<>(ofWorker, new StringDeserializer(), new StringDeserializer());
                var reader = Clients.consumer(node(OTTLA), Map.of("auto.offset.reset", "earliest"))) {
            producer.send(new ProducerRecord<>(source, "hopeless")).get();
            worker.subscribe(List.of(source));
            var records = worker.poll(Duration.ofMinutes(2));
            assertThat(records).hasSize(1);
            worker.acknowledge(records.iterator().next(), AcknowledgeType.REJECT);
            worker.commitSync();

            reader.assign(List.of(new TopicPartition(target, 0)));
            assertThat(Clients.poll(reader, 1).getFirst().value()).isEqualTo("hopeless");
        }
    }

    private static AlterConfigOp set(String key, String value) {
        return new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
    }
}
