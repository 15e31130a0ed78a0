package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** While the clock is in doubt, a log deletes by the earlier time of its environment. */
class DoubtedClockTest {
    private static final long YEAR_MS = 365 * 86_400_000L;

    private final LogTestBed bed =
            LogTestBed.simulated(1).with("min.cleanable.dirty.ratio", 0).with("delete.retention.ms", 1000);

    private void jumpAhead() {
        bed.latestExpiryMs.set(bed.nowMs);
        bed.nowMs += YEAR_MS;
    }

    private void closeSegment(String key, String value) {
        bed.append(bed.keyed(key, value));
        bed.log.roll(bed.nowMs);
        bed.log.updateHighWatermark(bed.log.logEndOffset());
    }

    @Test
    void onlyRetentionBySizeGoesOn() {
        bed.with("retention.ms", 1000).with("retention.bytes", 1).open();
        closeSegment("a", "1");
        closeSegment("b", "1");
        jumpAhead();

        bed.log.retention().apply(bed.nowMs);
        assertThat(bed.log.logStartOffset()).isEqualTo(1);

        bed.latestExpiryMs.set(bed.nowMs);
        bed.log.retention().apply(bed.nowMs);
        assertThat(bed.log.logStartOffset()).isEqualTo(2);
    }

    @Test
    void tombstonesStayAndCompactionGoesOn() {
        bed.with("cleanup.policy", "compact").open();
        closeSegment("gone", null);
        closeSegment("a", "1");
        bed.compact();
        jumpAhead();

        closeSegment("a", "2");
        bed.compact();

        assertThat(String.join(" ", bed.describe()))
                .contains("0:gone=", "2:a=2")
                .doesNotContain("1:a=1");
    }

    @Test
    void theCompactionLagIsKept() {
        bed.with("cleanup.policy", "compact")
                .with("min.compaction.lag.ms", 1000)
                .open();
        closeSegment("a", "1");
        closeSegment("a", "2");
        jumpAhead();

        assertThat(bed.compact()).isFalse();
    }
}
