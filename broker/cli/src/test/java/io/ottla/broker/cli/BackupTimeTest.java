package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cli.backup.job.Shown;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a restore to a time brings no record from after it. */
@Tag("full")
@Timeout(300)
class BackupTimeTest {
    private BackupSite backup;
    private MirrorSites.Site site;
    private PastRuns past;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        backup = new BackupSite(folder, Map.of("auto.create.topics.enable", "false", "log.cleaner.backoff.ms", "20"));
        site = backup.site;
        past = new PastRuns(backup);
        site.create("orders", Map.of());
        site.send("orders", "a");
        // The clock of the past runs would not wait for the coordinator.
        site.commit("billing", "orders", new OffsetAndMetadata(1));
    }

    @AfterEach
    void stop() {
        backup.close();
    }

    private void createCompacted() throws Exception {
        site.create("keys", Map.of("cleanup.policy", "compact", "segment.ms", "1", "min.cleanable.dirty.ratio", "0"));
    }

    /** Returns the time of a point whose run has to copy a record from 2 s later. */
    private long saveWithLateKey() throws Exception {
        Await.until(() -> site.send("keys", "k") > 0 && !backup.read("keys").contains("0=k"));
        past.sleep(60_000);
        long beganMs = past.nowMs();
        past.beforeNextFetch(() -> {
            past.sleep(2_000);
            site.send("keys", "late");
        });
        past.create();
        return beganMs;
    }

    @Test
    void aRunThatCopiedLaterRecordsIsNotTakenUnasked() throws Exception {
        createCompacted();
        String earlier = Shown.time(past.nowMs());
        past.create();
        long beganMs = saveWithLateKey();
        String ended = Shown.time(beganMs + 2_000);

        assertThat(backup.fail("restore", "--topic", "keys=all", "--to-datetime", Shown.time(beganMs)))
                .contains("--to-datetime " + ended, "--to-datetime " + Shown.time(beganMs - 1));
        for (long timeMs : List.of(beganMs - 1, beganMs + 1_000)) {
            assertThat(backup.succeed("restore", "--topic", "keys=at" + timeMs, "--to-datetime", Shown.time(timeMs)))
                    .contains("The point " + earlier);
            assertThat(backup.read("at" + timeMs)).isEmpty();
        }
        backup.succeed("restore", "--topic", "keys=all", "--to-datetime", ended);
        assertThat(backup.read("all").getLast()).endsWith("late");
        backup.succeed("restore", "--topic", "orders=other", "--to-datetime", Shown.time(beganMs));
    }

    @Test
    void laterRecordsOfAnotherTopicDoNotRuleOutAPoint() throws Exception {
        createCompacted();
        long beganMs = saveWithLateKey();

        backup.succeed("restore", "--topic", "orders=copy", "--to-datetime", Shown.time(beganMs + 1_000));

        assertThat(backup.read("copy")).containsExactly("0=a");
    }

    @Test
    void theTimeThatIsAdvisedForALongRunSelectsIt() throws Exception {
        createCompacted();
        String ended = Shown.time(saveWithLateKey() + 2_000);
        backup.delete("keys");
        createCompacted();
        backup.succeed("create");

        assertThat(backup.fail("restore", "--topic", "keys=copy"))
                .contains("deleted topic, use --to-datetime " + ended);
        assertThat(backup.succeed("list", "--json")).contains("\"endTime\":\"" + ended);
        backup.succeed("restore", "--topic", "keys=copy", "--to-datetime", ended);
        assertThat(backup.read("copy").getLast()).endsWith("late");
    }

    @Test
    void aFutureTimeThatNoMissingZoneExplainsTakesTheNewestPoint() throws Exception {
        past.create();
        OffsetDateTime soon = OffsetDateTime.now(ZoneOffset.ofHours(-5)).plusMinutes(10);

        OffsetDateTime later = soon.plusHours(3);
        for (String time : List.of(
                soon.toLocalDateTime().plusHours(5).toString(),
                later.toString(),
                later.toInstant().toString(),
                "9999-12-31 23:59:59,999")) {
            assertThat(backup.succeed("restore", "--topic", "orders=copy", "--to-datetime", time))
                    .contains("in the future");
        }
    }

    @Test
    void aLongRunWithoutLaterRecordsServesForItsWholeTime() throws Exception {
        String during = Shown.time(past.nowMs() + 1_000);
        past.beforeNextFetch(() -> {
            past.sleep(2_000);
            site.send("orders", "late");
        });
        past.create();

        backup.succeed("restore", "--topic", "orders=copy", "--to-datetime", during);
        assertThat(backup.read("copy")).containsExactly("0=a");
    }

    @Test
    void aLocalTimeThatIsYetToComeInUtcIsRefused() throws Exception {
        past.create();
        String local = LocalDateTime.now(ZoneOffset.ofHours(2)).minusMinutes(5).toString();
        site.send("orders", "bad");
        backup.succeed("create");

        assertThat(backup.fail("restore", "--topic", "orders=copy", "--to-datetime", local))
                .contains("in the future", "zone");
        backup.succeed("restore", "--topic", "orders=copy", "--to-datetime", local + "+02:00");
        assertThat(backup.read("copy")).containsExactly("0=a");
    }
}
