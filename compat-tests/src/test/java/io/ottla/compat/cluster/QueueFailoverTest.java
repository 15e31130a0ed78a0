package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.testkit.Await;
import io.ottla.testkit.Guarantee;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A share consumer works on while each node is killed in turn, and with them all leaders and coordinators. */
@Tag("long")
@Guarantee("queue-delivery")
class QueueFailoverTest {
    private static final String NAME = "jobs";
    private static final int RECORDS = 1_200;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Set<String> delivered = new HashSet<>();
    private final Set<String> confirmed = new HashSet<>();

    @Test
    void noRecordIsLostAndNoConfirmedOneComesAgain(@TempDir Path folder) {
        try (ProcessCluster cluster = Clusters.startReplicated(folder);
                Admin admin = cluster.admin();
                ShareConsumer<String, String> worker = worker(cluster)) {
            fill(cluster, admin);
            worker.subscribe(List.of(NAME));
            int goal = RECORDS / 4;
            workUntil(worker, goal);
            for (Target node : cluster.nodes()) {
                List<ConsumerRecord<String, String>> held = take(worker);
                node.kill();
                accept(worker, held);
                goal += RECORDS / 4;
                workUntil(worker, goal);
                node.start();
            }
        }
        assertThat(confirmed).hasSizeGreaterThan(RECORDS / 2);
    }

    private static void fill(ProcessCluster cluster, Admin admin) {
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, NAME);
        var earliest =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        Clients.ask(() ->
                admin.incrementalAlterConfigs(Map.of(group, List.of(earliest))).all());
        Topics.create(admin, new NewTopic(NAME, 3, (short) 3));
        Topics.awaitKnown(cluster, List.of(NAME));
        try (Producer<String, String> producer = Clients.producer(cluster.node(1), Map.of())) {
            for (int number = 0; number < RECORDS; number++) {
                var unused = producer.send(new ProducerRecord<>(NAME, number % 3, null, "job " + number));
            }
        }
    }

    private static ShareConsumer<String, String> worker(ProcessCluster cluster) {
        Map<String, Object> settings = new HashMap<>(cluster.connection());
        settings.putAll(Map.of(
                "group.id",
                NAME,
                "share.acquire.mode",
                "record_limit",
                "max.poll.records",
                20,
                "fetch.max.wait.ms",
                50));
        return new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private void workUntil(ShareConsumer<String, String> worker, int records) {
        Await.until(PATIENCE, () -> records + " records, and got " + delivered.size(), () -> {
            accept(worker, take(worker));
            return delivered.size() >= records;
        });
    }

    private List<ConsumerRecord<String, String>> take(ShareConsumer<String, String> worker) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        worker.poll(Duration.ofMillis(500)).forEach(records::add);
        assertThat(records).noneMatch(record -> confirmed.contains(record.value()));
        records.forEach(record -> delivered.add(record.value()));
        return records;
    }

    private void accept(ShareConsumer<String, String> worker, List<ConsumerRecord<String, String>> records) {
        worker.commitSync(Duration.ofSeconds(5))
                .forEach((partition, failure) -> records.stream()
                        .filter(record -> failure.isEmpty() && record.partition() == partition.partition())
                        .forEach(record -> confirmed.add(record.value())));
    }
}
