package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cli.backup.format.Point;
import io.ottla.broker.cli.backup.format.SavedStock;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.peer.client.BackupMark;
import io.ottla.controller.team.Team;
import io.ottla.testkit.StoredFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the parts that releases 1.2.0 to 2.0.0 add to a backup. {@link BackupHistorySample}, {@link DeniedBackupSample},
 * {@link MirrorBackupSample} and {@link DelayedBackupSample} made the samples, and they are never made anew.
 */
@Tag("full")
@Timeout(300)
class StoredBackupHistoryTest {
    private static final String DENIALS = "denials-1.3.0.zip";
    private static final String DELAYS = "delays-2.0.0.zip";

    @TempDir
    private Path folder;

    private BackupSite backup;

    @BeforeEach
    void start() throws IOException {
        StoredFolders.unpack(getClass().getResourceAsStream("/backup/history-1.2.0.zip"), folder);
        backup = new BackupSite(folder.resolve("store"), BackupHistorySample.SETTINGS);
    }

    @AfterEach
    void stop() {
        backup.close();
    }

    @Test
    void aRestoreNamesTheGapsOfThePoint() throws Exception {
        assertThat(backup.fail("restore")).contains("--accept tombstones");
        assertThat(backup.succeed("restore", "--accept", "tombstones"))
                .contains("[topic:_schemas]", "[user:alice]", "[tombstones]");

        assertThat(backup.site.read("orders", "billing")).containsExactly("1=unread");
        assertThat(backup.read("keys").getLast()).endsWith("=late");
    }

    @Test
    void thePointKnowsTheMissingTopicAndTheSlowCopy() throws IOException {
        Point point = Point.parse(Files.readAllBytes(backup.objects("points").getLast()));

        assertThat(point.outline().stock().neededIds()).containsOnlyKeys("_schemas");
        assertThat(point.topics())
                .filteredOn(topic -> topic.logs().getFirst().tail().mayLackTombstones())
                .map(topic -> topic.name())
                .containsExactly("keys");
    }

    @Test
    void theStatusFindsTheGapsInTheCommittedOffset() throws Exception {
        backup.site.create("orders", Map.of());
        String metadata = Files.readString(folder.resolve("offset-metadata.txt"));

        backup.site.commit(BackupMark.GROUP, "orders", new OffsetAndMetadata(0, metadata));

        assertThat(TwoBackupSites.status(backup)).contains("backup-gaps", "topic:_schemas", "passwords");
    }

    @Test
    void onlyTheTopicWithALaterRecordNeedsALaterTime() {
        String time = "--to-datetime=2025-01-06T00:00:00Z";

        assertThat(backup.fail("restore", "--dry-run", "--accept=topic", "--topic=keys", time))
                .contains("--to-datetime 2025-01-06T00:00:11.030Z");
        assertThat(backup.succeed("restore", "--dry-run", "--accept=topic", "--topic=orders", time))
                .contains("The point 2025-01-06");
    }

    @Test
    void removedPointsAreBroughtBack() throws Exception {
        assertThat(backup.succeed("undelete")).contains("4 points");

        assertThat(backup.succeed("validate", "--deep")).contains("6 points");
        backup.succeed("restore", "--topic", "gone");
        assertThat(backup.read("gone")).containsExactly("0=old");
    }

    @Test
    void sparesStandInForLostIndexes() throws Exception {
        for (Path index : backup.objects("index")) {
            Files.delete(index);
        }

        backup.succeed("restore", "--accept=topic", "--accept-incomplete");

        assertThat(backup.read("orders")).containsExactly("0=read", "1=unread");
    }

    @Test
    void theNextRunContinuesTheFullRun() {
        assertThat(backup.succeed("create")).contains("a run with --full has begun");
    }

    @Test
    void thePointKnowsTheDenialsAndTheTopicsWithSchemas() throws IOException {
        useSample(DENIALS);
        List<Path> points = backup.objects("points");
        Point first = Point.parse(Files.readAllBytes(points.getFirst()));

        SavedStock stock =
                Point.parse(Files.readAllBytes(points.getLast())).outline().stock();

        assertThat(stock.gaps())
                .filteredOn(Gap::spoilsPoint)
                .map(Gap::name)
                .containsExactlyInAnyOrder("denied-topic:hidden", "denied-group:billing");
        assertThat(stock.neededIds())
                .containsEntry("hidden", first.outline().topicIds().get("hidden"));
        assertThat(stock.schemaTopics()).hasValue(List.of("invoices"));
    }

    @Test
    void aPointWithDenialsFailsTheCheckOfAgeAndKeepsTheOffsetsOfTheHiddenGroup() throws Exception {
        useSample(DENIALS);

        assertThat(backup.fail("list", "--max-age=36500d")).contains("incomplete", "hidden");
        backup.succeed("restore", "--topic=orders", "--accept-incomplete");

        assertThat(backup.site.read("orders", "billing")).containsExactly("1=unread");
    }

    @Test
    void theStatusFindsTheDenialsInTheCommittedOffset() throws Exception {
        useSample(DENIALS);
        backup.site.create("orders", Map.of());
        String metadata = Files.readString(folder.resolve("offset-metadata.txt"));

        backup.site.commit(BackupMark.GROUP, "orders", new OffsetAndMetadata(0, metadata));

        assertThat(TwoBackupSites.status(backup))
                .contains("backup-gaps", "denied-topic:hidden", "denied-group:billing");
    }

    @Test
    void thePointAndTheCommittedOffsetKnowThatTheMirrorWasBehind() throws Exception {
        useSample("mirror-behind-1.4.0.zip");

        assertThat(backup.fail("list", "--max-age=36500d")).contains("incomplete", "the source old");
        assertThat(backup.succeed("restore")).contains("[mirror-behind:old]");
        assertThat(backup.read("orders")).containsExactly("0=copied");

        String metadata = Files.readString(folder.resolve("offset-metadata.txt"));
        backup.site.commit(BackupMark.GROUP, "orders", new OffsetAndMetadata(0, metadata));
        assertThat(TwoBackupSites.status(backup)).contains("backup-gaps", "mirror-behind:old");
    }

    @Test
    void thePointKnowsTheTeam() throws IOException {
        useSample(DELAYS);

        Point first = Point.parse(Files.readAllBytes(backup.objects("points").getFirst()));

        assertThat(first.access().teams())
                .containsExactly(
                        new Team("pay.", "payments", OptionalInt.of(4), OptionalLong.of(5L << 30), OptionalInt.of(1)));
    }

    @Test
    void thePointAndTheCommittedOffsetKnowThatADelayedRecordIsMissing() throws Exception {
        useSample(DELAYS);

        assertThat(backup.fail("list", "--max-age=36500d"))
                .contains("incomplete", "up to 2 delayed records of reminders");
        assertThat(backup.fail("restore")).contains("lacks records of reminders");

        backup.site.create("reminders", Map.of());
        String metadata = Files.readString(folder.resolve("offset-metadata.txt"));
        backup.site.commit(BackupMark.GROUP, "reminders", new OffsetAndMetadata(0, metadata));
        assertThat(TwoBackupSites.status(backup)).contains("backup-gaps", "delayed:reminders");
    }

    /** Puts the sample of a later release in the place of the sample of 1.2.0. */
    private void useSample(String name) throws IOException {
        for (Path file : backup.objects("")) {
            Files.delete(file);
        }
        Files.delete(folder.resolve("offset-metadata.txt"));
        StoredFolders.unpack(getClass().getResourceAsStream("/backup/" + name), folder);
    }
}
