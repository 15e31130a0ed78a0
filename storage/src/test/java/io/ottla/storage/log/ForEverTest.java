package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * The largest value of a time setting means "for ever".
 *
 * <p>In the tests, {@code 0..1 1:b=1} is a batch with the offsets 0 to 1. Only the record at offset 1 is left, with the
 * key b and the value 1. {@code 2:a=} is a tombstone of the key a.
 */
class ForEverTest {
    private final LogTestBed bed = LogTestBed.simulated(1);

    @Test
    void neverRemovesTombstones() {
        bed.with("cleanup.policy", "compact")
                .with("min.cleanable.dirty.ratio", 0)
                .with("delete.retention.ms", Long.MAX_VALUE)
                .open();
        bed.append(bed.keyed("a", "1", "b", "1"));
        bed.append(bed.keyed("a", null));
        for (int round = 0; round < 3; round++) {
            compact();
            assertThat(bed.describe()).contains("0..1 1:b=1", "2..2 2:a=");
            bed.nowMs += 1_000;
        }
        // After the setting is lowered, the tombstone can expire.
        bed.with("delete.retention.ms", 500);
        bed.log.configure(bed.config());
        compact();
        bed.nowMs += 1_000;
        compact();
        assertThat(bed.describe()).noneMatch(batch -> batch.contains("2:a="));
    }

    private void compact() {
        bed.append(bed.keyed("end", ""));
        bed.log.roll(bed.nowMs);
        assertThat(bed.compact()).isTrue();
    }

    @Test
    void neverDeletesRenamedFiles() {
        bed.with("retention.bytes", 0)
                .with("file.delete.delay.ms", Long.MAX_VALUE)
                .open();
        bed.append("a");
        bed.log.roll(bed.nowMs);
        bed.log.updateHighWatermark(1);
        assertThat(bed.log.retention().apply(bed.nowMs)).isEqualTo(1);
        assertThat(bed.deletions.takeDue(Long.MAX_VALUE - 1)).isEmpty();
    }
}
