package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.epoch.EpochEndOffset;
import io.ottla.storage.producer.AppendOrigin;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a log still knows where a leader epoch began if the epoch's first records are damaged. These records are
 * at the end of a segment.
 */
class DamagedEpochTest {
    private static final String FIRST = "00000000000000000000.log";
    private static final int MAGIC_POSITION = 16;

    private final LogTestBed bed = LogTestBed.simulated(1);

    @BeforeEach
    void damageTheEndOfTheFirstSegment() throws IOException {
        bed.open();
        append(1);
        appendDamaged(2);
        appendDamaged(2);
        bed.log.roll(bed.nowMs);
        bed.log.flushes().flushAll();
    }

    @Test
    void anEpochKeepsItsStart() {
        append(2);
        kill();
        assertThat(bed.log.logEndOffset()).isEqualTo(4);
        assertThat(bed.log.endOffsetForEpoch(1)).isEqualTo(new EpochEndOffset(1, 1));
    }

    @Test
    void anEpochKeepsItsStartWhenTheNextSegmentIsEmpty() {
        kill();
        assertThat(bed.log.logEndOffset()).isEqualTo(3);
        assertThat(bed.log.endOffsetForEpoch(1)).isEqualTo(new EpochEndOffset(1, 1));
    }

    private void append(int leaderEpoch) {
        bed.log.stage(bed.batch("value"), AppendOrigin.CLIENT, leaderEpoch, bed.nowMs);
        bed.log.write();
    }

    private void appendDamaged(int leaderEpoch) throws IOException {
        long position = bed.log.sizeBytes();
        append(leaderEpoch);
        bed.simulatedDisk().flipBit(bed.folder.resolve(FIRST), 8 * (position + MAGIC_POSITION));
    }

    private void kill() {
        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, 2, false);
    }
}
