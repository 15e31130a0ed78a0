package io.ottla.bench.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.bench.aged.AgedSize;
import io.ottla.bench.aged.AgedTopics;
import io.ottla.bench.aged.Aging;
import io.ottla.compat.accidents.Patience;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.aged.Content;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A small aged cluster of real nodes. */
@Tag("long")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class VolumeTest {
    private final AgedTopics topics =
            new AgedTopics(AgedSize.parse("300m"), Long.getLong("ottla.seed", 1), System.currentTimeMillis());
    private final Patience patience = new Patience(Duration.ofMinutes(4));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @BeforeAll
    static void needsRoot() throws IOException {
        assumeTrue(AgedNodes.arePossible(), AgedNodes.NEEDS);
    }

    /** The other cases need gigabytes, beside which fixed costs are small. */
    @Test
    void aNodeReturnsAfterThreeDaysAndAfterAMonth() throws Exception {
        Report report = new Report(TargetKind.OTTLA, System.out);
        try (AgedNodes nodes = new AgedNodes(TargetKind.OTTLA, folder, topics, patience)) {
            new VolumeRun(nodes, report).run(List.of(Case.THREE_DAYS_AWAY, Case.MONTH_AWAY));
        }

        assertThat(report.missed()).as("the missed goals in " + folder).isEmpty();
    }

    @Test
    void kafkaServesTheOldRecordsAndOffsets() throws Exception {
        try (AgedNodes nodes = new AgedNodes(TargetKind.REFERENCE, folder, topics, patience)) {
            Aging aging = nodes.found();

            assertThat(aging.changedPartitions(nodes.client(Map.of()))).isEmpty();
            TopicPartition first = topics.events().partitions().getFirst();
            nodes.await(
                    "the offset of a group",
                    () -> nodes.admin()
                                    .listConsumerGroupOffsets(Content.group(7))
                                    .partitionsToOffsetAndMetadata()
                                    .get()
                                    .get(first)
                                    .offset()
                            == 7);
            for (int id : AgedNodes.IDS) {
                assertThat(nodes.node(id).logFile()).content().doesNotContainPattern("(?i)corrupt|rebuilding index");
            }

            nodes.admin()
                    .deleteRecords(Map.of(first, RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();
            assertThat(aging.changedPartitions(nodes.client(Map.of()))).containsExactly(first);
        }
    }
}
