package io.ottla.broker.cli;

import io.ottla.broker.peer.client.BackupMark;
import io.ottla.testkit.Await;
import io.ottla.testkit.StoredFolders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Makes the sample of release 1.4.0 for {@link StoredBackupHistoryTest}. Its two points have the mirror "orders" with one
 * record. Before the second point, the mirror's source "old" stops.
 */
final class MirrorBackupSample {
    private MirrorBackupSample() {}

    /** Writes a sample. The arguments are an empty folder, and the file to write. */
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        MirrorSites.Site source = new MirrorSites.Site(Map.of(), Map.of());
        Map<String, String> settings = new HashMap<>(BackupHistorySample.SETTINGS);
        settings.put("ottla.mirror.old.bootstrap.servers", source.broker.bootstrapServers());
        try (BackupSite backup = new BackupSite(Files.createDirectories(folder.resolve("store")), settings)) {
            MirrorSites.Site mirror = backup.site;
            source.create("orders", Map.of());
            source.send("orders", "copied");
            MirrorSites.runAt(mirror, "start", "old", "--topics", "orders");
            Await.until(() -> mirror.admin.listTopics().names().get().contains("orders") && mirror.end("orders") == 1);
            backup.succeed("create");

            source.close();
            Await.until(
                    () -> MirrorSites.runAt(mirror, "status", "--json").out().matches("(?s).*\"fault\": ?\".*"));
            backup.fail("create");
            Files.writeString(
                    folder.resolve("offset-metadata.txt"),
                    mirror.committed(BackupMark.GROUP, "orders").metadata());
        }
        StoredFolders.pack(folder, Path.of(arguments[1]));
    }
}
