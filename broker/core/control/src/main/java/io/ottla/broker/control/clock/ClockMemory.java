package io.ottla.broker.control.clock;

import java.util.Optional;

/** Keeps the last reading of the clock for the next start. Any thread may use it, and no call waits for a disk. */
public interface ClockMemory {
    /** For a broker that trusts the clock with which it starts. */
    ClockMemory NONE = new ClockMemory() {
        @Override
        public Optional<Reading> ofLastRun() {
            return Optional.empty();
        }

        @Override
        public void store(Reading reading) {}

        @Override
        public boolean isDiskFull() {
            return false;
        }
    };

    /**
     * The state of the clock at one moment.
     *
     * @param trustedMs the time that the broker relied on
     * @param ownMs the time by the machine's clock
     * @param doubtedForMs how long the broker had run with this difference between the two; 0 if they agreed
     */
    record Reading(long trustedMs, long ownMs, long doubtedForMs) {}

    Optional<Reading> ofLastRun();

    void store(Reading reading);

    /** True if a log directory refused records at the last {@link #store}. */
    boolean isDiskFull();
}
