package io.ottla.broker.observe.hot;

import java.util.concurrent.TimeUnit;

/** The clocks and the waiting of a search, which tests replace. */
interface Time {
    Time SYSTEM = new Time() {
        @Override
        public long nowMs() {
            return System.currentTimeMillis();
        }

        @Override
        public long steadyMs() {
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        }

        @Override
        public void waitUntil(long steadyMs) throws InterruptedException {
            TimeUnit.MILLISECONDS.sleep(steadyMs - steadyMs());
        }
    };

    /** The time of day, to compare with timestamps of records. */
    long nowMs();

    /** The time by a clock that never jumps. */
    long steadyMs();

    void waitUntil(long steadyMs) throws InterruptedException;
}
