package io.ottla.storage.log.append;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.LogTestBed;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests batches that a producer sends again after a clean restart, whose snapshot has only the last batch. */
class DuplicateSearchTest {
    private static final long PRODUCER = 5;

    private final LogTestBed bed = LogTestBed.simulated(1);

    private StageResult send(long producerId, int sequence, String... values) {
        StageResult result = bed.stage(
                bed.builder(values).producer(producerId, (short) 0, sequence).build());
        bed.log.write();
        return result;
    }

    private static void assertOutOfOrder(StageResult result) {
        assertThat(result)
                .isInstanceOfSatisfying(
                        StageResult.Rejected.class,
                        rejected -> assertThat(rejected.error()).isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER));
    }

    @ParameterizedTest(name = "segment.bytes={0}")
    @ValueSource(ints = {200, 1 << 20})
    void allBatchesInFlightAreRecognised(int segmentBytes) {
        bed.with("segment.bytes", segmentBytes).open();
        for (int batch = 0; batch < 5; batch++) {
            send(PRODUCER, 2 * batch, "a", "b");
            send(PRODUCER + 1, 2 * batch, "c", "d");
        }
        bed.restart();

        for (int batch = 0; batch < 5; batch++) {
            long firstOffset = 4L * batch;
            assertThat(send(PRODUCER, 2 * batch, "a", "b"))
                    .isInstanceOfSatisfying(StageResult.Duplicate.class, earlier -> {
                        assertThat(earlier.firstOffset()).isEqualTo(firstOffset);
                        assertThat(earlier.lastOffset()).isEqualTo(firstOffset + 1);
                    });
        }
        assertThat(send(PRODUCER, 10, "e")).isEqualTo(new StageResult.Appended(20, 20, -1, 0));
    }

    @Test
    void aBatchThatTheLogLacksIsRefused() {
        bed.open();
        send(PRODUCER, 0, "a", "b");
        send(PRODUCER, 2, "c");
        bed.restart();

        assertOutOfOrder(send(PRODUCER, 0, "a"));
        assertOutOfOrder(send(PRODUCER, 4, "after a gap"));
    }

    /** The producer would take a new epoch after OUT_OF_ORDER_SEQUENCE_NUMBER, and send the batch a second time. */
    @Test
    void aReplicaLetsTheProducerRetryABatchThatABadSectorHides() throws IOException {
        bed.open();
        send(PRODUCER, 0, "a".repeat(SimulatedDisk.BAD_SECTOR_BYTES));
        send(PRODUCER, 1, "b");
        send(PRODUCER, 2, "c");
        bed.restart().log.health().watch(() -> {});
        bed.simulatedDisk().breakSector(bed.folder.resolve("00000000000000000000.log"), 0);

        assertThat(send(PRODUCER, 0, "a"))
                .isInstanceOfSatisfying(
                        StageResult.Rejected.class,
                        rejected -> assertThat(rejected.error()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR));
    }

    @Test
    void theSearchEndsAtItsLimit() {
        bed.open();
        send(PRODUCER, 0, "a");
        for (int i = 0; i < DuplicateSearch.STEP_OFFSETS + DuplicateSearch.BATCHES_MAX; i++) {
            bed.append("of another producer");
        }
        send(PRODUCER, 1, "b");
        bed.restart();

        assertOutOfOrder(send(PRODUCER, 0, "a"));
    }
}
