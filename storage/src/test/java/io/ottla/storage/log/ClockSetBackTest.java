package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that flushes, compactions and deletions are not delayed when the clock is set back. */
class ClockSetBackTest {
    private static final long HOUR_MS = 3_600_000;

    private final LogTestBed bed = LogTestBed.simulated(1);

    @Test
    void flushesAfterTheConfiguredTime() {
        bed.nowMs = 10 * HOUR_MS;
        bed.with("flush.ms", 500).open();
        bed.append("a");
        bed.nowMs -= HOUR_MS;
        assertThat(bed.log.flushes().due(bed.nowMs)).isEmpty();
        assertThat(bed.log.flushes().due(bed.nowMs + 499)).isEmpty();
        assertThat(bed.log.flushes().due(bed.nowMs + 500)).isPresent();
    }

    @Test
    void repeatsACompactionThatLackedSpace() {
        bed.nowMs = 10 * HOUR_MS;
        bed.with("cleanup.policy", "compact")
                .with("min.cleanable.dirty.ratio", 0)
                .open();
        bed.append(bed.keyed("a", "1"));
        bed.append(bed.keyed("a", "2"));
        bed.log.roll(bed.nowMs);
        bed.simulatedDisk()
                .inject((operation, path) ->
                        operation == Operation.CREATE && path.toString().endsWith(".cleaned")
                                ? Optional.of(new DiskFullException("No space left on device", null))
                                : Optional.empty());
        assertThat(bed.compact()).isTrue();
        bed.simulatedDisk().heal();
        assertThat(bed.compact()).as("compaction pauses").isFalse();
        bed.nowMs -= HOUR_MS;
        assertThat(bed.compact()).isTrue();
        assertThat(bed.log.compactor().cleanedOffset()).isPresent();
    }

    @Test
    void deletesFilesAfterTheirDelay() {
        bed.nowMs = 10 * HOUR_MS;
        bed.with("retention.bytes", 0).with("file.delete.delay.ms", 60_000).open();
        bed.append("a");
        bed.log.roll(bed.nowMs);
        bed.log.updateHighWatermark(1);
        assertThat(bed.log.retention().apply(bed.nowMs)).isEqualTo(1);
        assertThat(bed.deletions.takeDue(bed.nowMs)).isEmpty();
        bed.nowMs -= HOUR_MS;
        assertThat(bed.deletions.takeDue(bed.nowMs)).isEmpty();
        assertThat(bed.deletions.takeDue(bed.nowMs + 60_000)).hasSize(1);
    }
}
