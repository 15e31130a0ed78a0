package io.ottla.broker.console.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests the time of the history when the clock jumps. */
class TimelineTest {
    private static final long NOON_MS = 43_200_000;
    private static final long HOUR_MS = 3_600_000;

    private final Timeline timeline = new Timeline(0, NOON_MS);

    @Test
    void aClockThatIsSetBackChangesOnlyTheLabels() {
        assertThat(timeline.advance(1_000, NOON_MS + 1_000 - HOUR_MS)).isEqualTo(NOON_MS + 1_000);
        assertThat(timeline.labelOf(NOON_MS)).isEqualTo(NOON_MS - HOUR_MS);

        assertThat(timeline.advance(2_000, NOON_MS + 2_000)).isEqualTo(NOON_MS + 2_000);
        assertThat(timeline.labelOf(NOON_MS)).isEqualTo(NOON_MS);
    }

    @Test
    void theSleepOfALaptopLeavesAGap() {
        assertThat(timeline.advance(1_000, NOON_MS + HOUR_MS)).isEqualTo(NOON_MS + HOUR_MS);
        assertThat(timeline.labelOf(NOON_MS)).isEqualTo(NOON_MS);
    }
}
