package io.ottla.broker.net;

/** The threads and the memory that the senders of costly requests share. */
record CostlyWork(SlowRequestThreads threads, LargeResponses responses, MemoryWaits waits) {
    CostlyWork(int loops, InFlightLimits limits) {
        this(new SlowRequestThreads(loops), new LargeResponses(limits), new MemoryWaits());
    }
}
