package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.producer.AppendOrigin;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A replica's compacted log is damaged in a segment that has only the marker at offset 4. */
class DamagedLogCompactionTest {
    private static final String LARGE = "x".repeat(200_000);

    private final LogTestBed bed =
            LogTestBed.simulated(1).with("cleanup.policy", "compact").open();

    @BeforeEach
    void write() {
        bed.log.health().watch(() -> {});
        add(bed.keyed("replaced", LARGE).build());
        add(bed.keyed("kept", "committed").build());
        add(bed.keyed("kept", "aborted")
                .producer(1, (short) 0, 0)
                .transactional()
                .build());
        add(bed.keyed("other", "aborted")
                .producer(2, (short) 0, 0)
                .transactional()
                .build());
        add(LogTestBed.marker(1, (short) 0, false, bed.nowMs));
        stage(bed.keyed("replaced", "beside the marker").build());
        add(LogTestBed.marker(2, (short) 0, false, bed.nowMs));
        add(bed.keyed("replaced", "latest").build());
        bed.log.health().noteDamage(4, 5);
    }

    private void add(ByteBuffer batch) {
        stage(batch);
        bed.log.roll(bed.nowMs);
    }

    private void stage(ByteBuffer batch) {
        RecordBatch.at(batch, 0).stampBaseOffset(bed.log.stagedEndOffset());
        RecordBatch.at(batch, 0).stampLeaderEpoch(0);
        bed.stage(batch, AppendOrigin.REPLICATION);
    }

    @Test
    void itWaitsForItsRepairWhileTheDiskHasRoom() {
        assertThat(bed.compact()).isFalse();
    }

    @Test
    void aFullDiskLosesOnlyTheValuesThatAreCertainlyReplaced() {
        bed.log.flushes().flushAll();
        bed.simulatedDisk().leaveRoomFor(4_000);
        bed.nowMs += 2_000;

        assertThat(bed.compact()).isTrue();

        bed.log.health().noteRepaired(new OffsetRange(4, 5));
        assertThat(bed.readAll(0)).containsKeys(1L, 2L, 3L, 7L).doesNotContainKeys(0L, 5L);
        assertThat(bed.log.abortedTransactions(0, 8)).hasSize(2);
        assertThat(bed.log.compactor().cleanedOffset()).isEmpty();
    }
}
