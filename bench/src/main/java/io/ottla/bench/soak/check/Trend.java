package io.ottla.bench.soak.check;

import io.ottla.bench.soak.history.Gauge;
import java.util.OptionalLong;

/**
 * One gauge of one node in the second half of a run.
 *
 * @param before the median, or the peak, of the third quarter; empty without samples
 * @param after the median, or the peak, of the last quarter; empty without samples
 * @param isJudged false if the run is too short, or restarts disturb the series
 */
public record Trend(long node, Gauge gauge, OptionalLong before, OptionalLong after, boolean isJudged) {
    private static final long NOISE_PERCENT = 5;

    /** Tells if the rise is above both 5% and the gauge's noise. */
    public boolean grows() {
        return before.isPresent()
                && after.isPresent()
                && after.getAsLong() - before.getAsLong()
                        > Math.max(gauge.noise(), before.getAsLong() * NOISE_PERCENT / 100);
    }
}
