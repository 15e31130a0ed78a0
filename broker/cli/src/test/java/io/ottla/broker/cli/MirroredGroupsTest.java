package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A group goes on here as it would have at the source, or the promotion says why not. */
@Tag("long")
@Timeout(120)
class MirroredGroupsTest {
    private static final String JOBS = "jobs";
    private static final ConfigResource QUEUE = new ConfigResource(ConfigResource.Type.GROUP, "queue");
    private static final String ISOLATION = "share.isolation.level";
    private static final String LOCK = "share.record.lock.duration.ms";
    private static final Duration POLL = Duration.ofMillis(20);

    private final MirrorSites sites =
            new MirrorSites(Map.of("group.share.max.record.lock.duration.ms", "600000"), Map.of(), Map.of());
    private final MirrorSites.Site source = sites.source;
    private final MirrorSites.Site mirror = sites.mirror;
    private final Promotions promotions = new Promotions(sites);

    @BeforeEach
    void createQueue() throws Exception {
        source.create(JOBS, Map.of());
        source.admin
                .alterShareGroupOffsets(QUEUE.name(), Map.of(new TopicPartition(JOBS, 0), 0L))
                .all()
                .get();
    }

    @AfterEach
    void end() {
        sites.close();
    }

    private void start() {
        sites.succeed("start", "old", "--topics", JOBS);
    }

    @Test
    void aQueueKeepsItsSettings() throws Exception {
        var unborn = new ConfigResource(ConfigResource.Type.GROUP, "unborn");
        source.configure(unborn, "share.auto.offset.reset", "earliest");
        source.configure(QUEUE, "ottla.share.order", "key");
        source.configure(QUEUE, LOCK, "20000");
        mirror.configure(QUEUE, "share.delivery.count.limit", "7");
        try (var producer = source.producer(Map.of("transactional.id", JOBS))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(JOBS, "aborted")).get();
            producer.abortTransaction();
        }
        start();
        Await.until(() -> mirror.config(QUEUE, LOCK).equals("20000"));
        source.send(JOBS, "due");
        source.configure(QUEUE, LOCK, null);
        source.configure(QUEUE, ISOLATION, "read_committed");

        assertThat(promotions.succeed()).contains("the settings of 2 groups");

        assertThat(mirror.config(QUEUE, "ottla.share.order")).isEqualTo("key");
        assertThat(mirror.config(QUEUE, LOCK)).isEqualTo("30000");
        assertThat(mirror.config(QUEUE, "share.delivery.count.limit")).isEqualTo("7");
        assertThat(mirror.config(unborn, "share.auto.offset.reset")).isEqualTo("earliest");
        try (var worker = mirror.worker(QUEUE.name())) {
            assertThat(next(worker)).extracting(ConsumerRecord::value).containsExactly("due");
        }
    }

    private static List<ConsumerRecord<String, String>> next(ShareConsumer<String, String> worker) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        worker.subscribe(List.of(JOBS));
        while (records.isEmpty()) {
            worker.poll(POLL).forEach(records::add);
        }
        return records;
    }

    @Test
    void aSettingBeyondTheLimitsHereAndATopicForDeadLettersAreMissed() throws Exception {
        source.create("dlq.jobs", Map.of("errors.deadletterqueue.group.enable", "true"));
        source.configure(QUEUE, "errors.deadletterqueue.topic.name", "dlq.jobs");
        source.configure(QUEUE, LOCK, "600000");
        source.configure(QUEUE, ISOLATION, "read_committed");
        start();

        CommandRun refusal = promotions.refuse("group-settings:queue,topic:dlq.jobs");
        assertThat(refusal.out()).contains("cannot copy the setting " + LOCK, "Change the setting at the source");
        assertThat(mirror.config(QUEUE, ISOLATION)).isEqualTo("read_committed");
        source.configure(QUEUE, LOCK, "60000");
        promotions.follow(refusal);

        assertThat(promotions.succeed()).contains("Promoted 2 topics");
        assertThat(mirror.config(QUEUE, LOCK)).isEqualTo("60000");
    }

    @Test
    void finishedRecordsBehindAnUnfinishedOneAreCounted() throws Exception {
        try (var producer = source.producer(Map.of("linger.ms", 60_000))) {
            for (String value : List.of("unfinished", "b", "c", "d")) {
                var unused = producer.send(new ProducerRecord<>(JOBS, value));
            }
        }
        try (var worker = source.worker(QUEUE.name())) {
            next(worker)
                    .forEach(record -> worker.acknowledge(
                            record, record.offset() == 0 ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT));
            worker.commitSync();
        }
        start();

        assertThat(promotions.succeed()).contains("the share group queue gets up to 3 finished records of jobs again");
    }

    @Test
    void aGroupThatHasMembersHereAndNoOffsetIsMissed() throws Exception {
        String group = "early, birds";
        source.send(JOBS, "a", "b");
        start();
        try (var consumer = mirror.consumer(group)) {
            consumer.subscribe(List.of(JOBS));
            while (consumer.assignment().isEmpty()) {
                consumer.poll(POLL);
            }
            source.commit(group, JOBS, new OffsetAndMetadata(1));

            assertThat(promotions.refuse("group:early%2C+birds").out()).contains("Stop its members here");
        }

        promotions.succeed();
        assertThat(mirror.read(JOBS, group)).containsExactly("1=b");
    }

    @Test
    void aGroupThatHasReadFurtherHereIsNamed() throws Exception {
        source.send(JOBS, "a", "b", "c");
        start();
        sites.awaitCopy(JOBS);
        mirror.commit("rehearsed", JOBS, new OffsetAndMetadata(3));
        source.commit("rehearsed", JOBS, new OffsetAndMetadata(1));

        assertThat(promotions.succeed())
                .contains("the group rehearsed has read 2 records more here than at the source");
    }
}
