package io.ottla.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests when a load of 200 batches counts as carried. */
class ArrivalsTest {
    private final Arrivals arrivals = new Arrivals(1_000, 200, Duration.ofNanos(50));

    private void add(int batches, long dueNanos, long latencyNanos) {
        for (int i = 0; i < batches; i++) {
            arrivals.add(dueNanos, dueNanos + latencyNanos);
        }
    }

    @Test
    void theLeadInAndAHundredthMayBeLate() {
        add(10, 999, 500);
        add(2, 1_000, 500);
        add(198, 1_000, 49);
        assertThat(arrivals.areInTime()).isTrue();
    }

    @Test
    void oneMoreLateBatchDecidesAtOnce() {
        add(3, 1_000, 50);
        assertThat(arrivals.isHopeless()).isTrue();
        add(197, 1_000, 1);
        assertThat(arrivals.areInTime()).isFalse();
    }

    @Test
    void aBatchThatWasNeverSentFailsTheLoad() {
        add(199, 1_000, 1);
        assertThat(arrivals.areInTime()).isFalse();
    }
}
