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
import org.apache.kafka.clients.producer.Producer;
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

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void nobodyIsFencedAndNoReplicaStepsAside(TestReporter reporter) throws Exception {
        try (ThreeNodes nodes = new ThreeNodes(TargetKind.OTTLA, folder, Duration.ofMinutes(5))) {
            nodes.found();

            reporter.publishEntry("records", Long.toString(writeBesideBusyProcesses(nodes.numbers())));

            for (int id = 1; id <= 3; id++) {
                assertThat(Files.readString(nodes.node(id).logFile()))
                        .contains("Broker " + id + " is active")
                        .doesNotContain("is fenced", "steps aside", "A disk hangs");
            }
            assertThat(nodes.numbers().read().missing()).isZero();
        }
    }

    /** Returns the number of records. */
    private static long writeBesideBusyProcesses(Numbers numbers) throws Exception {
        List<Process> busy = new ArrayList<>();
        try (Producer<Long, byte[]> producer = numbers.producer(Map.of())) {
            for (int i = 0; i < BUSY_PROCESSES; i++) {
                busy.add(new ProcessBuilder(
                                "timeout", Long.toString(LASTS.toSeconds()), "sh", "-c", "while :; do :; done")
                        .start());
            }
            long records = 0;
            while (busy.getFirst().isAlive()) {
                assertThat(numbers.send(producer, 30))
                        .as("all records are acknowledged")
                        .isTrue();
                records += 30L * Numbers.PARTITIONS.size();
            }
            return records;
        } finally {
            busy.forEach(Process::destroy);
        }
    }
}
