package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.producer.AppendOrigin;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new replica copies a compacted log whose batches are each older than the next by more than {@code segment.ms}. */
class CopiedHistoryTest {
    private static final int SEGMENT_MS = 600_000;
    private static final int DIRTY_BATCHES = 3;

    private final LogTestBed bed = LogTestBed.simulated(1)
            .with("segment.ms", String.valueOf(SEGMENT_MS))
            .with("cleanup.policy", "compact")
            .open();

    @ParameterizedTest
    @ValueSource(ints = {10, 100})
    void theCleanedPartFillsOneSegmentAsOnTheLeader(int cleanedBatches) {

        bed.log.compactor().marks().beforeCopy(cleanedBatches);
        for (int offset = 0; offset < cleanedBatches + DIRTY_BATCHES; offset++) {
            bed.nowMs += 2 * SEGMENT_MS;
            bed.log.stage(bed.replicated(offset, 0, "value"), AppendOrigin.REPLICATION, 0, bed.nowMs);
        }
        bed.log.write();

        assertThat(bed.log.segmentCount()).isEqualTo(1 + DIRTY_BATCHES);
    }
}
