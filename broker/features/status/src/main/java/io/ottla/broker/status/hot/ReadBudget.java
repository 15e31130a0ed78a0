package io.ottla.broker.status.hot;

import io.ottla.broker.peer.client.ClientClock;

/** Limits the time and the bytes that samples take. */
final class ReadBudget {
    private final ClientClock time;
    private final long endMs;
    private long bytesLeft;

    ReadBudget(ClientClock time, long durationMs, long bytes) {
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
