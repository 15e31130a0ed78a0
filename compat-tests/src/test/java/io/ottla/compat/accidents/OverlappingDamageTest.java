package io.ottla.compat.accidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.TargetKind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** With {@code unclean.leader.election.enable}, a cluster gives up only the batches that all its replicas have lost. */
@Tag("long")
class OverlappingDamageTest {
    private static final int LENGTH_AT = 8;
    private static final int RECORD_COUNT_AT = 57;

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
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(segment));
        List<Integer> positions = new ArrayList<>();
        for (int at = 0; at < bytes.limit(); at += StoredLog.LEADER_EPOCH_AT + bytes.getInt(at + LENGTH_AT)) {
            positions.add(at);
        }
        int records = 0;
        for (int batch : batchesFromEnd) {
            int at = positions.get(positions.size() - batch);
            bytes.array()[at + StoredLog.RECORDS_AT] ^= 1;
            records += bytes.getInt(at + RECORD_COUNT_AT);
        }
        Files.write(segment, bytes.array());
        return records;
    }
}
