package io.ottla.bench.load;

import java.time.Duration;
import org.HdrHistogram.Histogram;

/** The latencies of the batches that are due from some time on, each counted from its due time. For use by one thread. */
public final class Arrivals {
    private final long fromNanos;
    private final long expected;
    private final long limitNanos;
    private final Histogram latencyNanos = new Histogram(3);
    private long late;

    /** @param limit that of the 99th percentile */
    Arrivals(long fromNanos, long expected, Duration limit) {
        this.fromNanos = fromNanos;
        this.expected = expected;
        this.limitNanos = limit.toNanos();
    }

    void add(long dueNanos, long nowNanos) {
        if (dueNanos - fromNanos >= 0) {
            latencyNanos.recordValue(nowNanos - dueNanos);
            if (nowNanos - dueNanos >= limitNanos) {
                late++;
            }
        }
    }

    /** True if too many batches were late, whatever the others do. */
    boolean isHopeless() {
        return late * 100 > expected;
    }

    /** True if all batches have arrived, and 99 % of them within the limit. */
    public boolean areInTime() {
        return latencyNanos.getTotalCount() == expected && !isHopeless();
    }

    public double latencyMs(double percentile) {
        return latencyNanos.getValueAtPercentile(percentile) / 1e6;
    }
}
