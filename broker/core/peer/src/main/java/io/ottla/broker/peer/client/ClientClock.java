package io.ottla.broker.peer.client;

import java.util.concurrent.TimeUnit;

/** The clocks and the waiting of a thread that asks brokers. Tests and simulations replace them. */
public interface ClientClock {
    ClientClock REAL = new ClientClock() {
        @Override
        public long nowMs() {
            return System.currentTimeMillis();
        }

        @Override
        public long steadyMs() {
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        }

        @Override
        public void sleep(long ms) throws InterruptedException {
            TimeUnit.MILLISECONDS.sleep(ms);
        }
    };

    /** The time of day, to compare with timestamps of records. */
    long nowMs();

    /** The time by a clock that never jumps. */
    long steadyMs();

    /** Returns at once unless {@code ms} is positive. */
    void sleep(long ms) throws InterruptedException;
}
