package io.ottla.broker.net;

import io.ottla.broker.net.share.SharedLimit;

/** The threads and the memory that the senders of costly requests share. */
record CostlyWork(
        SlowRequestThreads threads,
        LargeResponses responses,
        MemoryWaits waits,
        ConnectionMemory connections,
        SharedLimit logins) {
    private static final long CONNECTIONS_BYTES = Runtime.getRuntime().maxMemory() / 4;

    /** For the large messages of logins, while they are checked. */
    private static final long LOGINS_BYTES = Runtime.getRuntime().maxMemory() / 16;

    CostlyWork(int loops, InFlightLimits limits) {
        this(
                new SlowRequestThreads(loops),
                new LargeResponses(limits),
                new MemoryWaits(),
                new ConnectionMemory(CONNECTIONS_BYTES),
                new SharedLimit(LOGINS_BYTES, LOGINS_BYTES / 4));
    }

    /** The part of {@link #logins} for a message that takes so much heap. */
    static long loginPartFor(long bytes) {
        return Math.min(bytes, LOGINS_BYTES);
    }
}
