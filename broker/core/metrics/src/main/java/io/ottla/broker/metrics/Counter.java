package io.ottla.broker.metrics;

import java.util.concurrent.atomic.LongAdder;

/** A sum that only grows. Any thread can add to it without waiting for others. */
public final class Counter {
    private final LongAdder sum = new LongAdder();

    Counter() {}

    public void add(long amount) {
        sum.add(amount);
    }

    public void increment() {
        sum.increment();
    }

    /** The sum so far. It may lack additions that other threads are making at the same time. */
    public long sum() {
        return sum.sum();
    }
}
