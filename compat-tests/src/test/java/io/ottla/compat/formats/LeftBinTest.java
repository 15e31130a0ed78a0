package io.ottla.compat.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.OttlaProcess;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import io.ottla.testkit.Guarantee;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka starts on a log directory with a bin, shows the same topics and offsets, and deletes the bin's files. */
@Tag("long")
@Guarantee("handover")
class LeftBinTest {
    private static final TopicPartition DELETED = new TopicPartition("deleted", 0);
    private static final TopicPartition EMPTIED = new TopicPartition("emptied", 0);
    private static final String GROUP = "billing";

    @TempDir
    private Path folder;

    @Test
    void kafkaTakesALogDirectoryWithABin() throws Exception {
        TargetSettings settings = TargetSettings.in(folder).with("log.segment.delete.delay.ms", "100");
        try (Target ottla = TargetKind.OTTLA.create(settings.with(OttlaProcess.DEFAULTS_KEY, "ottla"));
                Target kafka = TargetKind.REFERENCE.create(settings.with("log.initial.task.delay.ms", "100"))) {
            ottla.start();
            makeMistakes(ottla);
            Await.until(
                    Duration.ofMinutes(1), () -> "a bin", () -> binned(settings).size() == 3);
            var kept = Contents.of(ottla).topics().get(EMPTIED.topic()).records();
            ottla.stop();

            kafka.start();

            assertThat(Contents.of(kafka).topics()).doesNotContainKey(DELETED.topic());
            assertThat(Contents.of(kafka).topics().get(EMPTIED.topic()).records())
                    .isEqualTo(kept);
            try (Admin admin = Clients.admin(kafka)) {
                assertThat(Clients.ask(
                                () -> admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata()))
                        .containsOnlyKeys(EMPTIED);
            }
            Await.until(
                    Duration.ofMinutes(3),
                    () -> "no bin",
                    () -> binned(settings).isEmpty());
        }
    }

    /** Leaves a labelled log, a whole segment and a part of one in the bin. */
    private static void makeMistakes(Target node) throws Exception {
        Clients.createTopic(node, DELETED.topic(), 1, Map.of());
        Clients.createTopic(node, EMPTIED.topic(), 1, Map.of());
        try (Producer<String, String> producer = Clients.producer(node, Map.of());
                Admin admin = Clients.admin(node)) {
            producer.send(new ProducerRecord<>(DELETED.topic(), "value")).get();
            for (int number = 0; number < 6; number++) {
                producer.send(new ProducerRecord<>(EMPTIED.topic(), "value " + number))
                        .get();
                if (number == 2) {
                    Clients.get(admin.deleteRecords(Map.of(EMPTIED, RecordsToDelete.beforeOffset(3)))
                            .all());
                }
            }
            Clients.get(admin.deleteRecords(Map.of(EMPTIED, RecordsToDelete.beforeOffset(4)))
                    .all());
            var offsets = Map.of(DELETED, new OffsetAndMetadata(1), EMPTIED, new OffsetAndMetadata(5));
            Clients.ask(() -> admin.alterConsumerGroupOffsets(GROUP, offsets).all());
            Clients.get(admin.deleteTopics(List.of(DELETED.topic())).all());
        }
    }

    private static List<String> binned(TargetSettings settings) {
        return Stream.of(settings.dataFolder().toFile().listFiles())
                .flatMap(log -> Stream.ofNullable(log.list()).flatMap(Stream::of))
                .filter(name -> name.equals(".bin-label") || name.matches(".*\\.(whole|part)-.*"))
                .toList();
    }
}
