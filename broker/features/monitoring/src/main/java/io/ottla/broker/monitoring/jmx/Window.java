package io.ottla.broker.monitoring.jmx;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The growth of a total within the last minute. The total begins at 0. Any thread may read it. */
final class Window implements Ticking {
    private static final int TICKS = 60 / PERIOD_S;

    /** As in Kafka, a rate covers at least this time. The first events would otherwise look like a high rate. */
    private static final long SPAN_MIN_NS = TimeUnit.SECONDS.toNanos(30);

    private final LongSupplier total;
    private final LongSupplier clockNs;
    private final Deque<Reading> readings = new ArrayDeque<>();
    private volatile Reading oldest;

    private record Reading(long atNs, long total) {}

    Window(LongSupplier total, LongSupplier clockNs) {
        this.total = total;
        this.clockNs = clockNs;
        this.oldest = new Reading(clockNs.getAsLong(), 0);
    }

    long growth() {
        long before = oldest.total();
        return total.getAsLong() - before;
    }

    double perSecond() {
        Reading before = oldest;
        long spanNs = Math.max(SPAN_MIN_NS, clockNs.getAsLong() - before.atNs());
        return (double) (total.getAsLong() - before.total()) * TimeUnit.SECONDS.toNanos(1) / spanNs;
    }

    @Override
    public void tick() {
        readings.add(new Reading(clockNs.getAsLong(), total.getAsLong()));
        if (readings.size() > TICKS) {
            oldest = readings.remove();
        }
    }
}
