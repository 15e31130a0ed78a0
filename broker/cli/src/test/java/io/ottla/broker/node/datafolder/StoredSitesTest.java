package io.ottla.broker.node.datafolder;

import static io.ottla.broker.node.datafolder.SitesSample.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.StoredFolders;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a node goes on with the mirror and the queue of the release 1.0.0 (commit 5d544def7).
 * {@link SitesSample} made {@code sites-1.0.0.zip} with that release's jars. It is never made anew.
 */
@Tag("full")
@Timeout(300)
@Guarantee("stored-data")
class StoredSitesTest {
    private static Ottla source;
    private static Ottla own;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        try (InputStream zip = StoredSitesTest.class.getResourceAsStream("/datafolder/sites-1.0.0.zip")) {
            StoredFolders.unpack(zip, folder);
        }
        source = SitesSample.startSource(folder);
        own = SitesSample.startOwn(folder, source);
    }

    @AfterAll
    static void stop() {
        own.close();
        source.close();
    }

    @Test
    void theQueueDeliversItsUnfinishedJobsInTheOrderOfTheirKeys() {
        List<List<String>> polls = SitesSample.work(own, 3, job -> true);

        assertThat(polls.stream().flatMap(List::stream))
                .containsExactlyInAnyOrder("a1 x2", "a2 x1", "b2 x1")
                .containsSubsequence("a1 x2", "a2 x1");
        assertThat(polls).noneMatch(jobs -> jobs.containsAll(List.of("a1 x2", "a2 x1")));
    }

    @Test
    void theMirrorGoesOnAndIsPromoted() throws Exception {
        assertThatThrownBy(() -> SitesSample.send(own, ORDERS.topic(), "key", "too early"))
                .hasCauseInstanceOf(PolicyViolationException.class);
        assertThat(SitesSample.mirror(own, "status")).contains("new ones that match 'orders.*'");

        SitesSample.mirror(own, "promote", "old", "--quiet-seconds", "0");
        SitesSample.send(own, ORDERS.topic(), "key", "own");

        try (var consumer = SmallCluster.consumer(own.bootstrapServers(), Map.of())) {
            assertThat(SmallCluster.records(consumer, ORDERS))
                    .containsExactly("2@0 key=copied", "4@0 key=not yet copied", "5@0 key=own");
        }
        assertThat(SitesSample.committed(own)).isEqualTo(3);
    }
}
