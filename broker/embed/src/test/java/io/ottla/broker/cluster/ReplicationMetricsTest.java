package io.ottla.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.metrics.Sample;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The metrics of a cluster tell that a broker is stopped, and that it has come back. */
@Timeout(300)
@Tag("full")
class ReplicationMetricsTest {
    private static final int RECORDS = 7;

    /** Broker 1 leads three partitions, and broker 2 one. */
    private static final Map<Integer, List<Integer>> ORDERS =
            Map.of(0, List.of(1, 2, 3), 1, List.of(1, 2, 3), 2, List.of(1, 3, 2), 3, List.of(2, 1, 3));

    /** The partition has two replicas, and a write needs both of them in sync. */
    private static final Map<Integer, List<Integer>> PAYMENTS = Map.of(0, List.of(1, 3));

    private static final Map<Integer, List<Integer>> NOTES = Map.of(0, List.of(3));

    private static OttlaCluster start() throws Exception {
        OttlaCluster cluster = OttlaCluster.start(
                List.of(0, 0, 0),
                (id, settings) -> settings.set("auto.leader.rebalance.enable", "false")
                        .set("unclean.leader.election.interval.ms", "500"));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.createTopics(List.of(topic("orders", ORDERS), topic("payments", PAYMENTS), topic("notes", NOTES)))
                    .all()
                    .get();
        }
        return cluster;
    }

    private static NewTopic topic(String name, Map<Integer, List<Integer>> assignment) {
        return new NewTopic(name, assignment).configs(Map.of("min.insync.replicas", "2"));
    }

    /** The value of a metric at a broker; 0 if there is none. */
    private static long value(OttlaCluster cluster, int broker, String name) {
        return cluster.broker(broker).metrics().snapshot().stream()
                .filter(sample -> sample.name().toString().equals(name))
                .mapToLong(sample -> switch (sample) {
                    case Sample.Count count -> count.sum();
                    case Sample.Level level -> level.value();
                    case Sample.Distribution distribution ->
                        distribution.values().count();
                })
                .sum();
    }

    /** The sum of a metric over brokers. Only the active controller has values for the cluster. */
    private static long sum(OttlaCluster cluster, String name, int... brokers) {
        return IntStream.of(brokers)
                .mapToLong(broker -> value(cluster, broker, name))
                .sum();
    }

    private static void await(String what, LongSupplier value, long wanted) {
        Await.until(
                Duration.ofMinutes(2),
                () -> what + " to be " + wanted + ", not " + value.getAsLong(),
                () -> value.getAsLong() == wanted);
    }

    private static void send(OttlaCluster cluster) throws Exception {
        try (Producer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>("orders", 0, "pears", "three"))
                        .get();
            }
        }
    }

    @Test
    void aStoppedFollowerIsCounted() throws Exception {
        try (OttlaCluster cluster = start()) {
            await("partitions", () -> value(cluster, 1, "partitions"), 5);
            await("partitions_led", () -> value(cluster, 1, "partitions_led"), 4);
            assertThat(value(cluster, 1, "partitions_under_replicated")).isZero();
            assertThat(value(cluster, 1, "partitions_at_min_isr")).isEqualTo(1);

            cluster.stop(3);
            await("partitions_under_replicated", () -> value(cluster, 1, "partitions_under_replicated"), 4);
            assertThat(value(cluster, 1, "partitions_under_min_isr")).isEqualTo(1);
            assertThat(value(cluster, 1, "partitions_at_min_isr")).isEqualTo(3);
            await("isr_shrinks_total", () -> value(cluster, 1, "isr_shrinks_total"), 4);
            await("cluster_offline_partitions", () -> sum(cluster, "cluster_offline_partitions", 1, 2), 1);
            await("cluster_fenced_brokers", () -> sum(cluster, "cluster_fenced_brokers", 1, 2), 1);
            await("cluster_active_controllers", () -> sum(cluster, "cluster_active_controllers", 1, 2), 1);
            send(cluster);
            await("follower_lag_records", () -> value(cluster, 1, "follower_lag_records{follower=3}"), RECORDS);
            await("lag of the other", () -> value(cluster, 1, "follower_lag_records{follower=2}"), 0);

            cluster.restart(3);
            await("partitions_under_replicated", () -> value(cluster, 1, "partitions_under_replicated"), 0);
            await("isr_expands_total", () -> value(cluster, 1, "isr_expands_total"), 4);
            await("follower_lag_records", () -> value(cluster, 1, "follower_lag_records{follower=3}"), 0);
            await("cluster_offline_partitions", () -> sum(cluster, "cluster_offline_partitions", 1, 2, 3), 0);
            await("cluster_fenced_brokers", () -> sum(cluster, "cluster_fenced_brokers", 1, 2, 3), 0);
        }
    }

    @Test
    void leadersThatAreNotPreferredAreCounted() throws Exception {
        try (OttlaCluster cluster = start()) {
            await("imbalance", () -> sum(cluster, "cluster_preferred_replica_imbalance", 1, 2, 3), 0);
            cluster.stop(2);
            cluster.restart(2);
            await("imbalance", () -> sum(cluster, "cluster_preferred_replica_imbalance", 1, 2, 3), 1);
            assertThat(sum(cluster, "cluster_unclean_elections_total", 1, 2, 3)).isZero();
        }
    }

    /** Broker 3 leads although only broker 2 was in sync: one topic allows that, and the other waits for the operator. */
    @Test
    void anElectionThatMayLoseRecordsIsCounted() throws Exception {
        try (OttlaCluster cluster = start()) {
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
                NewTopic risky = new NewTopic("risky", Map.of(0, List.of(2, 3)))
                        .configs(Map.of("min.insync.replicas", "1", "unclean.leader.election.enable", "true"));
                NewTopic careful =
                        new NewTopic("careful", Map.of(0, List.of(2, 3))).configs(Map.of("min.insync.replicas", "1"));
                admin.createTopics(List.of(risky, careful)).all().get();
            }
            cluster.stop(3);
            cluster.stop(2);
            cluster.restart(3);
            await("unclean elections", () -> sum(cluster, "cluster_unclean_elections_total", 1, 3), 1);
            await("waiting partitions", () -> sum(cluster, "cluster_partitions_awaiting_logs", 1, 3), 1);

            try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
                admin.electLeaders(ElectionType.UNCLEAN, Set.of(new TopicPartition("careful", 0)))
                        .all()
                        .get();
            }
            await("elections by logs", () -> sum(cluster, "cluster_elections_by_logs_total", 1, 3), 2);
            await("waiting partitions", () -> sum(cluster, "cluster_partitions_awaiting_logs", 1, 3), 0);
        }
    }
}
