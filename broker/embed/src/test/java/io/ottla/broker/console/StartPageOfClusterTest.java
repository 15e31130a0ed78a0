package io.ottla.broker.console;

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

/** Tests that the start page has the findings that only a survey of the whole cluster gives. */
@Tag("full")
@Timeout(120)
class StartPageOfClusterTest {
    @Test
    void movesSettingsAndTheQuorumAreJudged() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.start(List.of(0, 0, 0), (id, settings) -> {
            if (id == 1) {
                settings.set("ottla.console.listener", ":0");
            }
        })) {
            beginSlowMove(cluster);
            ConsoleUser viewer = ConsoleUser.of(cluster.broker(1));

            assertThat(viewer.await("/api/now", "1 partition on the move"))
                    .contains("1 topic with unclean.leader.election.enable=true")
                    .contains("--bootstrap-server " + cluster.broker(1).bootstrapServers())
                    .doesNotContain("missing or behind", "Not seen");

            cluster.control().broker(2).kill();
            cluster.control().broker(3).kill();
            viewer.await("/api/now", "No controller is active");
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
                    .configs(Map.of(
                            "follower.replication.throttled.replicas",
                            "*",
                            "unclean.leader.election.enable",
                            "true",
                            "min.insync.replicas",
                            "1"));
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
