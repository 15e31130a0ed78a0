package io.ottla.broker.cli;

import static io.ottla.broker.provision.Resources.team;

import io.ottla.broker.peer.client.BackupMark;
import io.ottla.testkit.StoredFolders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Makes the sample of release 2.0.0 for {@link StoredBackupHistoryTest}. The first point has a team, and a delayed record
 * of "reminders". The second point lacks a further record, since the backup's user has lost the right to read it early.
 */
final class DelayedBackupSample {
    private DelayedBackupSample() {}

    /** Writes a sample. The arguments are an empty folder, and the file to write. */
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        Map<String, String> settings = new HashMap<>(BackupHistorySample.SETTINGS);
        settings.putAll(Denials.SETTINGS);
        try (BackupSite backup = new BackupSite(Files.createDirectories(folder.resolve("store")), settings)) {
            DeclaringUser.at(backup.site.broker)
                    .applyWith(
                            0, team("payments", "topicPrefix: pay., maxPartitions: 4, maxBytes: 5GiB, minReplicas: 1"));
            backup.site.create(
                    "reminders",
                    Map.of(
                            "ottla.delivery.delay.ms",
                            Long.toString(Duration.ofHours(1).toMillis())));
            backup.site.send("reminders", "saved");
            backup.succeed("create");
            backup.site.send("reminders", "hidden");
            new Denials(backup.site.admin).deny(ResourceType.CLUSTER, "kafka-cluster", AclOperation.DESCRIBE_CONFIGS);
            backup.fail("create");
            Files.writeString(
                    folder.resolve("offset-metadata.txt"),
                    backup.site.committed(BackupMark.GROUP, "reminders").metadata());
        }
        StoredFolders.pack(folder, Path.of(arguments[1]));
    }
}
