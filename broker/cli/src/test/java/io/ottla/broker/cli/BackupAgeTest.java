package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.monitoring.scrape.Scrapes;
import io.ottla.broker.peer.client.BackupMark;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The marks that a backup commits reach {@code ottla status} and the metrics. */
@Tag("full")
@Timeout(120)
class BackupAgeTest {
    private static final long HOUR_MS = 3_600_000;
    private static final String ANY_DISK = "--ignore=disk-fills";

    @Test
    void theNewestMarkIsJudgedByItsOwnLimit() throws Exception {
        Settings settings = Settings.builder()
                .temporaryData()
                .listen("127.0.0.1", 0)
                .set("ottla.metrics.listener", "localhost:0")
                .build();
        long oldMs = System.currentTimeMillis() - 5 * HOUR_MS;
        try (Ottla broker = Ottla.start(settings);
                Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
                var producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", broker.bootstrapServers()),
                        new StringSerializer(),
                        new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("t", 2, (short) 1))).all().get();
            producer.send(new ProducerRecord<>("t", 0, oldMs, "", "not saved")).get();
            commit(admin, 0, new BackupMark(oldMs, 3 * HOUR_MS).metadata());
            commit(admin, 1, "point.ms=soon");

            assertThat(StatusRun.of(broker.bootstrapServers(), ANY_DISK).output())
                    .contains("backup-old", "The newest backup is 5 hours old, and its limit is 3 hours")
                    .doesNotContain("behind");
            assertThat(Scrapes.await(broker, "ottla_backup_age_seconds 18"))
                    .contains("ottla_backup_max_age_seconds 10800.0")
                    .noneMatch(line -> line.startsWith("ottla_group_lag"));

            for (long limitMs : List.of(6 * HOUR_MS, BackupMark.NO_LIMIT)) {
                commit(admin, 1, new BackupMark(oldMs + 1, limitMs).metadata() + " later=field");
                StatusRun.until(0, "All is well", broker.bootstrapServers(), ANY_DISK);
            }
        }
    }

    private static void commit(Admin admin, int partition, String metadata) throws Exception {
        var offsets = Map.of(new TopicPartition("t", partition), new OffsetAndMetadata(0, metadata));
        admin.alterConsumerGroupOffsets(BackupMark.GROUP, offsets).all().get();
    }
}
