package io.ottla.compat.accidents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.compat.accidents.StoredLog.Batch;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.SmallDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The kernel cannot read one sector in a closed segment of 4 MiB, while the brokers run. */
@Tag("long")
class BadSectorTest {
    private static final TopicPartition DAMAGED = Numbers.PARTITIONS.getFirst();
    private static final int MIB = 1 << 20;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private ThreeNodes nodes;

    @BeforeEach
    void prepare() {
        nodes = new ThreeNodes(
                TargetKind.OTTLA, folder, Duration.ofSeconds(Integer.getInteger("accidents.seconds", 150)));
    }

    @AfterEach
    void close() {
        nodes.close();
    }

    @Test
    @Guarantee("given-up-range")
    void aSingleReplicaGivesUpOnlyTheBatchesInTheSectorAndSavesTheirReadableRecords() throws Exception {
        found(List.of(1));
        List<Batch> touched = breakSector(1, 3 * MIB / 2);
        long firstOffset = touched.getFirst().baseOffset();
        long lastOffset = touched.getLast().lastOffset();

        String advice = nodes.commandForDamageIn(DAMAGED);
        String range = " --offsets " + firstOffset + "-" + lastOffset;
        assertThat(nodes.terminal().run(advice).text()).contains(range);
        ToolResult givenUp = nodes.terminal().run(advice + range);

        assertThat(givenUp.exitCode()).as(givenUp.toString()).isZero();
        assertAllAreReadBut(lastOffset - firstOffset + 1);
        ToolResult saved = nodes.terminal()
                .run("ottla salvage --records " + nodes.log(1, DAMAGED).folder());
        assertThat(saved.text()).as(saved.toString()).contains("\"offset\":" + firstOffset + ",");
    }

    @Test
    @Guarantee("replica-repair")
    void twoReplicasWithBadSectorsAtDifferentPlacesRepairEachOther() throws Exception {
        found(List.of(1, 2));
        breakSector(1, 3 * MIB / 2);
        breakSector(2, 3 * MIB);

        assertAllAreReadBut(0);
        nodes.letLead(DAMAGED, List.of(2, 1));
        assertAllAreReadBut(0);
        nodes.awaitEqualLogs(DAMAGED, List.of(1, 2));
    }

    @Test
    @Guarantee("replica-repair")
    void aConsumerPassesTheBadSectorOfALeaderWithIntactFollowers(TestReporter reporter) throws Exception {
        found(List.of(1, 2, 3));
        breakSector(1, 3 * MIB / 2);

        reporter.publishEntry("all records were read in", assertAllAreReadBut(0).toString());
        nodes.awaitRepair();
    }

    /** Fills more than a segment of each partition. The first of the replicas leads. */
    private void found(List<Integer> replicas) throws Exception {
        assumeTrue(nodes.cluster().mountDisks(SmallDisk::mountWithSectors), SmallDisk.MISSING);
        nodes.found(new NewTopic(Numbers.TOPIC, Map.of(0, replicas, 1, replicas, 2, replicas))
                .configs(Map.of("segment.bytes", Integer.toString(4 * MIB))));
        nodes.numbers().write(5_000);
        nodes.awaitEqualLogs(DAMAGED, replicas);
        nodes.letLead(DAMAGED, replicas);
    }

    /**
     * Breaks a sector behind {@code position} that has the end of one batch and the header of the next, so that no
     * length leads past the sector. The first batch keeps some readable records. Returns the batches in the sector.
     */
    private List<Batch> breakSector(int id, int position) throws IOException {
        Path segment = nodes.log(id, DAMAGED).segments().getFirst();
        List<Batch> batches = StoredLog.batchesOf(segment);
        Batch large = batches.stream()
                .filter(batch ->
                        batch.start() > position && batch.end() - batch.start() > 2 * SmallDisk.BAD_SECTOR_BYTES)
                .findFirst()
                .orElseThrow();
        long start = (large.end() - 1L) / SmallDisk.BAD_SECTOR_BYTES * SmallDisk.BAD_SECTOR_BYTES;
        nodes.disk(id).breakSector(segment, start);
        return batches.stream()
                .filter(batch -> batch.end() > start && batch.start() < start + SmallDisk.BAD_SECTOR_BYTES)
                .toList();
    }

    /** Returns the time that the consumer needs. */
    private Duration assertAllAreReadBut(long lostRecords) throws InterruptedException {
        Outcome outcome = nodes.numbers().read();
        assertThat(outcome.pause())
                .as(() -> outcome.missing() + " records wait. "
                        + nodes.terminal().status().text())
                .isPresent();
        assertThat(outcome.missing()).as("missing records").isEqualTo(lostRecords);
        return outcome.pause().get();
    }
}
