package io.ottla.compat.cluster;

import io.ottla.compat.OwnTarget;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves a partition between three brokers while a producer writes to it. */
class MovedPartitionsTest {
    private static final String TOPIC = "numbers";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final Duration MOVED_WITHIN = Duration.ofMinutes(3);

    @TempDir
    private Path folder;

    @Test
    void acknowledgedRecordsMoveWithTheirPartition() throws Exception {
        TargetKind kind = OwnTarget.kinds().findFirst().orElseThrow();
        try (ProcessCluster cluster = Clusters.ofThree(folder).kind(kind).start();
                Admin admin = cluster.admin()) {
            Topics.create(admin, new NewTopic(TOPIC, Map.of(0, List.of(1))));
            Map<Integer, List<Long>> acknowledged;
            try (NumberedRecords records = new NumberedRecords(cluster, TOPIC, 1)) {
                for (List<Integer> brokers : List.of(List.of(2), List.of(3, 1), List.of(1, 2, 3), List.of(3, 2))) {
                    records.awaitNext(0, System.nanoTime());
                    move(admin, brokers);
                }
                records.awaitNext(0, System.nanoTime());
                acknowledged = records.end();
            }
            new NumberedLog(cluster, TOPIC, 1).check(acknowledged);
        }
    }

    private static void move(Admin admin, List<Integer> brokers) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> wanted =
                Map.of(PARTITION, Optional.of(new NewPartitionReassignment(brokers)));
        Clients.ask(() -> admin.alterPartitionReassignments(wanted).all());
        Await.until(MOVED_WITHIN, () -> "the partition on " + brokers + "; it is " + describe(admin), () -> {
            TopicPartitionInfo now = describe(admin);
            return ids(now.replicas()).equals(brokers)
                    && ids(now.isr()).containsAll(brokers)
                    && now.leader() != null
                    && brokers.contains(now.leader().id())
                    && Clients.ask(() -> admin.listPartitionReassignments().reassignments())
                            .isEmpty();
        });
    }

    private static TopicPartitionInfo describe(Admin admin) {
        return Clients.ask(() -> admin.describeTopics(List.of(TOPIC)).allTopicNames())
                .get(TOPIC)
                .partitions()
                .getFirst();
    }

    private static List<Integer> ids(List<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }
}
