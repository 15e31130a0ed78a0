package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.BackupMark;
import io.ottla.testkit.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a deleted topic comes back from a backup, by the commands that a user types. */
@Tag("full")
@Timeout(300)
class BackupTest {
    private BackupSite backup;
    private MirrorSites.Site site;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        backup = new BackupSite(folder, Map.of("auto.create.topics.enable", "false"));
        site = backup.site;
        site.create("orders", Map.of("max.message.bytes", "70000"));
        site.send("orders", "a", "b", "c");
    }

    @AfterEach
    void stop() {
        backup.close();
    }

    private void deleteBefore(long offset) throws Exception {
        site.admin
                .deleteRecords(Map.of(new TopicPartition("orders", 0), RecordsToDelete.beforeOffset(offset)))
                .all()
                .get();
    }

    @Test
    void aDeletedTopicReturnsFromItsLastPoint() throws Exception {
        site.create("other", Map.of());
        backup.succeed("create");
        site.send("orders", "d");
        deleteBefore(1);
        site.commit("billing", "orders", new OffsetAndMetadata(2, "note"));
        assertThat(backup.succeed("create")).contains("New: 70 bytes of 280 bytes");
        backup.delete("orders");
        backup.succeed("create");

        assertThat(backup.succeed("list")).contains("orders (gone since)");
        assertThat(backup.succeed("restore", "--topic", "orders", "--dry-run"))
                .contains("Would restore orders, with 3 offsets");
        assertThat(site.admin.listTopics().names().get()).containsExactly("other");
        assertThat(backup.succeed("restore", "--topic", "orders"))
                .contains("Skipping 1 newer point", "Restored orders")
                .contains("Retention is extended, so that old records do not expire at once."
                        + " The original retention.ms was 604800000 for: orders.");

        assertThat(site.send("orders", "e")).isEqualTo(4);
        assertThat(backup.succeed("restore", "--topic", "orders")).contains("stays as it is");
        assertThat(backup.read("orders")).containsExactly("1=b", "2=c", "3=d", "4=e");
        assertThat(site.offset("orders", OffsetSpec.earliest())).isEqualTo(1);
        assertThat(site.committed("billing", "orders")).isEqualTo(new OffsetAndMetadata(2, "note"));
        assertThat(site.config("orders", "max.message.bytes")).isEqualTo("70000");
        assertThat(Long.parseLong(site.config("orders", "retention.ms"))).isGreaterThan(604_800_000);
    }

    @Test
    void anEarlierPointIsRestoredBesideTheTopic() throws Exception {
        site.commit("billing", "orders", new OffsetAndMetadata(2));
        String time = (String) backup.run("create", "--json").json().get("time");
        site.send("orders", "wrong");
        backup.succeed("create");

        assertThat(backup.fail("restore")).contains("this topic exists: orders", "--topic orders=orders-restored");
        assertThat(backup.fail("restore", "--topic", "typo")).contains("has no topic typo");
        assertThat(backup.fail("restore", "--to-datetime", "2001-01-01T00:00"))
                .contains("no point up to 2001-01-01T00:00:00.000Z");
        backup.succeed("restore", "--topic", "orders=before", "--to-datetime", time);

        assertThat(backup.read("before")).containsExactly("0=a", "1=b", "2=c");
        assertThat(site.committed("billing", "before")).isNull();
    }

    @Test
    void aRunWithoutNewsWritesOneObjectAndTellsTheCluster() throws Exception {
        backup.succeed("create", "--max-age", "1h");
        int before = backup.objects("").size();

        long timeMs = (Long) backup.run("create", "--json").json().get("timeMs");

        assertThat(backup.objects("")).hasSize(before + 1);
        assertThat(site.committed(BackupMark.GROUP, "orders"))
                .isEqualTo(new OffsetAndMetadata(3, new BackupMark(timeMs, 3_600_000).metadata()));
        backup.succeed("list", "--max-age", "1h");
        Await.until(() -> backup.run("list", "--max-age", "1ms").exitCode() == ExitCode.FAILED);
    }

    @Test
    void recordsThatNoRunHasSeenAreCounted() throws Exception {
        backup.succeed("create");
        site.send("orders", "d", "e", "f");
        deleteBefore(5);

        assertThat(backup.run("create", "--json").json()).containsEntry("missedOffsets", 2L);

        backup.succeed("restore", "--topic", "orders=copy");
        assertThat(backup.read("copy")).containsExactly("5=f");
    }

    @Test
    void anOpenTransactionHoldsUpNoRunAndIsAborted() throws Exception {
        try (var producer = site.producer(Map.of("transactional.id", "pay", "transaction.timeout.ms", 600_000))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "open")).get();
            backup.succeed("create");
            producer.commitTransaction();
            backup.delete("orders");

            assertThat(backup.succeed("restore")).contains("Aborted the transactions");
        }
        site.send("orders", "d");
        assertThat(backup.read("orders")).containsExactly("0=a", "1=b", "2=c", "5=d");
    }

    @Test
    void aCommandWithAnIntervalGoesOnAndPrunes() throws Exception {
        backup.succeed("create");
        Thread command =
                Thread.ofPlatform().start(() -> backup.run("create", "--every", "20ms", "--keep-within", "1ms"));
        try {
            for (String value : List.of("d", "e", "f", "g")) {
                long offset = site.send("orders", value);
                Await.until(() -> site.committed(BackupMark.GROUP, "orders").offset() > offset);
            }
        } finally {
            command.interrupt();
            command.join();
        }

        assertThat(backup.objects("points")).hasSizeBetween(1, 3);
        backup.succeed("restore", "--topic", "orders=copy");
        assertThat(backup.read("copy")).hasSize(7);
    }

    @Test
    void aTopicThatWasCreatedAgainIsNotTakenForTheDeletedOne() throws Exception {
        String deleted = (String) backup.run("create", "--json").json().get("time");
        backup.delete("orders");
        backup.succeed("create");
        site.create("orders", Map.of());
        String newer = (String) backup.run("create", "--json").json().get("time");
        backup.delete("orders");

        String advice = "deleted topic, use --to-datetime " + deleted;
        assertThat(backup.fail("restore", "--topic", "orders"))
                .contains(advice, "newer one, use --to-datetime " + newer);
        assertThat(backup.succeed("restore", "--dry-run")).contains(advice);
        backup.succeed("restore", "--topic", "orders=newer", "--to-datetime", newer);
        backup.succeed("restore", "--topic", "orders", "--to-datetime", deleted);
        assertThat(backup.read("orders")).containsExactly("0=a", "1=b", "2=c");
    }

    @Test
    void noBackupIsWrittenIntoADataFolder(@TempDir Path home) throws Exception {
        Path inside = Files.createDirectories(home.resolve("data/inside"));
        Files.createFile(home.resolve("data/meta.properties"));
        Path link = Files.createSymbolicLink(home.resolve("link"), inside);
        String servers = "--bootstrap-server=" + site.broker.bootstrapServers();

        for (Path path : List.of(home, inside, link.resolve("new"))) {
            CommandRun run = CommandRun.of(BackupProgram::new, "backup", "create", "--path=" + path, servers);
            assertThat(run.exitCode()).isEqualTo(ExitCode.WRONG_USE);
            assertThat(run.err()).contains("a broker's log directory");
        }
    }
}
