package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cli.backup.format.Label;
import io.ottla.broker.cli.backup.format.Point;
import io.ottla.broker.cli.backup.format.SavedAccess;
import io.ottla.broker.peer.client.BackupMark;
import io.ottla.broker.peer.client.Quotas;
import io.ottla.testkit.Await;
import io.ottla.testkit.Checkout;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the restore of a whole cluster into a new one: from a fresh backup, and from the stored sample of the format 1.
 * {@link #main} made {@code backup/format-1}. It is never made anew.
 */
@Tag("full")
@Timeout(300)
@Guarantee("stored-data")
class StoredBackupTest {
    private static final Map<String, String> WITH_ACLS = Map.of(
            "authorizer.class.name",
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users",
            "User:ANONYMOUS");
    private static final AccessControlEntry READING =
            new AccessControlEntry("User:alice", "*", AclOperation.READ, AclPermissionType.ALLOW);
    private static final AclBinding ACL =
            new AclBinding(new ResourcePattern(ResourceType.TOPIC, "ord", PatternType.PREFIXED), READING);
    private static final ClientQuotaEntity ALICE = new ClientQuotaEntity(Map.of("user", "alice"));
    private static final ConfigResource QUEUE = new ConfigResource(ConfigResource.Type.GROUP, "queue");
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    /** Writes a backup to the folder that the argument names. */
    public static void main(String[] arguments) throws Exception {
        Map<String, String> settings = new HashMap<>(WITH_ACLS);
        settings.putAll(Map.of("message.max.bytes", "2000000", "log.retention.ms", "3600000"));
        try (BackupSite backup = new BackupSite(Path.of(arguments[0]), settings);
                var producer = backup.site.producer(Map.of("transactional.id", "pay", "compression.type", "gzip"))) {
            MirrorSites.Site site = backup.site;
            site.create("orders", Map.of());
            site.create("empty", Map.of("cleanup.policy", "compact"));
            site.send("orders", "a", "b");
            backup.succeed("create");
            site.admin
                    .deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "paid")).get();
            producer.commitTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "open")).get();
            site.commit("billing", "orders", new OffsetAndMetadata(2, "nöte"));
            site.admin.alterShareGroupOffsets("queue", Map.of(ORDERS, 2L)).all().get();
            site.configure(QUEUE, "share.isolation.level", "read_committed");
            site.admin.createAcls(List.of(ACL)).all().get();
            var quota =
                    new ClientQuotaAlteration(ALICE, List.of(new ClientQuotaAlteration.Op("request_percentage", 12.5)));
            site.admin.alterClientQuotas(List.of(quota)).all().get();
            backup.succeed("create");
        }
    }

    @Test
    void theStoredSampleIsRestored() throws Exception {
        restoreFrom(Checkout.root().resolve("broker/cli/src/test/resources/backup/format-1"));
    }

    @Test
    void aFreshBackupIsRestored(@TempDir Path folder) throws Exception {
        main(new String[] {folder.toString()});
        restoreFrom(folder);
    }

    /** Older clusters have stored such quotas, which free a client from the default quota. */
    @Test
    void aQuotaWithoutALimitIsRestoredAsTheHighest(@TempDir Path folder) throws Exception {
        try (BackupSite backup = new BackupSite(folder, Map.of())) {
            backup.site.create("orders", Map.of());
            backup.succeed("create");
        }
        var limits = Map.of("request_percentage", Double.POSITIVE_INFINITY, "producer_byte_rate", Double.NaN);
        putQuotaIntoPoint(folder, new Quotas.Change(Quotas.ofUser("alice"), limits, Set.of()));

        try (BackupSite backup = new BackupSite(folder, Map.of())) {
            backup.succeed("restore", "--quotas");

            var highest = Map.of("request_percentage", Double.MAX_VALUE, "producer_byte_rate", (double) Long.MAX_VALUE);
            var all = ClientQuotaFilter.all();
            Await.until(() ->
                    backup.site.admin.describeClientQuotas(all).entities().get().equals(Map.of(ALICE, highest)));
        }
    }

    private static void putQuotaIntoPoint(Path folder, Quotas.Change quota) throws IOException {
        try (var points = Files.list(folder.resolve("points"))) {
            Path file = points.findFirst().orElseThrow();
            Point old = Point.parse(Files.readAllBytes(file));
            var access = new SavedAccess(old.access().acls(), Optional.of(List.of(quota)), List.of());
            var changed =
                    new Point(old.outline(), old.nextCopy(), old.repackedMs(), access, old.topics(), old.groups());
            Files.write(file, changed.toBytes());
        }
    }

    @Test
    void anotherClusterAndALaterFormatAreRefused(@TempDir Path folder) throws Exception {
        try (BackupSite backup = new BackupSite(folder, Map.of())) {
            Files.write(folder.resolve("backup.json"), new Label(Label.VERSION, "other").toBytes());
            assertThat(backup.fail("create")).contains("a backup of the cluster other");
            Files.writeString(folder.resolve("backup.json"), "{\"version\":2}");
            assertThat(backup.fail("restore")).contains("has the format 2");
            assertThat(backup.objects("")).hasSize(1);
        }
    }

    private static void restoreFrom(Path folder) throws Exception {
        try (BackupSite backup = new BackupSite(folder, WITH_ACLS)) {
            MirrorSites.Site site = backup.site;
            assertThat(backup.succeed("validate", "--deep")).contains("2 points with 6 objects");

            backup.succeed("restore", "--acls", "--quotas");
            backup.succeed("restore", "--acls", "--topic", "orders=copy");

            site.send("orders", "new");
            assertThat(backup.read("orders")).containsExactly("1=b", "2=paid", "6=new");
            assertThat(site.config("empty", "cleanup.policy")).isEqualTo("compact");
            assertThat(site.config("orders", "max.message.bytes")).isEqualTo("2000000");
            assertThat(Long.parseLong(site.config("orders", "retention.ms")))
                    .isGreaterThanOrEqualTo(3_600_000)
                    .isNotEqualTo(604_800_000);
            assertThat(site.committed("billing", "orders")).isEqualTo(new OffsetAndMetadata(2, "nöte"));
            assertThat(site.committed(BackupMark.GROUP, "orders")).isNull();
            var starts = site.admin
                    .listShareGroupOffsets(Map.of("queue", new ListShareGroupOffsetsSpec()))
                    .all()
                    .get();
            assertThat(starts.get("queue").get(ORDERS).startOffset()).isEqualTo(2);
            assertThat(site.config(QUEUE, "share.isolation.level")).isEqualTo("read_committed");
            assertThat(site.admin.describeAcls(AclBindingFilter.ANY).values().get())
                    .containsExactlyInAnyOrder(
                            ACL,
                            new AclBinding(
                                    new ResourcePattern(ResourceType.TOPIC, "copy", PatternType.LITERAL), READING));
            assertThat(site.admin
                            .describeClientQuotas(ClientQuotaFilter.all())
                            .entities()
                            .get())
                    .isEqualTo(Map.of(ALICE, Map.of("request_percentage", 12.5)));
        }
    }
}
