package io.ottla.broker.monitoring.jmx;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A count and its rates. Like Unix's load averages, the rates of 1, 5 and 15 minutes decay exponentially. They are 0
 * until the first tick. Any thread may read them.
 */
final class Meter implements Ticking {
    private static final Shape<Meter> SHAPE = new Shape<Meter>()
            .with("Count", long.class, Meter::count)
            .with("EventType", String.class, meter -> meter.events)
            .with("RateUnit", TimeUnit.class, meter -> meter.unit)
            .with("MeanRate", meter -> meter.rate(meter.count(), meter.clockNs.getAsLong() - meter.startNs))
            .with("OneMinuteRate", Meter::oneMinuteRate)
            .with("FiveMinuteRate", meter -> meter.last.five())
            .with("FifteenMinuteRate", meter -> meter.last.fifteen());

    /** A meter that is younger skips the tick. Its first event would look like a high rate, for many minutes. */
    private static final long AGE_MIN_NS = TimeUnit.SECONDS.toNanos(PERIOD_S) / 2;

    private final String events;
    private final TimeUnit unit;
    private final LongSupplier count;
    private final LongSupplier clockNs;
    private final long startNs;
    private volatile Tick last;

    private record Tick(long atNs, long count, double one, double five, double fifteen) {}

    /** A meter of events in a second. */
    Meter(String events, LongSupplier count, LongSupplier clockNs) {
        this(events, TimeUnit.SECONDS, count, clockNs);
    }

    Meter(String events, TimeUnit unit, LongSupplier count, LongSupplier clockNs) {
        this.events = events;
        this.unit = unit;
        this.count = count;
        this.clockNs = clockNs;
        this.startNs = clockNs.getAsLong();
        this.last = new Tick(startNs, 0, 0, 0, 0);
    }

    Bean<?> bean(String name) {
        return SHAPE.bean(name, this);
    }

    long count() {
        return count.getAsLong();
    }

    double oneMinuteRate() {
        return last.one();
    }

    @Override
    public void tick() {
        long nowNs = clockNs.getAsLong();
        if (nowNs - startNs < AGE_MIN_NS) {
            return;
        }
        Tick before = last;
        long sum = count();
        long passedNs = nowNs - before.atNs();
        double rate = rate(sum - before.count(), passedNs);
        last = before.atNs() == startNs
                ? new Tick(nowNs, sum, rate, rate, rate)
                : new Tick(
                        nowNs,
                        sum,
                        decayed(before.one(), rate, passedNs, 1),
                        decayed(before.five(), rate, passedNs, 5),
                        decayed(before.fifteen(), rate, passedNs, 15));
    }

    private double rate(long counted, long durationNs) {
        return (double) counted * unit.toNanos(1) / Math.max(1, durationNs);
    }

    private static double decayed(double average, double rate, long passedNs, int minutes) {
        return rate + (average - rate) * Math.exp(-(double) passedNs / TimeUnit.MINUTES.toNanos(minutes));
    }
}
