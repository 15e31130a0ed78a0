package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.AivenPlugin;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Quorum;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A tiered partition moves between running brokers of Kafka and Ottla. Each new replica starts after the other's uploads. */
@Tag("long")
class MixedTieringTest {
    private static final TopicPartition PARTITION = new TopicPartition("tiered", 0);
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int KAFKA = 1;

    @TempDir
    private Path folder;

    private final List<String> sent = new ArrayList<>();

    @Test
    void eachLeaderServesAllRecords() throws IOException {
        try (ProcessCluster cluster = Clusters.replicated(folder)
                        .kinds(List.of(TargetKind.REFERENCE, TargetKind.OTTLA, TargetKind.OTTLA))
                        .formattedBy(Founding.BY_KAFKA)
                        .quorum(Quorum.STATIC)
                        .configure(this::withPlugin)
                        .set("min.insync.replicas", "1")
                        .start();
                Admin admin = cluster.admin()) {
            Topics.create(
                    admin, new NewTopic(PARTITION.topic(), Map.of(0, List.of(KAFKA))).configs(AivenPlugin.TIERED));
            Topics.awaitKnown(cluster, List.of(PARTITION.topic()));
            for (int next : List.of(2, KAFKA)) {
                produce(cluster.node(next));
                AivenPlugin.awaitAllRemote(admin, PARTITION);
                Clients.get(admin.alterPartitionReassignments(
                                Map.of(PARTITION, Optional.of(new NewPartitionReassignment(List.of(next)))))
                        .all());
                Await.until(
                        PATIENCE,
                        () -> "the move to broker " + next,
                        () -> Clients.get(admin.listPartitionReassignments().reassignments())
                                .isEmpty());

                assertThat(consume(cluster.node(next))).isEqualTo(sent);
            }
        }
    }

    private TargetSettings withPlugin(TargetSettings node) {
        try {
            return AivenPlugin.addTo(node, folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void produce(Target target) {
        try (Producer<String, String> producer = Clients.producer(target, Map.of())) {
            for (int i = 0; i < 10; i++) {
                sent.add("record-" + sent.size());
                producer.send(new ProducerRecord<>(PARTITION.topic(), sent.getLast()));
                producer.flush();
            }
        }
    }

    private List<String> consume(Target target) {
        List<String> values = new ArrayList<>();
        try (Consumer<String, String> consumer = Clients.consumer(target, Map.of("auto.offset.reset", "none"))) {
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, 0);
            Await.until(PATIENCE, () -> "all records, after " + values, () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(each -> values.add(each.value()));
                return values.size() >= sent.size();
            });
        }
        return values;
    }
}
