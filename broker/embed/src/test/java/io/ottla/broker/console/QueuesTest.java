package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.monitoring.scrape.Scrapes;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A share group at work, as the consoles and the metrics of its brokers show it. */
@Tag("full")
@Timeout(100)
class QueuesTest {
    private static final String LABELS = "{group=\"workers\",topic=\"jobs\"} ";

    @Test
    void oneNodeShowsAQueue() throws Exception {
        showsAQueue(1);
    }

    @Test
    @Tag("long")
    void aClusterShowsAQueue() throws Exception {
        showsAQueue(3);
    }

    /** The last broker leads the queue, and the first its dead letters. */
    private static void showsAQueue(int brokers) throws Exception {
        try (OttlaCluster cluster = OttlaCluster.start(
                        Collections.nCopies(brokers, 0),
                        (id, settings) -> settings.set("offsets.topic.num.partitions", "1")
                                .set("share.coordinator.state.topic.num.partitions", "1")
                                .set("ottla.console.listener", ":0")
                                .set("ottla.console.writes", "all")
                                .set("ottla.metrics.listener", "localhost:0"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            Ottla leader = cluster.broker(brokers);
            Ottla first = cluster.broker(1);
            create(admin, brokers);
            await(leader, "/api/groups/workers/settings", "dlq.jobs");
            for (String job : List.of("RELEASE", "ACCEPT", "REJECT", "ACCEPT")) {
                assertThat(ConsoleUser.of(leader)
                                .post("/api/topics/jobs/messages?header=trace:1", job)
                                .body())
                        .contains("offset");
            }
            work(leader);

            Scrapes.await(leader, "ottla_share_dead_letters_total" + LABELS + 1);
            await(leader, "/api/groups/workers", "\"accepted\":2,\"retries\":1,\"rejected\":1,\"deadLetters\":1");
            assertThat(await(first, "/api/groups/workers", "\"memberCount\":0"))
                    .contains("\"committed\":0,\"lag\":1,", "\"otherLeaders\":[]");
            assertThat(ConsoleUser.of(first)
                            .post("/api/topics/dlq.jobs/messages?back=0:0", "")
                            .body())
                    .contains("\"offset\":4");
            assertThat(await(first, "/api/topics/jobs/messages?offset=4", "REJECT"))
                    .contains("trace")
                    .doesNotContain("__dlq");
            var group =
                    admin.describeShareGroups(List.of("workers")).all().get().get("workers");
            // The transaction that marks the letter as replayed ends with a marker, which takes an offset.
            Scrapes.await(cluster.broker(group.coordinator().id()), "ottla_group_lag_records" + LABELS + 3);

            String plan = ConsoleUser.of(first)
                    .preview("groups/workers/offsets", "{'to':'latest'}")
                    .body();
            assertThat(ConsoleUser.of(leader)
                            .apply("groups/workers/offsets", plan)
                            .body())
                    .contains("\"from\":0,\"to\":6");
            await(leader, "/api/groups/workers", "\"committed\":6,\"lag\":0,");
        }
    }

    private static void create(Admin admin, int leader) throws Exception {
        NewTopic letters = new NewTopic("dlq.jobs", Map.of(0, List.of(1)))
                .configs(Map.of("errors.deadletterqueue.group.enable", "true"));
        admin.createTopics(List.of(new NewTopic("jobs", Map.of(0, List.of(leader))), letters))
                .all()
                .get();
        var changes = Stream.of(
                        new ConfigEntry("share.auto.offset.reset", "earliest"),
                        new ConfigEntry("errors.deadletterqueue.topic.name", "dlq.jobs"),
                        new ConfigEntry("ottla.share.retry.backoff.ms", "60000"))
                .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                .toList();
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "workers"), changes))
                .all()
                .get();
    }

    /** Takes all jobs, acknowledges each as its value says, and leaves. */
    private static void work(Ottla leader) throws Exception {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                leader.bootstrapServers(),
                "group.id",
                "workers",
                "share.acknowledgement.mode",
                "explicit");
        try (var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of("jobs"));
            var jobs = worker.poll(Duration.ofSeconds(60));
            assertThat(jobs).hasSize(4);
            Scrapes.await(leader, "ottla_share_in_flight_records" + LABELS + 4);
            assertThat(await(leader, "/api/groups/workers", "\"inFlight\":4")).contains("\"memberCount\":1");
            await(leader, "/api/groups/workers", "\"lag\":4");
            await(leader, "/api/groups/workers", "{\"topic\":\"jobs\",\"partitions\":[0]}");
            jobs.forEach(job -> worker.acknowledge(job, AcknowledgeType.valueOf(job.value())));
            worker.commitSync();
            Scrapes.await(leader, "ottla_share_awaiting_retry_records" + LABELS + 1);
        }
    }

    private static String await(Ottla broker, String path, String text) throws Exception {
        return ConsoleUser.of(broker).await(path, text);
    }
}
