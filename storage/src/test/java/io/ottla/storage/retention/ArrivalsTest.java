package io.ottla.storage.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.retention.Arrivals.Step;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Few steps tell the arrival of each record, and never a time that is too early. */
class ArrivalsTest {
    private static final long NOW_MS = 1_000_000;
    private static final long TOLERANCE_MS = 1_000;

    private static Arrivals of(Step... steps) {
        return Arrivals.of(Stream.of(steps));
    }

    @Test
    void onlyABatchThatWouldSeemTooOldGetsAStep() {
        Arrivals arrivals = Arrivals.NONE
                .afterAppend(0, NOW_MS - TOLERANCE_MS, NOW_MS, TOLERANCE_MS)
                .afterAppend(1, 5, NOW_MS, TOLERANCE_MS)
                .afterAppend(2, 5, NOW_MS + TOLERANCE_MS, TOLERANCE_MS)
                .afterAppend(3, 5, NOW_MS + 2 * TOLERANCE_MS, TOLERANCE_MS);

        assertThat(arrivals.steps()).containsExactly(new Step(1, NOW_MS), new Step(3, NOW_MS + 2 * TOLERANCE_MS));
    }

    @Test
    void thinningOutMakesRecordsOnlySlightlyYounger() {
        int batches = 5_000;
        long pauseMs = 2 * TOLERANCE_MS;
        Arrivals arrivals = Arrivals.NONE;
        for (int offset = 0; offset < batches; offset++) {
            arrivals = arrivals.afterAppend(offset, 0, NOW_MS + offset * pauseMs, TOLERANCE_MS)
                    .thinnedOut();
        }

        assertThat(arrivals.steps()).hasSize(Arrivals.STEPS_MAX);
        for (int offset = 0; offset < batches; offset++) {
            assertThat(arrivals.timeMsAt(offset) - NOW_MS - offset * pauseMs).isBetween(0L, batches * pauseMs / 30);
        }
    }

    @Test
    void anAppendDropsTheStepsOfTruncatedRecords() {
        Arrivals arrivals = of(new Step(0, 10), new Step(9, 20)).afterAppend(5, NOW_MS, NOW_MS, TOLERANCE_MS);

        assertThat(arrivals.steps()).containsExactly(new Step(0, 10));
    }

    @Test
    void anAppendCorrectsTheStepsOfAClockThatWasAhead() {
        Arrivals arrivals = of(new Step(0, 10), new Step(3, 9 * NOW_MS)).afterAppend(5, NOW_MS, NOW_MS, TOLERANCE_MS);

        assertThat(arrivals.steps()).containsExactly(new Step(0, 10), new Step(3, NOW_MS));
    }

    @Test
    void aFollowerKeepsItsStepsOnlyForTheRecordsThatItKeeps() {
        Arrivals own = of(new Step(0, 10), new Step(7, 99));
        Arrivals leaders = of(new Step(0, 10), new Step(4, 20), new Step(8, 30));

        assertThat(own.continuedBy(leaders.from(5), 5)).isEqualTo(leaders);
        assertThat(own.continuedBy(Arrivals.NONE, 5)).isEqualTo(of(new Step(0, 10)));
    }
}
