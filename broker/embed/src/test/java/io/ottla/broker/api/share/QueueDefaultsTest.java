package io.ottla.broker.api.share;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A share group without any setting loses no job, and gets no aborted one. */
@Timeout(40)
@Tag("full")
class QueueDefaultsTest {
    private static final List<String> JOBS = List.of("jobs");

    private final Ottla broker =
            Ottla.start(DefaultQueue.withDefaults(Settings.builder().temporaryData())
                    .set("auto.create.topics.enable", "false")
                    .set("log.retention.bytes", "1000000000")
                    .build());
    private final DefaultQueue queue = DefaultQueue.at(broker.bootstrapServers());

    @AfterEach
    void stop() {
        broker.close();
    }

    private Config describe(ConfigResource.Type type, String name) throws Exception {
        var resource = new ConfigResource(type, name);
        try (Admin admin = queue.admin()) {
            return admin.describeConfigs(List.of(resource)).all().get().get(resource);
        }
    }

    @Test
    void aNewGroupGetsTheEarlierJobsButNoAbortedOnes() throws Exception {
        queue.create("jobs");
        queue.send("jobs", "first");
        try (var producer = queue.producer(Map.of("transactional.id", "sender"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("jobs", "aborted")).get();
            producer.abortTransaction();
        }
        queue.send("jobs", "last");

        assertThat(queue.work(JOBS, 2, job -> ACCEPT)).containsExactly("first", "last");
    }

    @Test
    void anOutageOfFiveSecondsCostsNoJob() throws Exception {
        queue.create("jobs");
        queue.send("jobs", "a", "b");
        AtomicLong firstNs = new AtomicLong();

        List<String> done = queue.work(JOBS, 2, job -> {
            firstNs.compareAndSet(0, System.nanoTime());
            return System.nanoTime() - firstNs.get() < TimeUnit.SECONDS.toNanos(5) ? RELEASE : ACCEPT;
        });

        assertThat(done).containsExactlyInAnyOrder("a", "b");
        assertThat(queue.topics()).containsExactly("jobs");
    }

    /** The job exceeds the usual max.message.bytes once it is decompressed. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRejectedJobIsKeptWholeAndForEver(boolean hasReaderCreatedTheTopic) throws Exception {
        String job = "x".repeat(2 << 20);
        queue.create(hasReaderCreatedTheTopic ? new String[] {"jobs", "dlq.of.jobs"} : new String[] {"jobs"});
        queue.send("jobs", job);

        queue.work(JOBS, 1, any -> REJECT);

        var letter = queue.first("dlq.of.jobs");
        assertThat(letter.key()).isEqualTo("key");
        assertThat(letter.value()).hasSameSizeAs(job);
        assertThat(letter.headers())
                .map(header -> header.key() + "=" + new String(header.value(), UTF_8))
                .contains("trace=1", "__dlq.errors.topic=jobs", "__dlq.errors.group=workers");
        Config topic = describe(ConfigResource.Type.TOPIC, "dlq.of.jobs");
        assertThat(topic.get("retention.ms").value()).isEqualTo("-1");
        assertThat(topic.get("retention.bytes").value()).isEqualTo("-1");
    }

    @Test
    void theDescriptionOfAGroupHasTheValuesInForce() throws Exception {
        Config group = describe(ConfigResource.Type.GROUP, "workers");

        assertThat(group.entries())
                .map(entry -> entry.name() + "=" + entry.value())
                .contains(
                        "share.auto.offset.reset=earliest",
                        "share.isolation.level=read_committed",
                        "errors.deadletterqueue.copy.record.enable=true")
                .noneMatch(entry -> entry.startsWith("ottla."));
        assertThat(group.get("share.isolation.level").source())
                .isEqualTo(ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG);
    }
}
