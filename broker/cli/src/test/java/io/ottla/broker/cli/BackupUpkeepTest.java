package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Await;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.OffsetFetchResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the runs of a schedule beside a wrong option, a second run, and the rules of a bucket. */
@Tag("full")
@Timeout(300)
class BackupUpkeepTest {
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

    private void savePoints(int count) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            past.create();
            past.sleep(PastRuns.DAY_MS);
        }
    }

    @Test
    void aHistoryThatWasRemovedAtOnceCanBeBroughtBack() throws Exception {
        site.create("other", Map.of());
        savePoints(4);
        backup.delete("orders");
        savePoints(1);

        assertThat(past.create("--keep-within=7m").out()).contains("Warning", "7 minutes", "ottla backup undelete");
        assertThat(backup.objects("points")).hasSize(2);
        past.sleep(3 * PastRuns.DAY_MS);
        assertThat(past.create("--keep-within=7m").out()).doesNotContain("Warning");
        assertThat(backup.succeed("list")).contains("4 removed points");

        backup.succeed("undelete");
        backup.succeed("restore", "--topic", "orders");
        assertThat(backup.read("orders")).containsExactly("0=a");
    }

    @Test
    void aScheduleThatStillRunsDuringAnUndeleteDestroysNoPoint() throws Exception {
        savePoints(5);
        List<Path> history = backup.objects("points");
        past.create("--keep-within=7m");
        past.store.afterPuts.put("points/" + history.get(3).getFileName(), () -> past.create("--keep-within=7m"));
        past.undelete();

        past.undelete();

        assertThat(backup.objects("points")).containsAll(history.subList(0, 4));
        assertThat(backup.succeed("list")).doesNotContain("undelete");
    }

    @Test
    void aSecondRemovalHasItsOwnWeek() throws Exception {
        savePoints(5);
        Path first = backup.objects("points").getFirst();
        past.create("--keep-within=7m");
        past.store.lockMs = PastRuns.DAY_MS;
        past.undelete();
        for (int runs = 0; runs < 2; runs++) {
            past.sleep(5 * PastRuns.DAY_MS);
            past.create("--keep-within=7m");
        }

        past.undelete();

        assertThat(first).exists();
    }

    @Test
    void aFullStoreKeepsTheRemovedPointsThatTheCorrectedPeriodCovers() throws Exception {
        savePoints(5);
        past.create("--keep-within=7m");
        past.store.isFull = true;

        past.create("--keep-within=210d");
        assertThat(backup.succeed("list")).contains("4 removed points");

        assertThat(past.create("--keep-within=2d").out()).contains("gone for good");
        assertThat(backup.succeed("list")).contains("2 removed points");
    }

    @Test
    void removedPointsWhoseObjectsAnOlderReleaseHasFreedDoNoHarm() throws Exception {
        savePoints(4);
        List<Path> freed = List.of(
                backup.objects("index").getFirst(), backup.objects("data").getFirst());
        past.create("--full");
        past.sleep(PastRuns.DAY_MS);
        past.create("--keep-within=7m");
        for (Path file : freed) {
            Files.delete(file);
        }
        past.sleep(PastRuns.DAY_MS);

        assertThat(past.create("--keep-within=210d").err()).isEmpty();
        assertThat(past.undelete().err()).contains("is missing");
        backup.succeed("validate");
    }

    @Test
    void aBadSectorCostsOnlyItsBatch() throws Exception {
        site.send("orders", "b".repeat(10_000), "c");
        past.create();
        past.store.badSectors.put(past.store.list("data/").getFirst().key(), 9_000L);

        // The clock of the past runs does not wait for a new topic's leader.
        Await.until(() ->
                past.restore("--topic=orders=copy", "--accept-incomplete").err().isEmpty());

        assertThat(backup.read("copy")).containsExactly("0=a", "2=c");
    }

    @ParameterizedTest
    @EnumSource(names = {"NOT_COORDINATOR", "GROUP_AUTHORIZATION_FAILED"})
    void anUnreadableGroupCostsOnlyItsOwnFreshOffsets(ErrorCode error) throws Exception {
        past.create();
        site.send("orders", "b");
        for (String group : List.of("audit", "billing", "shipping")) {
            site.commit(group, "orders", new OffsetAndMetadata(2));
        }
        past.onAnswer = answer -> {
            if (answer instanceof OffsetFetchResponse offsets) {
                offsets.groups().stream()
                        .filter(group -> group.groupId().equals("billing"))
                        .forEach(group -> group.errorCode(error.code()));
            }
        };

        assertThat(past.create().err()).contains("billing");

        backup.delete("orders");
        backup.succeed("restore", "--accept-incomplete");
        assertThat(site.read("orders", "audit")).isEmpty();
        assertThat(site.read("orders", "billing")).containsExactly("1=b");
        assertThat(site.read("orders", "shipping")).isEmpty();
    }

    @Test
    void aRemovedHistoryIsFreedAfterAWeek() throws Exception {
        savePoints(4);
        Path pack = backup.objects("data").getFirst();
        past.create("--full");
        for (int day = 0; day < 9; day++) {
            assertThat(pack).exists();
            past.sleep(PastRuns.DAY_MS);
            past.create("--keep-within=7m");
        }

        assertThat(backup.objects("spare")).hasSameSizeAs(backup.objects("index"));
        assertThat(pack).doesNotExist();
        assertThat(backup.fail("undelete")).contains("no removed point");
    }

    @Test
    void aLockOfYoungObjectsDoesNotKeepOldOnes() throws Exception {
        past.store.lockMs = 3 * PastRuns.DAY_MS;
        past.create();
        Path pack = backup.objects("data").getFirst();
        for (int day = 0; day < 8; day++) {
            past.sleep(PastRuns.DAY_MS);
            past.beforeNextFetch(() -> past.sleep(11_000));
            assertThat(past.create("--keep-within=4d", "--full").err()).isEmpty();
        }

        assertThat(pack).doesNotExist();
        backup.succeed("validate", "--deep");
        assertThat(past.create("--keep-within=1m").err()).contains("old points are not deleted", "locked");
    }

    @Test
    void aFullRunMendsLaterPointsThoughAnotherRunBeginsAtOnce() throws Exception {
        past.create();
        Path pack = backup.objects("data").getFirst();
        Files.write(pack, new byte[(int) Files.size(pack)]);
        past.beforeNextFetch(() -> {
            past.sleep(1_000);
            past.create();
        });
        past.create("--full");

        assertThat(past.create().out()).contains("New: 0 bytes");
        backup.succeed("restore", "--topic", "orders=copy");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anArchivedPackIsDamage(boolean listsClasses) throws Exception {
        past.create();
        String key = past.store.list("data/").getFirst().key();
        site.create("young", Map.of());
        site.send("young", "x");
        past.create();
        past.store.listsClasses = listsClasses;
        past.store.archived.add(key);

        assertThat(past.validate().err()).contains(key + " is archived");
        assertThat(past.restore("--topic=orders=copy", "--dry-run").err()).contains(key + " is archived");
        assertThat(past.restore("--topic=young=copy", "--dry-run").err()).isEmpty();
        past.sleep(listsClasses ? 1 : PastRuns.DAY_MS);
        CommandRun run = past.create();
        assertThat(run.out()).contains("INCOMPLETE point");
        assertThat(run.err()).contains(key + " is archived", "--full");
        assertThat(past.create("--full").err()).isEmpty();
        assertThat(past.restore("--topic=orders=copy", "--dry-run").err()).isEmpty();
    }

    @Test
    void aPackOnABadSectorIsDamage() throws Exception {
        past.create();
        String key = past.store.list("data/").getFirst().key();
        past.store.unreadable.add(key);

        assertThat(past.restore("--topic=orders=copy", "--dry-run").err())
                .contains(key, "Input/output error", "--accept-incomplete");
    }

    @Test
    void aUselessPointIsNoFreshBackup() throws Exception {
        backup.succeed("create", "--exclude", "orders");
        assertThat(backup.fail("list", "--max-age", "1h")).contains("no complete point with topics");
        assertThat(backup.fail("validate")).contains("no point has a topic");

        backup.succeed("create");
        backup.succeed("list", "--max-age", "1h");
        Files.delete(backup.objects("data").getFirst());
        assertThat(backup.fail("list", "--max-age", "1h")).contains("is missing");
    }
}
