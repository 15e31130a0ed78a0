package io.ottla.broker.observe.hot;

/** Limits the time and the bytes that samples take. */
final class ReadBudget {
    private final Time time;
    private final long endMs;
    private long bytesLeft;

    ReadBudget(Time time, long durationMs, long bytes) {
        this.time = time;
        this.endMs = time.steadyMs() + durationMs;
        this.bytesLeft = bytes;
    }

    void spend(long bytes) {
        bytesLeft -= bytes;
    }

    boolean isSpent() {
        return bytesLeft <= 0 || time.steadyMs() >= endMs;
    }
}
