package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that restored records and offsets stay until applications have had time to read them. */
@Tag("full")
@Timeout(300)
class TimeToReadTest {
    private static final Map<String, String> HASTY = Map.of(
            "log.retention.check.interval.ms",
            "20",
            "log.segment.bytes",
            "1048576",
            "log.retention.bytes",
            "1",
            "log.cleanup.policy",
            "compact,delete",
            "offsets.retention.minutes",
            "5");

    private static BackupSite fresh;
    private static String told;

    @BeforeAll
    static void restore(@TempDir Path folder) throws Exception {
        try (BackupSite old = new BackupSite(folder, Map.of())) {
            old.site.create("plain", Map.of());
            old.site.create("limited", Map.of("retention.bytes", "100000"));
            old.site.create(
                    "keys",
                    Map.of(
                            "cleanup.policy",
                            "compact",
                            "min.compaction.lag.ms",
                            "60000",
                            "max.compaction.lag.ms",
                            "900000"));
            fill(old, "plain");
            fill(old, "limited");
            old.site.commit("billing", "plain", new OffsetAndMetadata(1));
            old.succeed("create");
        }
        fresh = new BackupSite(folder, HASTY);
        told = fresh.succeed("restore", "--dry-run");
        fresh.succeed("restore");
    }

    /** Returns the last offset. Each record takes a segment of the new cluster. */
    private static long fill(BackupSite backup, String topic) throws Exception {
        String value = "a".repeat(300_000);
        return backup.site.send(topic, value, value, value);
    }

    @AfterAll
    static void stop() {
        fresh.close();
    }

    @Test
    void smallerSegmentsAndStricterDefaultsDeleteNothing() throws Exception {
        // This topic shows that retention has run.
        fresh.site.create("witness", Map.of());
        for (int rounds = 0; rounds < 2; rounds++) {
            long last = fill(fresh, "witness");
            Await.until(() -> fresh.site.offset("witness", OffsetSpec.earliest()) >= last);
        }

        assertThat(fresh.site.config("plain", "cleanup.policy")).isEqualTo("delete");
        assertThat(fresh.site.offset("plain", OffsetSpec.earliest()))
                .as("plain")
                .isZero();
        assertThat(fresh.site.offset("limited", OffsetSpec.earliest()))
                .as("limited")
                .isZero();
        assertThat(told).contains("retention.bytes was 100000");
    }

    @Test
    void compactionWaitsAsLongAsItsUpperLimitAllows() throws Exception {
        assertThat(fresh.site.config("keys", "min.compaction.lag.ms")).isEqualTo("900000");
        assertThat(told).contains("min.compaction.lag.ms was 60000");
    }

    @Test
    void aShortRetentionOfOffsetsIsNamed() {
        assertThat(told).contains("offsets.retention.minutes", "5 minutes");
    }
}
