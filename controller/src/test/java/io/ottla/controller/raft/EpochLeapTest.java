package io.ottla.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

/** A leap may be lost with the voters' disks, while a broker still has records of its epochs. */
final class EpochLeapTest {
    private static final long NOW_MS = 1_700_000_000_000L;
    private static final int AHEAD_OF_CLOCK = 400_000_000;

    private final Random random = new Random(1);

    @Test
    void aLaterLeapFromTheSameLogGoesFurtherAlthoughTheLogIsAheadOfTheClock() {
        int first = EpochLeap.after(AHEAD_OF_CLOCK, AHEAD_OF_CLOCK, NOW_MS, random);
        int second = EpochLeap.after(AHEAD_OF_CLOCK, AHEAD_OF_CLOCK, NOW_MS + 600_000, random);

        assertThat(first).isGreaterThanOrEqualTo(AHEAD_OF_CLOCK + EpochLeap.EPOCHS_MIN);
        assertThat(second).isGreaterThan(first + 100);
    }

    @Test
    void aLeapPassesTheEpochsAfterAnEarlierOneThatNoLogShows() {
        assertThat(EpochLeap.after(7, AHEAD_OF_CLOCK, NOW_MS, random)).isGreaterThan(AHEAD_OF_CLOCK + 10);
    }
}
