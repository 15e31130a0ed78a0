package io.ottla.bench.soak.history;

/** The figures of a node that must not grow. */
public enum Gauge {
    HEAP_KIB(1024, true),
    DIRECT_MEMORY_KIB(4096, true),
    THREADS(8, true),
    OPEN_FILES(48, true),
    CONSUMER_OFFSETS_KIB(64, false),
    TRANSACTION_STATE_KIB(64, false),
    SHARE_GROUP_STATE_KIB(64, false),
    METADATA_LOG_KIB(64, false);

    private final long noise;
    private final boolean isOfProcess;

    Gauge(long noise, boolean isOfProcess) {
        this.noise = noise;
        this.isOfProcess = isOfProcess;
    }

    /** A rise up to this size is no growth. */
    public long noise() {
        return noise;
    }

    /**
     * Tells if the highest sample stands for a span of time, in place of the median. Idle threads end, so their number
     * swings below the size of their pools.
     */
    public boolean isJudgedAtItsPeak() {
        return this == THREADS;
    }

    /** Tells if a restart resets the figure. */
    public boolean isOfProcess() {
        return isOfProcess;
    }
}
