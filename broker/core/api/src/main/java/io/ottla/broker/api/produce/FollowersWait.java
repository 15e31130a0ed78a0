package io.ottla.broker.api.produce;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Frees the memory of a Produce request with acks=all as soon as all its batches are written or refused. The answer
 * waits longer, for the followers. If all memory for requests were taken, the broker could not read the followers'
 * fetches, and the wait would not end. Any thread may use this class.
 */
final class FollowersWait {
    private final int timeoutMs;
    private final AtomicInteger unwritten;
    private final Runnable allWritten;
    private volatile boolean waits;

    /** @param timeoutMs how long the producer waits for followers */
    FollowersWait(int timeoutMs, int batches, Runnable allWritten) {
        this.timeoutMs = Math.max(0, timeoutMs);
        this.unwritten = new AtomicInteger(batches);
        this.allWritten = allWritten;
    }

    int timeoutMs() {
        return timeoutMs;
    }

    /** Notes that a batch waits for followers. Called before {@link #countWritten} for the same batch. */
    void begin() {
        waits = true;
    }

    /** Counts a batch that is written or refused. Called once for each batch. */
    void countWritten() {
        if (unwritten.decrementAndGet() == 0 && waits) {
            allWritten.run();
        }
    }
}
