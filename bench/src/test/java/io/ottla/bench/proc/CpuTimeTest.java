package io.ottla.bench.proc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

/**
 * Tests what {@link CpuTime} reads from {@code /proc/stat}. For example, {@code new CpuTime(8, 9, 36)} stands for 36 ticks
 * in total. During 8 of them, the host ran other virtual machines ("steal"), and 9 were idle.
 */
class CpuTimeTest {
    @Test
    void guestTimeIsNotCountedTwice() {
        assertThat(CpuTime.parse("cpu  1 2 3 4 5 6 7 8 100 200")).isEqualTo(new CpuTime(8, 9, 36));
    }

    @Test
    void theWithheldShareCoversTheTimeSinceTheEarlierReading() {
        assertThat(new CpuTime(30, 0, 1_100).withheldSince(new CpuTime(10, 0, 1_000)))
                .isCloseTo(0.2, within(1e-9));
        assertThat(new CpuTime(30, 0, 1_000).withheldSince(new CpuTime(30, 0, 1_000)))
                .isZero();
    }

    @Test
    void theLineOfASingleCpuIsRefused() {
        assertThatThrownBy(() -> CpuTime.parse("cpu0 1 2 3 4 5 6 7 8 0 0")).hasMessageContaining("cpu0");
    }

    @Test
    void theIdleShareCountsOnlyTheTimeThatHasPassed() {
        assertThat(new CpuTime(0, 530, 1_100).idleSince(new CpuTime(0, 500, 1_000)))
                .isCloseTo(0.3, within(1e-9));
    }
}
