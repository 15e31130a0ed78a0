package io.ottla.controller;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how much of the time between two turns of a loop counts as a pause. */
class PausesTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a sleep that ends early, 500, 20, 0",
        "a sleep that ends a little late, 500, 600, 0",
        "a sleep that ends late, 500, 900, 300",
        "a slow turn, 0, 900, 800",
        "a stopped process, 500, 60000, 59900"
    })
    void aLoopThatComesBackLateWasPaused(String name, long sleepMs, long absenceMs, long pausedMs) {
        Pauses pauses = new Pauses(7_000);

        assertThat(pauses.pausedMs(7_000 + absenceMs, sleepMs)).isEqualTo(pausedMs);
        assertThat(pauses.pausedMs(7_001 + absenceMs, 0)).as("in the next turn").isZero();
    }

    @Test
    void nineSecondsPassInTwentySlowTurns() {
        Pauses pauses = new Pauses(0);
        long pausedMs = 0;
        for (int turn = 1; turn <= 20; turn++) {
            pausedMs += pauses.pausedMs(turn * 1_000L, 0);
        }

        assertThat(20_000 - pausedMs).isEqualTo(9_000);
        assertThat(pauses.pausedMs(80_000, 500)).as("a stop in the next sleep").isEqualTo(59_900);
    }
}
