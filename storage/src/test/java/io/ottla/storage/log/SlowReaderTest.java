package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.sim.Platform;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A consumer that does not take its answer keeps a segment's file open. */
class SlowReaderTest {
    @ParameterizedTest
    @EnumSource
    void aSegmentIsCompactedTwiceWhileItIsSent(Platform platform) {
        LogTestBed bed = new LogTestBed(new SimulatedDisk(1, platform), LogTestBed.LOG_DIR)
                .with("cleanup.policy", "compact")
                .with("min.cleanable.dirty.ratio", 0)
                .open();
        bed.append(bed.keyed("a", "first"));
        LogSlice slice = (LogSlice) bed.log.read(0, 1, AtLeast.ONE_BATCH, 1);

        for (int round = 0; round < 2; round++) {
            bed.append(bed.keyed("a", "later"));
            bed.log.roll(bed.nowMs);
            bed.append(bed.keyed("b", "active"));
            assertThat(bed.compact()).isTrue();
        }

        assertThat(LogTestBed.records(LogTestBed.bytes(slice)))
                .extracting(record -> LogTestBed.text(record.value()))
                .containsExactly("first");
    }
}
