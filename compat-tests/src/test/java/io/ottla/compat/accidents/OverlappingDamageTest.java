package io.ottla.compat.accidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.TargetKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** With {@code unclean.leader.election.enable}, a cluster gives up only the batches that all its replicas have lost. */
@Tag("long")
class OverlappingDamageTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void theBatchBetweenTwoLostOnesIsKeptAndRepaired() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes(TargetKind.OTTLA, folder, Duration.ofMinutes(10))) {
            for (int id = 1; id <= 3; id++) {
                nodes.configure(id, nodes.node(id).settings().with("unclean.leader.election.enable", "true"));
            }
            nodes.found();
            nodes.stop(1, 2, 3);
            damage(nodes.log(1, 0), 4, 3, 2);
            damage(nodes.log(2, 0), 4, 3, 2);
            int lostRecords = damage(nodes.log(3, 0), 4, 2);
            nodes.start(1, 2, 3);

            assertAllAreReadBut(lostRecords, nodes);
            nodes.awaitRepair();
            assertAllAreReadBut(lostRecords, nodes);
        }
    }

    private static void assertAllAreReadBut(int lostRecords, ThreeNodes nodes) throws InterruptedException {
        Outcome outcome = nodes.numbers().read();
        assertThat(outcome.pause()).isPresent();
        assertThat(outcome.missing()).isEqualTo(lostRecords);
    }

    /** Flips a bit in some batches, of which the log's last has the number 1. Returns the number of their records. */
    private static int damage(StoredLog log, int... batchesFromEnd) throws IOException {
        Path segment = log.segments().getLast();
        byte[] bytes = Files.readAllBytes(segment);
        List<StoredLog.Batch> batches = StoredLog.batchesOf(segment);
        int records = 0;
        for (int number : batchesFromEnd) {
            StoredLog.Batch batch = batches.get(batches.size() - number);
            bytes[batch.start() + StoredLog.RECORDS_AT] ^= 1;
            records += (int) (batch.lastOffset() - batch.baseOffset() + 1);
        }
        Files.write(segment, bytes);
        return records;
    }
}
