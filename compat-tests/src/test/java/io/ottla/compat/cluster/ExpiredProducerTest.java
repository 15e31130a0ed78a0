package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import io.ottla.testkit.Guarantee;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A producer whose id has expired needs only the one retry that takes it from the former leader to the new one. */
@Tag("long")
@Guarantee("idempotence")
class ExpiredProducerTest {
    private static final TopicPartition PARTITION = new TopicPartition("rare", 0);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void oneRetryIsEnoughAfterAnElection(TargetKind kind) throws Exception {
        try (ProcessCluster cluster = Clusters.ofThree(folder)
                        .kind(kind)
                        .set("producer.id.expiration.ms", "1000")
                        .set("producer.id.expiration.check.interval.ms", "200")
                        .start();
                Admin admin = cluster.admin();
                var producer = Clients.producer(cluster.node(1), Map.of("retries", 1))) {
            Topics.create(admin, new NewTopic(PARTITION.topic(), 1, (short) 3));
            Topics.awaitKnown(cluster, List.of(PARTITION.topic()));
            Replicas replicas = new Replicas(admin, cluster.nodes());
            for (int leader = 1; leader <= 3; leader++) {
                awaitNoProducer(admin, leader);
                if (leader == 3) {
                    // This leader has only its snapshot to go by.
                    cluster.restartAs(leader, kind::create);
                    replicas.awaitInSync(PARTITION);
                }
                replicas.lead(PARTITION, leader);

                var stored = producer.send(new ProducerRecord<>(PARTITION.topic(), "to " + leader))
                        .get();

                assertThat(stored.offset()).isEqualTo(leader - 1);
            }
        }
    }

    private static void awaitNoProducer(Admin admin, int broker) {
        var options = new DescribeProducersOptions().brokerId(broker);
        Await.until(() -> Clients.ask(() ->
                        admin.describeProducers(List.of(PARTITION), options).partitionResult(PARTITION))
                .activeProducers()
                .isEmpty());
    }
}
