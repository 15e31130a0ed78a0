package io.ottla.compat.accidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.TargetKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A machine that is merely busy is no accident. {@code -Dbusy.seconds=60} shortens the test. */
@Tag("long")
class BusyMachineTest {
    private static final Duration LASTS = Duration.ofSeconds(Integer.getInteger("busy.seconds", 600));
    private static final int BUSY_PROCESSES = 8;
    private static final TopicPartition EXPIRING = new TopicPartition("expiring", 0);

    /** The records of {@link #EXPIRING} are due after 4 s. Its start must move once in this time. */
    private static final Duration RETENTION_PATIENCE = Duration.ofSeconds(40);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void noLeaderChangesAndRetentionGoesOn(TestReporter reporter) throws Exception {
        try (ThreeNodes nodes = new ThreeNodes(TargetKind.OTTLA, folder, Duration.ofMinutes(5))) {
            found(nodes);
            List<Integer> epochs = leaderEpochs(nodes.admin());

            reporter.publishEntry("records", Long.toString(writeBesideBusyProcesses(nodes)));

            assertThat(leaderEpochs(nodes.admin())).isEqualTo(epochs);
            for (int id = 1; id <= 3; id++) {
                assertThat(Files.readString(nodes.node(id).logFile()))
                        .contains("Broker " + id + " is active")
                        .doesNotContain("is fenced", "steps aside", "A disk hangs", "This broker's clock");
            }
            assertThat(nodes.numbers().read().missing()).isZero();
        }
    }

    private static void found(ThreeNodes nodes) throws Exception {
        for (int id = 1; id <= 3; id++) {
            nodes.configure(
                    id,
                    nodes.node(id)
                            .settings()
                            .with("log.initial.task.delay.ms", "0")
                            .with("log.retention.check.interval.ms", "1000"));
        }
        nodes.found();
        NewTopic topic = new NewTopic(EXPIRING.topic(), 1, (short) 3)
                .configs(Map.of("retention.ms", "2000", "segment.ms", "2000"));
        nodes.admin().createTopics(List.of(topic)).all().get();
        nodes.awaitInSync();
    }

    private static List<Integer> leaderEpochs(Admin admin) throws Exception {
        List<Integer> epochs = new ArrayList<>();
        for (TopicPartition partition : Numbers.PARTITIONS) {
            epochs.add(offsetOf(admin, partition, OffsetSpec.latest())
                    .leaderEpoch()
                    .orElseThrow());
        }
        return epochs;
    }

    private static ListOffsetsResultInfo offsetOf(Admin admin, TopicPartition partition, OffsetSpec which)
            throws Exception {
        return admin.listOffsets(Map.of(partition, which), new ListOffsetsOptions().timeoutMs(60_000))
                .partitionResult(partition)
                .get();
    }

    /** Returns the number of records. */
    private static long writeBesideBusyProcesses(ThreeNodes nodes) throws Exception {
        Numbers numbers = nodes.numbers();
        List<Process> busy = new ArrayList<>();
        try (Producer<Long, byte[]> producer = numbers.producer(Map.of())) {
            for (int i = 0; i < BUSY_PROCESSES; i++) {
                busy.add(new ProcessBuilder(
                                "timeout", Long.toString(LASTS.toSeconds()), "sh", "-c", "while :; do :; done")
                        .start());
            }
            long records = 0;
            long start = 0;
            while (busy.getFirst().isAlive()) {
                long sinceNanos = System.nanoTime();
                long before = start;
                while (start == before) {
                    assertThat(Duration.ofNanos(System.nanoTime() - sinceNanos))
                            .as("the time since retention last deleted records")
                            .isLessThan(RETENTION_PATIENCE);
                    producer.send(new ProducerRecord<>(EXPIRING.topic(), new byte[1]))
                            .get();
                    assertThat(numbers.send(producer, 30))
                            .as("all records are acknowledged")
                            .isTrue();
                    records += 30L * Numbers.PARTITIONS.size();
                    start = offsetOf(nodes.admin(), EXPIRING, OffsetSpec.earliest())
                            .offset();
                }
            }
            return records;
        } finally {
            busy.forEach(Process::destroy);
        }
    }
}
