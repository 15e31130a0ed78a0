package io.ottla.broker.cli;

import static java.util.concurrent.TimeUnit.DAYS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.peer.client.BackupMark;
import io.ottla.testkit.Await;
import io.ottla.testkit.StoredFolders;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.FetchResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/**
 * Makes the sample of {@link StoredBackupHistoryTest}. Its runs begin at midnight in January 2025:
 *
 * <pre>
 *   1st to 4th  points with "orders" and "gone"
 *   5th         a point without "gone"
 *   6th         a point that leaves out "_schemas", and copies the compacted "keys" too slowly. It removes the first four
 *   7th         an interrupted run with --full
 * </pre>
 */
final class BackupHistorySample {
    static final Map<String, String> SETTINGS = Map.of(
            MirrorSites.Site.CLUSTER_ID,
            "c3RvcmVkLWJhY2t1cC0xMg",
            "auto.create.topics.enable",
            "false",
            "log.retention.ms",
            "-1",
            "log.cleaner.backoff.ms",
            "20");

    private final BackupSite backup;
    private final MirrorSites.Site site;
    private final PastRuns past;

    private BackupHistorySample(BackupSite backup) {
        this.backup = backup;
        this.site = backup.site;
        this.past = new PastRuns(backup);
    }

    /** Writes a sample. The arguments are an empty folder, and the file to write. */
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        try (BackupSite backup = new BackupSite(Files.createDirectories(folder.resolve("store")), SETTINGS)) {
            BackupHistorySample sample = new BackupHistorySample(backup);
            sample.saveHistory();
            sample.saveWithGaps();
            sample.interruptFullRun();
            Files.writeString(
                    folder.resolve("offset-metadata.txt"),
                    backup.site.committed(BackupMark.GROUP, "orders").metadata());
        }
        StoredFolders.pack(folder, Path.of(arguments[1]));
    }

    private void saveHistory() throws Exception {
        site.create("orders", Map.of());
        site.create("gone", Map.of());
        site.send("orders", "read", "unread");
        site.send("gone", "old");
        site.commit("billing", "orders", new OffsetAndMetadata(1));
        for (int day = 1; day <= 4; day++) {
            saveOn(day);
        }
        backup.delete("gone");
        saveOn(5);
    }

    private void saveWithGaps() throws Exception {
        TwoBackupSites.addSchemas(backup, "schema");
        var alice = new UserScramCredentialUpsertion(
                "alice", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret");
        site.admin.alterUserScramCredentials(List.of(alice)).all().get();
        site.create(
                "keys",
                Map.of(
                        "cleanup.policy",
                        "compact",
                        "segment.ms",
                        "1",
                        "min.cleanable.dirty.ratio",
                        "0",
                        "delete.retention.ms",
                        "1000"));
        site.send("keys", "first");
        Await.until(() -> site.send("keys", "k") > 0 && !backup.read("keys").contains("1=k"));
        past.beforeNextFetch(() -> site.send("keys", "late"));
        past.onAnswer = this::slowDown;
        saveOn(6, "--topics=orders|keys", "--keep-within=7m");
    }

    /** Lets each fetch take a second, and bring one batch of each partition. */
    private void slowDown(ApiMessage answer) {
        if (answer instanceof FetchResponse fetched) {
            past.sleep(1_000);
            fetched.responses().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .forEach(partition -> {
                        if (partition.records() instanceof BufferRecords found && found.sizeInBytes() > 0) {
                            partition.records(new BufferRecords(
                                    RecordBatch.at(found.buffer().slice(), 0).bytes()));
                        }
                    });
        }
    }

    private void interruptFullRun() {
        past.beforeNextFetch(() -> {
            throw new InterruptedException();
        });
        assertThatThrownBy(() -> saveOn(7, "--full")).hasRootCauseInstanceOf(InterruptedException.class);
    }

    private void saveOn(int day, String... options) throws InterruptedException {
        past.sleep(DAYS.toMillis(LocalDate.of(2025, 1, day).toEpochDay()) - past.nowMs());
        assertThat(past.create(options).err()).isEmpty();
    }
}
