package io.ottla.broker.observe.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cluster.OttlaCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("full")
@Timeout(120)
class MovingReplicaTest {
    @Test
    void aReplicaThatAMoveAddsIsNotBehind() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.start(3);
                Census census = new Census(CensusTest.home(cluster.broker(1)))) {
            beginSlowMove(cluster);

            Snapshot seen;
            do {
                seen = census.take(1_000);
            } while (seen.topics().get("t").partitions().getFirst().adding().isEmpty());

            assertThat(seen.topics().get("t").partitions().getFirst().inSync()).containsExactly(1);
            assertThat(Condition.of(seen, Findings.NONE, "", 1).toString()).doesNotContain("behind");
        }
    }

    private static void beginSlowMove(OttlaCluster cluster) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers());
        try (Admin admin = Admin.create(settings);
                var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            var rate = new AlterConfigOp(
                    new ConfigEntry("follower.replication.throttled.rate", "1"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, "2"), List.of(rate)))
                    .all()
                    .get();
            var topic = new NewTopic("t", Map.of(0, List.of(1)))
                    .configs(Map.of("follower.replication.throttled.replicas", "*"));
            admin.createTopics(List.of(topic)).all().get();
            for (int i = 0; i < 8; i++) {
                producer.send(new ProducerRecord<>("t", new byte[900_000])).get();
            }
            var move = Optional.of(new NewPartitionReassignment(List.of(2)));
            admin.alterPartitionReassignments(Map.of(new TopicPartition("t", 0), move))
                    .all()
                    .get();
        }
    }
}
