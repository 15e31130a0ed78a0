package io.ottla.broker.net;

import java.util.concurrent.TimeUnit;

/**
 * Decides when an I/O loop polls its sockets instead of sleeping. It does so for a producer that sends one request
 * after the other, and waits for followers that are near. Most of that producer's time would go into waking idle
 * processors, which takes tens of microseconds each time in a virtual machine. Owned by the loop.
 *
 * <p>A poll lasts while the producer's requests follow each other within {@link #GAP_MAX_NS}. So a request costs at
 * most this much CPU time. A poll without a second request is a miss. Each miss in a row doubles the number of requests
 * that get no poll, up to {@link #SKIPPED_MAX}. Requests that are always further apart then cost less than two
 * microseconds each.
 */
final class BusyPoll {
    static final long GAP_MAX_NS = TimeUnit.MICROSECONDS.toNanos(400);
    static final int SKIPPED_MAX = 256;

    private static final long NONE = -1;

    /** The id of the connection that the loop polls for. */
    private long polledFor = NONE;

    private long deadlineNs;
    private int skippedAfterMiss = 1;
    private int toSkip;

    /**
     * Notes that a connection's only request waits for followers. Returns true if a poll begins. The loop then calls
     * {@link #goesOn} until that returns false.
     */
    boolean begins(long connectionId, long nowNs) {
        if (polledFor == connectionId && nowNs - deadlineNs < 0) {
            deadlineNs = nowNs + GAP_MAX_NS;
            skippedAfterMiss = 1;
        }
        if (polledFor != NONE) {
            return false;
        }
        if (toSkip > 0) {
            toSkip--;
            return false;
        }
        polledFor = connectionId;
        deadlineNs = nowNs + GAP_MAX_NS;
        return true;
    }

    /** True if the loop should look at its sockets again without sleeping. */
    boolean goesOn(long nowNs) {
        if (nowNs - deadlineNs < 0) {
            return true;
        }
        polledFor = NONE;
        toSkip = skippedAfterMiss;
        skippedAfterMiss = Math.min(2 * skippedAfterMiss, SKIPPED_MAX);
        return false;
    }
}
