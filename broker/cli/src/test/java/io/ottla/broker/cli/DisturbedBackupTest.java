package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cli.backup.format.Outline;
import io.ottla.broker.cli.backup.format.Overrun;
import io.ottla.broker.cli.backup.format.Point;
import io.ottla.broker.cli.backup.format.RunId;
import io.ottla.broker.cli.backup.format.SavedStock;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests backups beside a wrong clock, lost rights, lost objects and other commands. Each begins with one point. */
@Tag("long")
@Timeout(300)
class DisturbedBackupTest {
    private static final long DAY_MS = 86_400_000;

    private BackupSite backup;
    private MirrorSites.Site site;
    private String firstTime;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        backup = new BackupSite(
                folder,
                Map.of(
                        "auto.create.topics.enable",
                        "false",
                        "log.retention.check.interval.ms",
                        "20",
                        "authorizer.class.name",
                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "allow.everyone.if.no.acl.found",
                        "true"));
        site = backup.site;
        site.create("orders", Map.of("retention.ms", Long.toString(DAY_MS)));
        site.send("orders", "a");
        site.commit("billing", "orders", new OffsetAndMetadata(1));
        firstTime = (String) backup.run("create", "--json").json().get("time");
    }

    @AfterEach
    void stop() {
        backup.close();
    }

    /** Gives all points earlier times, as if the clock had gone on. */
    private void passDays(int days) throws IOException {
        for (Path file : backup.objects("points")) {
            Point old = Point.parse(Files.readAllBytes(file));
            Outline was = old.outline();
            long timeMs = was.timeMs() - days * DAY_MS;
            var outline = new Outline(
                    timeMs,
                    Overrun.NONE,
                    was.topicIds(),
                    was.partitions(),
                    was.indexes(),
                    List.of(),
                    List.of(),
                    SavedStock.NONE);
            Files.delete(file);
            Files.write(
                    backup.folder.resolve(new RunId(timeMs, 0).pointKey()),
                    new Point(outline, old.nextCopy(), timeMs, old.access(), old.topics(), old.groups()).toBytes());
        }
    }

    private void restoreHalf(String topic) throws IOException {
        Path pack = backup.objects("data").getLast();
        byte[] intact = Files.readAllBytes(pack);
        Files.write(pack, new byte[intact.length]);
        assertThat(backup.fail("restore", "--topic", topic)).contains("unfinished");
        Files.write(pack, intact);
    }

    private void deny(ResourceType type, String name, AclOperation operation) throws Exception {
        var resource = new ResourcePattern(type, name, PatternType.LITERAL);
        site.admin
                .createAcls(List.of(
                        new AclBinding(
                                resource,
                                new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.ALLOW)),
                        new AclBinding(
                                resource, new AccessControlEntry("User:*", "*", operation, AclPermissionType.DENY))))
                .all()
                .get();
        Await.until(() ->
                site.admin.describeAcls(AclBindingFilter.ANY).values().get().size() == 2);
    }

    private void allowAll() throws Exception {
        site.admin.deleteAcls(List.of(AclBindingFilter.ANY)).all().get();
        Await.until(() ->
                site.admin.describeAcls(AclBindingFilter.ANY).values().get().isEmpty());
    }

    @Test
    void aJumpOfTheClockRemovesNoPoint() throws Exception {
        passDays(4);
        backup.succeed("create");
        passDays(365);

        backup.succeed("create", "--keep-within", "7d");
        backup.succeed("create", "--keep-within", "7d");

        assertThat(backup.objects("points")).hasSize(4);
        passDays(4);
        assertThat(backup.succeed("create", "--keep-within", "7d")).contains("Removed 1 point ");
    }

    @Test
    void aPointFromTheFutureIsNoFreshBackup() throws Exception {
        passDays(-365);

        assertThat(backup.fail("create")).contains("ahead of this machine's clock");
        assertThat(backup.fail("list", "--max-age", "1h")).contains("ahead of this machine's clock");
    }

    @Test
    void thePointOfAnUnfinishedRestoreIsNotPruned() throws Exception {
        site.create("other", Map.of());
        backup.delete("orders");
        restoreHalf("orders=copy");

        for (int runs = 0; runs < 3; runs++) {
            backup.succeed("create", "--keep-within", "1ms", "--topics", "orders|other");
        }

        backup.succeed("restore", "--topic", "orders=copy");
        assertThat(backup.read("copy")).containsExactly("0=a");
        backup.succeed("create", "--keep-within", "1ms");
        assertThat(backup.succeed("list")).doesNotContain(firstTime);
    }

    @Test
    void aLostPackFailsTheDailyRun() throws Exception {
        Files.delete(backup.objects("data").getFirst());
        passDays(2);

        assertThat(backup.fail("create")).contains("00000000.log is missing");
        backup.succeed("create", "--full");
    }

    @Test
    void aRunThatLosesItsBaseWritesNoPoint() throws Exception {
        site.send("orders", "b");
        site.admin
                .deleteRecords(Map.of(new TopicPartition("orders", 0), RecordsToDelete.beforeOffset(2)))
                .all()
                .get();

        CommandRun run = backup.runWith(
                "create",
                "before any run saved them",
                () -> Files.delete(backup.objects("index").getFirst()));

        assertThat(run.err()).contains("is missing");
        assertThat(backup.objects("points")).hasSize(1);
        assertThat(backup.succeed("create")).contains("copied anew");
    }

    @ParameterizedTest
    @CsvSource({"TOPIC, late, READ", "TOPIC, late, DESCRIBE_CONFIGS", "GROUP, billing, DESCRIBE"})
    void anIncompletePointIsNeitherTakenNorSkippedUnasked(ResourceType type, String name, AclOperation right)
            throws Exception {
        site.create("late", Map.of());
        site.send("late", "x");
        site.send("orders", "b");
        deny(type, name, right);
        backup.fail("create");
        allowAll();
        backup.delete("orders");
        backup.delete("late");

        assertThat(backup.fail("restore")).contains("--accept-incomplete", "--to-datetime " + firstTime);

        backup.succeed("restore", "--topic", "orders=copy");
        // The point has the denial, which was lifted since.
        backup.succeed("restore", "--accept-incomplete", "--accept", "acls:late");
        assertThat(backup.read("orders")).containsExactly("0=a", "1=b");
    }

    @Test
    void aTopicThatTheUserNoLongerSeesIsNamed() throws Exception {
        deny(ResourceType.TOPIC, "orders", AclOperation.DESCRIBE);

        assertThat(backup.run("create").out()).contains("hidden from the user: orders.");
    }

    @Test
    void retentionBeginsWhenTheRestoreEnds() throws Exception {
        site.send("orders", "b");
        long pointMs = (Long) backup.run("create", "--json").json().get("timeMs");
        restoreHalf("orders=copy");
        // This stands for a long pause. The other topic shows that retention has run.
        site.configure("copy", "retention.ms", "1");
        site.configure("orders", "retention.ms", "1");
        for (String value : List.of("c", "d")) {
            long offset = site.send("orders", value);
            Await.until(() -> site.offset("orders", OffsetSpec.earliest()) > offset);
        }
        long ageMs = System.currentTimeMillis() - pointMs;

        backup.succeed("restore", "--topic", "orders=copy");

        assertThat(backup.read("copy")).containsExactly("0=a", "1=b");
        Await.until(() -> Long.parseLong(site.config("copy", "retention.ms")) >= DAY_MS + ageMs);
    }

    @Test
    void anAbandonedTrialDoesNotChooseThePoint() throws Exception {
        restoreHalf("orders=trial");
        site.send("orders", "b");
        backup.succeed("create");
        backup.delete("orders");

        backup.succeed("restore");

        assertThat(backup.read("orders")).containsExactly("0=a", "1=b");
    }

    @Test
    void aRepeatedRestoreNamesItsPointAfterALaterBackup() throws Exception {
        backup.delete("orders");
        deny(ResourceType.GROUP, "billing", AclOperation.READ);
        backup.succeed("restore", "--accept", "group:billing");
        allowAll();
        backup.succeed("create");

        assertThat(backup.fail("restore")).contains("--to-datetime " + firstTime);

        backup.succeed("restore", "--to-datetime", firstTime);
        assertThat(site.committed("billing", "orders").offset()).isEqualTo(1);
    }

    @Test
    void aRestoreDoesNotOpenTheTopicOfAnother() throws Exception {
        site.create("other", Map.of());
        site.send("other", "x");
        backup.succeed("create");
        backup.delete("orders");
        backup.delete("other");

        CommandRun run = backup.runWith("restore", "have their offsets", () -> {
            backup.delete("orders");
            restoreHalf("other=orders");
        });

        assertThat(site.config("orders", "ottla.mirror.state")).isEqualTo("promoting");
        assertThat(run.err()).contains("open the topic orders");
    }
}
