package io.ottla.broker.cli;

import io.ottla.broker.peer.client.BackupMark;
import io.ottla.testkit.StoredFolders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Makes the sample of release 1.3.0 for {@link StoredBackupHistoryTest}. Both of its points leave out "_schemas", although
 * "invoices" has a record with a schema. Before the second point, the backup's user loses the right to describe the topic
 * "hidden" and the group "billing".
 */
final class DeniedBackupSample {
    private static final String TOPICS = "--topics=orders|invoices|hidden";

    private DeniedBackupSample() {}

    /** Writes a sample. The arguments are an empty folder, and the file to write. */
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        Map<String, String> settings = new HashMap<>(BackupHistorySample.SETTINGS);
        settings.putAll(Denials.SETTINGS);
        try (BackupSite backup = new BackupSite(Files.createDirectories(folder.resolve("store")), settings)) {
            backup.site.create("orders", Map.of());
            backup.site.create("hidden", Map.of());
            backup.site.send("orders", "read", "unread");
            backup.site.commit("billing", "orders", new OffsetAndMetadata(1));
            TwoBackupSites.addSchemas(backup, "schema");
            TwoBackupSites.addTopicWithSchema(backup, "invoices");
            backup.succeed("create", TOPICS);

            Denials denials = new Denials(backup.site.admin);
            denials.deny(ResourceType.TOPIC, "hidden", AclOperation.DESCRIBE);
            denials.reserveGroup("billing", "User:shop");
            denials.deny(ResourceType.CLUSTER, "kafka-cluster", AclOperation.DESCRIBE);
            backup.fail("create", TOPICS);
            Files.writeString(
                    folder.resolve("offset-metadata.txt"),
                    backup.site.committed(BackupMark.GROUP, "orders").metadata());
        }
        StoredFolders.pack(folder, Path.of(arguments[1]));
    }
}
