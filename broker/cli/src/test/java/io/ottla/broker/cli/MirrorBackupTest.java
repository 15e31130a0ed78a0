package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.BackupMark;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A backup of a mirror is only as new as the mirror. */
@Tag("full")
@Timeout(180)
class MirrorBackupTest {
    private final MirrorSites.Site source = new MirrorSites.Site(Map.of(), Map.of());
    private BackupSite mirror;

    @BeforeEach
    void copyOneRecord(@TempDir Path folder) throws Exception {
        mirror = new BackupSite(folder, Map.of("ottla.mirror.old.bootstrap.servers", source.broker.bootstrapServers()));
        source.create("orders", Map.of());
        source.send("orders", "first");
        mirrorCommand("start", "old", "--topics", "orders");
        Await.until(() ->
                mirror.site.admin.listTopics().names().get().contains("orders") && mirror.site.end("orders") == 1);
    }

    @AfterEach
    void stop() {
        mirror.close();
        source.close();
    }

    private CommandRun mirrorCommand(String... words) {
        return MirrorSites.runAt(mirror.site, words);
    }

    private void loseSource() {
        source.close();
        Await.until(() -> mirrorCommand("status", "--json").out().matches("(?s).*\"fault\": ?\".*"));
    }

    private long markedPointMs() throws Exception {
        String metadata = mirror.site.committed(BackupMark.GROUP, "orders").metadata();
        return Long.parseLong(metadata.replaceFirst(".*point\\.ms=(\\d+).*", "$1"));
    }

    @Test
    void withoutTheSourceAPointIsIncompleteAndTheBackupGoesOnAgeing() throws Exception {
        assertThat(mirror.succeed("create")).doesNotContain("mirror-behind");
        long completeMs = markedPointMs();
        loseSource();

        CommandRun run = mirror.run("create");

        assertThat(run.exitCode()).as(run.toString()).isEqualTo(ExitCode.FAILED);
        assertThat(run.out()).contains("INCOMPLETE", "[mirror-behind:old]");
        assertThat(markedPointMs()).isEqualTo(completeMs + 1);
        assertThat(mirror.fail("list", "--max-age", "1h")).contains("the source old");
        try (BackupSite fresh = new BackupSite(mirror.folder, Map.of())) {
            assertThat(fresh.succeed("restore")).contains("[mirror-behind:old]");
            assertThat(fresh.read("orders")).containsExactly("0=first");
        }
    }

    @Test
    void anAcceptedGapLeavesThePointComplete() {
        loseSource();

        assertThat(mirror.succeed("create", "--accept", "mirror-behind:old")).doesNotContain("INCOMPLETE");
    }

    @Test
    void aPromotedTopicNeedsNoSource() {
        loseSource();
        assertThat(mirrorCommand("promote", "old", "--now").exitCode()).isZero();

        assertThat(mirror.succeed("create")).doesNotContain("mirror-behind");
    }
}
