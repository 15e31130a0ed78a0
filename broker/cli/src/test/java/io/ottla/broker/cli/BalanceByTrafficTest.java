package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.testkit.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Three nodes lead four partitions each, and Kafka's producer sends 70 % of its bytes to broker 1. Even counts of leaders
 * would leave some broker with 42.5 %. Retention deletes the records all the time, so the logs' sizes tell nothing.
 */
@Tag("full")
@Timeout(300)
class BalanceByTrafficTest {
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 12;

    @AutoClose
    private final OttlaCluster cluster = OttlaCluster.start(
            List.of(0, 0, 0),
            (id, settings) -> settings.set("leader.imbalance.check.interval.seconds", "1")
                    .set("log.retention.check.interval.ms", "500"));

    @AutoClose
    private final Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));

    /** A record for each partition makes 80,000 bytes. */
    private static int recordBytes(int partition) {
        return partition % 3 == 0 ? 14_000 : 3_000;
    }

    @Test
    void noBrokerKeepsOverFortyPercentAndLaterRunsChangeNothing() throws Exception {
        createTopic();
        Map<Integer, Double> balanced;
        try (var producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", cluster.bootstrapServers()),
                        new ByteArraySerializer(),
                        new ByteArraySerializer());
                ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor()) {
            write(producer);
            var _ = writer.scheduleWithFixedDelay(() -> write(producer), 0, 20, TimeUnit.MILLISECONDS);

            assertThat(applyUnderLoad()).contains("Replicas to copy: 0,", "Done.");
            Await.until(() -> percentByLeader().values().stream().allMatch(percent -> percent <= 40));
            balanced = percentByLeader();
            assertThat(applyUnderLoad()).contains("Nothing to do.");
        }

        admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
        assertThat(apply()).contains("does not count", "An earlier run", "Nothing to do.");
        assertThat(percentByLeader()).isEqualTo(balanced);
    }

    private void createTopic() throws Exception {
        Map<Integer, List<Integer>> replicas = new TreeMap<>();
        for (int index = 0; index < PARTITIONS; index++) {
            replicas.put(index, List.of(index % 3 + 1, (index + 1) % 3 + 1, (index + 2) % 3 + 1));
        }
        admin.createTopics(List.of(new NewTopic(TOPIC, replicas)
                        .configs(Map.of("retention.bytes", "1", "segment.bytes", "1048576"))))
                .all()
                .get();
    }

    private static void write(KafkaProducer<byte[], byte[]> producer) {
        for (int index = 0; index < PARTITIONS; index++) {
            var _ = producer.send(new ProducerRecord<>(TOPIC, index, null, new byte[recordBytes(index)]));
        }
        producer.flush();
    }

    /** Goes by what the producer sends, and not by the command's measurement. */
    private Map<Integer, Double> percentByLeader() throws ExecutionException, InterruptedException {
        Map<Integer, Double> percent = new TreeMap<>();
        admin.describeTopics(List.of(TOPIC))
                .allTopicNames()
                .get()
                .get(TOPIC)
                .partitions()
                .forEach(each -> percent.merge(each.leader().id(), recordBytes(each.partition()) / 800.0, Double::sum));
        return percent;
    }

    /** Tries again if a busy machine has stopped the producer, so that the cluster looked idle. */
    private String applyUnderLoad() {
        List<String> outputs = new ArrayList<>();
        while (outputs.isEmpty() || !outputs.getLast().contains("written and read")) {
            assertThat(outputs).hasSizeLessThan(10);
            outputs.add(apply());
        }
        return outputs.getLast();
    }

    private String apply() {
        CommandRun run = CommandRun.of(
                BalanceProgram::new,
                "balance",
                "--apply",
                "--measure=5s",
                "--bootstrap-server=" + cluster.bootstrapServers());
        assertThat(run.exitCode()).as(run.toString()).isZero();
        return run.out();
    }
}
