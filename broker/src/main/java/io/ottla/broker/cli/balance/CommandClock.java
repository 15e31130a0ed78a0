package io.ottla.broker.cli.balance;

import java.util.concurrent.TimeUnit;

/** The time of a command, which is virtual in a simulation. */
public interface CommandClock {
    CommandClock REAL = new CommandClock() {
        @Override
        public long steadyMs() {
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        }

        @Override
        public void sleep(long ms) throws InterruptedException {
            Thread.sleep(ms);
        }
    };

    long steadyMs();

    void sleep(long ms) throws InterruptedException;
}
