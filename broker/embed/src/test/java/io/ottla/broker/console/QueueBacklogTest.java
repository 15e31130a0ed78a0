package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.monitoring.scrape.Scrapes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a share group without workers has left to do, as clients, metrics and the console show it. */
@Tag("full")
@Timeout(200)
class QueueBacklogTest {
    private static final int JOBS = 10;

    private static OttlaCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start() {
        cluster = OttlaCluster.start(
                List.of(0, 0),
                (id, settings) -> settings.set("offsets.topic.num.partitions", "1")
                        .set("share.coordinator.state.topic.num.partitions", "1")
                        .set("ottla.console.listener", ":0")
                        .set("ottla.metrics.listener", "localhost:0"));
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    /** One of the two leaders is not the group's coordinator. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theLagLeavesOutDeletedRecords(int leader) throws Exception {
        String name = "deleted" + leader;
        fill(name, leader);
        work(name, offset -> offset == 1 || offset == 7 ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE);
        assertThat(lagOf(name)).contains(8L);

        deleteBefore(name, 5);

        assertThat(lagOf(name)).contains(4L);
        int coordinator = admin.describeShareGroups(List.of(name))
                .all()
                .get()
                .get(name)
                .coordinator()
                .id();
        Scrapes.await(cluster.broker(coordinator), series("ottla_group_lag_records", name) + 4);
        ConsoleUser.of(cluster.broker(leader)).await("/api/groups/" + name, "\"committed\":0,\"lag\":4,");

        deleteBefore(name, JOBS);

        assertThat(lagOf(name)).contains(0L);
    }

    @Test
    void lettersThatWaitForTheirTopicAreShownUntilTheyAreWritten() throws Exception {
        String name = "rejected";
        Ottla leader = cluster.broker(1);
        set(name, "errors.deadletterqueue.topic.name", "dlq.rejected");
        fill(name, 1);
        work(name, offset -> offset < 3 ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT);

        assertThat(lagOf(name)).contains(3L);
        Scrapes.await(leader, series("ottla_share_awaiting_letter_records", name) + 3);
        ConsoleUser.of(leader).await("/api/groups/" + name, "\"awaitingLetter\":3");

        var letters = new NewTopic("dlq.rejected", 1, (short) 1)
                .configs(Map.of("errors.deadletterqueue.group.enable", "true"));
        admin.createTopics(List.of(letters)).all().get();

        ConsoleUser.of(leader).await("/api/groups/" + name, "\"deadLetters\":3,\"awaitingLetter\":0");
        assertThat(cluster.control().topic(letters.name()).records()).hasSize(3);
    }

    private static String series(String metric, String name) {
        return "%s{group=\"%s\",topic=\"%s\"} ".formatted(metric, name, name);
    }

    /** Creates a topic with one batch of jobs. Its group has the same name. */
    private static void fill(String name, int leader) throws Exception {
        set(name, "share.auto.offset.reset", "earliest");
        set(name, "ottla.share.retry.backoff.ms", "60000");
        admin.createTopics(List.of(new NewTopic(name, Map.of(0, List.of(leader)))))
                .all()
                .get();
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers(), "linger.ms", 60_000);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < JOBS; i++) {
                var unused = producer.send(new ProducerRecord<>(name, "job"));
            }
        }
    }

    private static void set(String group, String key, String value) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), List.of(change)))
                .all()
                .get();
    }

    private static void work(String name, LongFunction<AcknowledgeType> byOffset) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "group.id",
                name,
                "share.acknowledgement.mode",
                "explicit",
                "fetch.max.wait.ms",
                20);
        try (var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of(name));
            var jobs = worker.poll(Duration.ofSeconds(60));
            assertThat(jobs).hasSize(JOBS);
            jobs.forEach(job -> worker.acknowledge(job, byOffset.apply(job.offset())));
            assertThat(worker.commitSync().values()).allMatch(Optional::isEmpty);
        }
    }

    private static void deleteBefore(String name, long offset) throws Exception {
        admin.deleteRecords(Map.of(new TopicPartition(name, 0), RecordsToDelete.beforeOffset(offset)))
                .all()
                .get();
    }

    private static Optional<Long> lagOf(String name) throws Exception {
        return admin.listShareGroupOffsets(Map.of(name, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(name)
                .get()
                .get(new TopicPartition(name, 0))
                .lag();
    }
}
