package io.ottla.broker.metrics;

import java.util.ArrayDeque;
import java.util.Deque;

/** A histogram that also knows its values of the last few periods. Any thread may record and read. */
public final class SlidingHistogram {
    private final Histogram histogram = new Histogram();
    private final int periods;
    /** The histogram at the beginning of each period, the oldest first. */
    private final Deque<HistogramSnapshot> beginnings = new ArrayDeque<>();

    private volatile HistogramSnapshot oldest = histogram.snapshot();

    /** @param periods how many periods are recent, including the current one */
    public SlidingHistogram(int periods) {
        this.periods = periods;
        beginnings.add(oldest);
    }

    public void record(long value) {
        histogram.record(value);
    }

    /** Begins the next period. Called by one thread only. */
    public void slide() {
        HistogramSnapshot now = all();
        // An unused histogram keeps one snapshot, instead of many equal ones.
        beginnings.add(now.count() == beginnings.getLast().count() ? beginnings.getLast() : now);
        if (beginnings.size() > periods) {
            beginnings.removeFirst();
        }
        oldest = beginnings.getFirst();
    }

    public HistogramSnapshot all() {
        return histogram.snapshot();
    }

    public HistogramSnapshot recent() {
        HistogramSnapshot earlier = oldest;
        return all().since(earlier);
    }
}
